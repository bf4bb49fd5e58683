package dev.kvorum.server.door;

import dev.kvorum.core.ring.NodeId;

/**
 * One member of the cluster as this node's membership sees it.
 *
 * @param state {@code alive}, {@code suspect}, {@code dead} or {@code left}
 * @param incarnation grows when the member refutes the suspicion that it has failed
 * @param heartbeat a counter that the member increases while it runs
 * @param sinceMs for how many milliseconds the member has been in this state
 * @param score the health that the member reports for itself, in per cent; 100 is healthy
 */
public record MemberRow(
        NodeId id,
        String name,
        String zone,
        String state,
        long incarnation,
        String host,
        long heartbeat,
        long sinceMs,
        int score) {}
