/**
 * The I/O around the protocol state machines of module {@code core}: event loops, connections to other nodes, access to
 * the store, and clocks. It feeds messages, timer ticks and completed writes to the state machines, and performs the
 * sends and writes that they ask for. It contains no protocol logic itself.
 *
 * <p>Each {@link dev.kvorum.server.node.Loop} has a thread for clients and replication, and {@link
 * dev.kvorum.server.node.ControlLoop} has one for gossip and Raft. One thread writes to the store, and a small worker
 * pool runs tasks that block on the disk or on a host name look-up. {@code docs/internals/server.md} follows a request
 * through these threads.
 */
@NullMarked
package dev.kvorum.server.node;

import org.jspecify.annotations.NullMarked;
