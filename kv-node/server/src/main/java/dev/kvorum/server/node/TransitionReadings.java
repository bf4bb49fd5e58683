package dev.kvorum.server.node;

import dev.kvorum.core.authority.AuthorityState;
import dev.kvorum.core.ring.Move;
import dev.kvorum.core.ring.Row;
import dev.kvorum.server.door.Reading;
import java.util.ArrayList;
import java.util.List;

/** Figures of the running ring change. They are about the whole cluster, so those of several nodes do not add up. */
final class TransitionReadings {
    private TransitionReadings() {}

    static List<Reading> of(AuthorityState state, ShardSizes sizes) {
        List<Row> rows = state.rows();
        int left = state.history().target().movesFrom(rows);
        if (left > 0) {
            // A scrape does not wait for the disk; the next one shows the new estimate.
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
