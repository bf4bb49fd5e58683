package dev.kvorum.server.control;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.server.door.Reading;
import java.util.ArrayList;
import java.util.List;

/**
 * Metrics of the shard moves that a running ring change causes. Every node reports the figures of the whole cluster, so
 * they must not be summed over nodes.
 */
final class TransitionReadings {
    private TransitionReadings() {}

    static List<Reading> of(AuthorityState state, ShardSizes sizes) {
        List<Row> rows = state.rows();
        int left = state.history().target().movesFrom(rows);
        if (left > 0) {
            // Refresh the estimated shard size in the background, for the next metrics scrape to show.
            var _ = sizes.estimate(state);
        }
        List<Reading> readings = new ArrayList<>();
        readings.add(Reading.of(
                "transition_moves_remaining", "Replicas that have yet to move, in the whole cluster.", left));
        readings.add(Reading.of(
                "transition_bytes_remaining",
                "Estimated size of the replicas that have yet to move, in the whole cluster.",
                left * sizes.latest(state)));
        for (Move.Stage stage : Move.Stage.values()) {
            long moves = rows.stream()
                    .filter(row -> row.move() != null && row.move().stage() == stage)
                    .count();
            readings.add(Reading.of(
                    "transition_moves", "Moves under way in the whole cluster.", "stage", stage.word(), moves));
        }
        return readings;
    }
}
