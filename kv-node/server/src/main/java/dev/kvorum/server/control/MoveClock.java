package dev.kvorum.server.control;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;

/** Measures how long the recent moves of one ring change took, from the times at which the moves left became fewer. */
final class MoveClock {

    private static final int MAX_STEPS = 64;

    /**
     * A step that takes so many times as long as the median one is a standstill, as while a node is down. It says
     * nothing about the speed.
     */
    private static final int STANDSTILL_FACTOR = 20;

    private record Step(long ms, int moves) {}

    private final Deque<Step> steps = new ArrayDeque<>();
    private long lastMs;
    private int movesLeft;

    MoveClock(long nowMs, int movesLeft) {
        this.lastMs = nowMs;
        this.movesLeft = movesLeft;
    }

    void onProgress(long nowMs, int left) {
        if (left < movesLeft) {
            steps.add(new Step(nowMs - lastMs, movesLeft - left));
            lastMs = nowMs;
        }
        if (steps.size() > MAX_STEPS) {
            steps.remove();
        }
        movesLeft = left;
    }

    /** Empty until a move is done. */
    OptionalLong microsPerMove() {
        if (steps.isEmpty()) {
            return OptionalLong.empty();
        }
        long medianMs = steps.stream().mapToLong(Step::ms).sorted().toArray()[steps.size() / 2];
        List<Step> usual = steps.stream()
                .filter(step -> step.ms() <= STANDSTILL_FACTOR * medianMs)
                .toList();
        long ms = usual.stream().mapToLong(Step::ms).sum();
        return OptionalLong.of(ms * 1_000 / usual.stream().mapToInt(Step::moves).sum());
    }
}
