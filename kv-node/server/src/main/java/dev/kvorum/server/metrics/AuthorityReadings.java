package dev.kvorum.server.metrics;

import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.door.Reading;
import java.util.ArrayList;
import java.util.List;

/** Figures of the authority as one node sees it: leader, progress of the log, nodes and shards. */
public final class AuthorityReadings {

    private AuthorityReadings() {}

    public static List<Reading> of(AuthorityView view) {
        List<Reading> readings = new ArrayList<>();
        readings.add(Reading.of(
                "authority_leading", "1 if this node is the metadata leader.", view.role() == Role.LEADER ? 1 : 0));
        readings.add(Reading.of(
                "authority_leader_known", "1 if this node knows the metadata leader.", view.leader() == null ? 0 : 1));
        readings.add(Reading.of(
                "authority_voters",
                "How many nodes vote in the authority.",
                view.voters().size()));
        log(view, readings);
        nodes(view.state(), readings);
        shards(view.state(), readings);
        return readings;
    }

    private static void log(AuthorityView view, List<Reading> readings) {
        readings.add(Reading.of(
                "authority_term", "The authority's Raft term, which grows with each election.", view.term()));
        readings.add(Reading.of(
                "authority_committed_index",
                "The last committed entry of the authority's log that this node knows.",
                view.committed()));
        readings.add(Reading.of(
                "authority_applied_index", "The last entry that this node has applied and stored.", view.applied()));
        readings.add(Reading.of(
                "authority_lag_entries",
                "Committed entries that this node has yet to apply and store.",
                Math.max(0, view.committed() - view.applied())));
    }

    private static void nodes(AuthorityState state, List<Reading> readings) {
        for (NodeState each : NodeState.values()) {
            long count = state.nodes().values().stream()
                    .filter(node -> node.state() == each)
                    .count();
            readings.add(Reading.of(
                    "authority_nodes", "Nodes by their state in the authority.", "state", each.word(), count));
        }
    }

    private static void shards(AuthorityState state, List<Reading> readings) {
        String help = "Shards that wait for nodes to confirm a change, lack"
                + " a complete replica, or may have lost writes.";
        long awaited =
                state.shards().stream().filter(shard -> !shard.isSettled()).count();
        long incomplete = state.shards().stream()
                .filter(shard -> !shard.lacking().isEmpty())
                .count();
        long loss = state.shards().stream()
                .filter(shard -> shard.loss() == Loss.POSSIBLE)
                .count();
        readings.add(Reading.of("authority_shards", help, "missing", "barrier", awaited));
        readings.add(Reading.of("authority_shards", help, "missing", "replica", incomplete));
        readings.add(Reading.of("authority_shards", help, "missing", "writes", loss));
    }
}
