/**
 * The data loops: each runs the lanes of one event loop, and carries out their sends, reads and writes.
 *
 * <p>A lane and its cache are touched only by their loop's thread; what blocks runs on a worker.
 */
@NullMarked
package dev.kvorum.server.data;

import org.jspecify.annotations.NullMarked;
