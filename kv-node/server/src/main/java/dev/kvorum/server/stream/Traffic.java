package dev.kvorum.server.stream;

import dev.kvorum.core.lane.StreamEffect.Pull;
import dev.kvorum.core.lane.StreamInput.Cause;
import dev.kvorum.core.overload.StreamPace;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.thread.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Counts what the streams of a node do, gives them their turns, and shares one {@link StreamPace} among them. */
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
        long spend(int chunkBytes, long bytesPerSecond) {
            bytes.addAndGet(chunkBytes);
            return charge(chunkBytes, bytesPerSecond == Pull.REBUILD ? rebuildBytesPerSecond : bytesPerSecond);
        }
    }

    final Direction in = new Direction("in");
    final Direction out = new Direction("out");

    private final long rebuildBytesPerSecond;
    private final StreamPace pace;
    private final AtomicLong longestLagMs = new AtomicLong();
    private final Map<Cause, Long> failures = new ConcurrentHashMap<>();
    private volatile long limitBytesPerSecond;

    Traffic(long rebuildBytesPerSecond) {
        this.rebuildBytesPerSecond = rebuildBytesPerSecond;
        this.pace = new StreamPace(rebuildBytesPerSecond);
    }

    void onLag(long lagMs) {
        if (isRunning()) {
            longestLagMs.accumulateAndGet(lagMs, Math::max);
        }
    }

    void onFailed(Cause cause) {
        failures.merge(cause, 1L, Long::sum);
    }

    private boolean isRunning() {
        return in.turns.running() + out.turns.running() > 0;
    }

    private synchronized long charge(int chunkBytes, long bytesPerSecond) {
        long nowMs = Clock.nowMs();
        pace.onLag(nowMs, longestLagMs.getAndSet(0));
        long restMs = pace.spend(nowMs, chunkBytes, bytesPerSecond);
        limitBytesPerSecond = pace.bytesPerSecond(nowMs);
        return restMs;
    }

    List<Reading> readings() {
        List<Reading> readings = new ArrayList<>();
        for (Direction way : List.of(in, out)) {
            String help = "Bytes that streams have brought in or sent out.";
            readings.add(Reading.of("stream_bytes_total", help, "direction", way.word, way.bytes.get()));
        }
        for (Direction way : List.of(in, out)) {
            String help = "Streams that have their turn.";
            readings.add(Reading.of("streams_running", help, "direction", way.word, way.turns.running()));
        }
        for (Cause cause : Cause.values()) {
            String word = cause.name().toLowerCase(Locale.ROOT);
            long count = failures.getOrDefault(cause, 0L);
            readings.add(Reading.of("stream_failures_total", "Streams that have failed.", "cause", word, count));
        }
        readings.add(Reading.of(
                "stream_limit_bytes_per_second",
                "The present limit of all streams together; 0 while none runs.",
                isRunning() ? limitBytesPerSecond : 0));
        return readings;
    }
}
