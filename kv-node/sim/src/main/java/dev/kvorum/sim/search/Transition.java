package dev.kvorum.sim.search;

import org.jspecify.annotations.Nullable;

/**
 * What one event does to one state of a node.
 *
 * @param to number of the state after the event
 * @param sent numbers of the packets that the node sends
 * @param leads the term in which the node becomes the leader by this event; 0 if it does not
 * @param violation an invariant that this event breaks by itself; null if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // these records are never compared
record Transition(int to, int[] sent, long leads, @Nullable String violation) {}
