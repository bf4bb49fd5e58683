package dev.kvorum.core.leader;

import dev.kvorum.core.lane.Leading;
import java.util.ArrayList;
import java.util.List;

/** The backups for which one leader keeps its shard closed to transactions across slots (rules T14 and T15). */
final class Closings {

    private final Leader leader;
    private final List<Closing> closings = new ArrayList<>(0);

    Closings(Leader leader) {
        this.leader = leader;
    }

    Leading.Closing close(int maxMs) {
        closings.add(new Closing(leader.here.nowMs() + maxMs));
        return closings.getLast();
    }

    boolean isClosed() {
        closings.removeIf(closing -> !closing.holds());
        return !closings.isEmpty();
    }

    private final class Closing implements Leading.Closing {
        private long untilMs;

        Closing(long untilMs) {
            this.untilMs = untilMs;
        }

        @Override
        public boolean holds() {
            return !leader.hasEnded && leader.here.nowMs() < untilMs;
        }

        @Override
        public boolean isDrained() {
            return holds() && leader.participant.isDrained();
        }

        @Override
        public void reopen() {
            untilMs = Long.MIN_VALUE;
        }
    }
}
