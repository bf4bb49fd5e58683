/**
 * Wires together the protocols of one node: its life cycle, its enrolment, and the authority with its Raft log. The
 * lanes are in {@code node.lane}, the connections' frames in {@code node.link}, scans in {@code node.scan}, and the
 * decision to discard data in {@code node.discard}. Used by the server and the simulator alike. The only part of
 * {@code core} that imports all others.
 */
@NullMarked
package dev.kvorum.core.node;

import org.jspecify.annotations.NullMarked;
