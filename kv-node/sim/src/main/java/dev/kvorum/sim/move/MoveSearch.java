package dev.kvorum.sim.move;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of an exhaustive search through all states that can occur while one replica of a shard moves to another
 * node.
 *
 * @param violation the first state in which a read misses an acknowledged write, or the move is stuck; null if there is
 *     no such state
 */
public record MoveSearch(long states, long steps, @Nullable String violation) {

    /**
     * Explores every order of the steps of one replica's move. At any moment a node may lose its volume, up to
     * {@code losses} times, and the move may be cancelled, up to {@code cancels} times. Both limits are 0 or 1. From
     * feature level 12 on, the move must end without a replica that stays, unless a volume is lost.
     */
    public static MoveSearch run(int featureLevel, int losses, int cancels) {
        ArrayDeque<Moment> open = new ArrayDeque<>(List.of(new Moment(featureLevel, losses, cancels)));
        Set<Moment> seen = new HashSet<>(open);
        long steps = 0;
        for (Moment moment = open.poll(); moment != null; moment = open.poll()) {
            List<Moment> next = moment.steps();
            if (!moment.isSafe()) {
                return new MoveSearch(seen.size(), steps, "I5: a read misses the write: " + moment);
            }
            if (next.isEmpty() && !moment.isGoodEnd()) {
                return new MoveSearch(seen.size(), steps, "ring: the move ends badly: " + moment);
            }
            if (moment.needsBystander(losses)) {
                return new MoveSearch(seen.size(), steps, "ring: the move waits for a bystander: " + moment);
            }
            next.addAll(moment.surprises());
            steps += next.size();
            next.stream().filter(seen::add).forEach(open::add);
        }
        return new MoveSearch(seen.size(), steps, null);
    }
}
