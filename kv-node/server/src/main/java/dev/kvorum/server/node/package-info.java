/**
 * The I/O around the state machines of {@code core}: event loops, connections to other nodes, access to the store,
 * clocks. It turns messages, timers and completed writes into inputs, and carries out the machines' effects; it decides
 * nothing about a protocol.
 *
 * <p>Threads: one for each data {@link dev.kvorum.server.node.Loop}, one for the
 * {@link dev.kvorum.server.node.ControlLoop}, the committer of the storage, and a small worker pool for tasks that
 * block on the disk or on a host name look-up. {@code docs/internals/server.md} follows a request through them.
 */
@NullMarked
package dev.kvorum.server.node;

import org.jspecify.annotations.NullMarked;
