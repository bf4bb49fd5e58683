/**
 * Failure detection: finds out which nodes are alive, with SWIM and Lifeguard's local health awareness. Probes and
 * gossip travel by UDP; TCP carries exchanges of the whole state, and probes where UDP does not get through.
 *
 * <p>Sources: Das, Gupta, Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership
 * Protocol" (DSN 2002); Dadgar, Phillips, Currey, "Lifeguard: Local Health Awareness for More Accurate Failure
 * Detection" (DSN-W 2018). Two things differ from the papers. A node that hears from another that a member is dead
 * takes this as one more suspicion; it declares the member dead only when its own timeout has passed. And time in
 * which this node's event loop stood still is not counted against other members.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A member is identified by its {@link dev.kvorum.core.ring.NodeId}, never by its address.
 *   <li>Only a node itself raises its incarnation, and what others have recorded of it never decreases.
 *   <li>No node declares itself suspect or dead.
 *   <li>Membership says who is alive, never who owns which shard.
 *   <li>Every packet names its cluster and its receiver. A node drops packets that are meant for others, and reports
 *       each as a trace event.
 *   <li>Datagrams stay within {@code packetBytes}.
 * </ul>
 *
 * <p>{@link dev.kvorum.core.membership.Membership} implements the protocol, and {@code docs/internals/membership.md}
 * explains it. Imports {@code membership.packet}, {@code core.step} and the values of {@code core.ring} that describe a
 * node.
 */
@NullMarked
package dev.kvorum.core.membership;

import org.jspecify.annotations.NullMarked;
