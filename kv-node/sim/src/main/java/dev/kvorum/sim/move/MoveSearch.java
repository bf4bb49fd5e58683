package dev.kvorum.sim.move;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of visiting every state of the move of one replica.
 *
 * @param violation the first state in which a read misses an acknowledged write, or the move is stuck; null if none is
 */
public record MoveSearch(long states, long steps, @Nullable String violation) {

    /** Searches with at most so many lost volumes and cancellations, 0 or 1 of each, at any moment. */
    public static MoveSearch run(int losses, int cancels) {
        ArrayDeque<Moment> open = new ArrayDeque<>(List.of(new Moment(losses, cancels)));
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
            next.addAll(moment.surprises());
            steps += next.size();
            next.stream().filter(seen::add).forEach(open::add);
        }
        return new MoveSearch(seen.size(), steps, null);
    }
}
