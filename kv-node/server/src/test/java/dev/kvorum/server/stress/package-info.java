/** Stresses real nodes with every command and route of their tables. No other package uses it. */
@NullMarked
package dev.kvorum.server.stress;

import org.jspecify.annotations.NullMarked;
