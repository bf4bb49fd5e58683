package dev.kvorum.sim.search;

import org.jspecify.annotations.Nullable;

/**
 * What one event, such as a timeout or a packet, does to one state of a Raft node in the model checker.
 *
 * @param to the node's state after the event, as an index into the table of states in {@link Locals}
 * @param sent the packets that the node sends, as indexes into the table of packets there
 * @param leads the term in which the node becomes the leader by this event; 0 if it does not
 * @param violation an invariant that this event breaks by itself; null if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
record Transition(int to, int[] sent, long leads, @Nullable String violation) {}
