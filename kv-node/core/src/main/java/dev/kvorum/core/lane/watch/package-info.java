/** The values that say which keys a watch follows, and how far it has come. */
@NullMarked
package dev.kvorum.core.lane.watch;

import org.jspecify.annotations.NullMarked;
