package dev.kvorum.server.stream;

import dev.kvorum.core.lane.StreamEffect.Pull;
import dev.kvorum.core.lane.StreamInput.Cause;
import dev.kvorum.core.overload.RateLimit;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.turn.Background.Kind;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.thread.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Counts what the streams of a node do, gives them their turns, and holds them to their rate and share of the CPU. */
final class Traffic {

    /** The streams into this node, or those out of it. */
    final class Direction {
        final Turns turns = new Turns();
        private final String word;
        private final AtomicLong bytes = new AtomicLong();

        private Direction(String word) {
            this.word = word;
        }

        /**
         * Counts a chunk, and returns for how many milliseconds its stream must rest.
         *
         * @param bytesPerSecond as in {@link Pull}
         */
        long spend(SlotRange slots, int chunkBytes, long bytesPerSecond) {
            bytes.addAndGet(chunkBytes);
            long limit = bytesPerSecond == Pull.REBUILD ? limits.rebuildBytesPerSecond() : bytesPerSecond;
            return Math.max(charge(chunkBytes, limit), spendOwnTime(slots));
        }
    }

    final Direction in = new Direction("in");
    final Direction out = new Direction("out");

    private final StreamLimits limits;
    private final RateLimit rate = new RateLimit();
    private final Map<Cause, Long> failures = new ConcurrentHashMap<>();
    private volatile long limitBytesPerSecond;

    Traffic(StreamLimits limits) {
        this.limits = limits;
    }

    /** Charges the CPU time of the calling thread, and returns for how many milliseconds such streams must rest. */
    long spendOwnTime(SlotRange slots) {
        return limits.background().spendOwnTime(limits.lacksReplica().test(slots) ? Kind.REBUILD : Kind.MOVE);
    }

    long bytes() {
        return in.bytes.get() + out.bytes.get();
    }

    void onFailed(Cause cause) {
        failures.merge(cause, 1L, Long::sum);
    }

    private boolean isRunning() {
        return in.turns.running() + out.turns.running() > 0;
    }

    private synchronized long charge(int chunkBytes, long bytesPerSecond) {
        limitBytesPerSecond = bytesPerSecond;
        return rate.spend(Clock.nowMs(), chunkBytes, bytesPerSecond);
    }

    List<Reading> readings() {
        List<Reading> readings = new ArrayList<>();
        for (Direction way : List.of(in, out)) {
            String help = "Bytes that shard streams have received or sent.";
            readings.add(Reading.of("stream_bytes_total", help, "direction", way.word, way.bytes.get()));
        }
        for (Direction way : List.of(in, out)) {
            String help = "Shard streams that are running.";
            readings.add(Reading.of("streams_running", help, "direction", way.word, way.turns.running()));
        }
        for (Cause cause : Cause.values()) {
            String word = cause.name().toLowerCase(Locale.ROOT);
            long count = failures.getOrDefault(cause, 0L);
            readings.add(Reading.of("stream_failures_total", "Shard streams that have failed.", "cause", word, count));
        }
        readings.add(Reading.of(
                "stream_limit_bytes_per_second",
                "The configured limit of all streams together; 0 while none runs.",
                isRunning() ? limitBytesPerSecond : 0));
        return readings;
    }
}
