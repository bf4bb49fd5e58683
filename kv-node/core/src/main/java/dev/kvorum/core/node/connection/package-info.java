/**
 * A Redis client's connection, without its socket and its parser: admission, order, memory for replies, blocking and
 * closing. The server and the simulator drive the same {@link dev.kvorum.core.node.connection.Connection}. Its rules C1
 * to C8 are in {@code docs/internals/connection.md}.
 *
 * <p>Unlike the other machines, it has a method for each input, and calls its shell through interfaces. It must ask
 * the node's shared memory budget in the middle of a step, and the store may answer at once. No class here knows one
 * that uses it.
 */
@NullMarked
package dev.kvorum.core.node.connection;

import org.jspecify.annotations.NullMarked;
