/** Serves watches as server-sent events. {@code docs/reference/watch.md} describes the stream. */
@NullMarked
package dev.kvorum.server.watch;

import org.jspecify.annotations.NullMarked;
