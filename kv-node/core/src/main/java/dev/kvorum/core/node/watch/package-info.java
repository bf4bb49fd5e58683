/** The machine that serves one client's watch at its door, and its cursor. See {@code docs/internals/watch.md}. */
@NullMarked
package dev.kvorum.core.node.watch;

import org.jspecify.annotations.NullMarked;
