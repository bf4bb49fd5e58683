package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.servers.Zones;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how far apart the zones are, and how slow their volumes. */
final class ZoneOptions {

    private static final int MAX_MS = 100;

    @Option(names = "--round-trip", paramLabel = "MS", description = "of a packet between zones (default: 1)")
    private @Nullable Double roundTripMs;

    @Option(names = "--sync", paramLabel = "MS", description = "that each sync takes in zones (default: 2)")
    private @Nullable Double syncMs;

    boolean areGiven() {
        return roundTripMs != null || syncMs != null;
    }

    /** Refuses times that make no sense. */
    Zones.Delays delays() {
        return new Zones.Delays(duration(roundTripMs, 1), duration(syncMs, 2));
    }

    /** A line to print above the results. */
    String describe() {
        return String.format(
                Locale.ROOT,
                "three zones: a round trip between nodes takes %s ms, and a sync %s ms",
                ms(delays().roundTrip()),
                ms(delays().sync()));
    }

    JsonObject json() {
        return JsonObject.of("roundTripMs", ms(delays().roundTrip()), "syncMs", ms(delays().sync()));
    }

    private static double ms(Duration time) {
        return time.toNanos() / 1e6;
    }

    private static Duration duration(@Nullable Double givenMs, double defaultMs) {
        double ms = Objects.requireNonNullElse(givenMs, defaultMs);
        Subject.require(ms >= 0 && ms <= MAX_MS, "--round-trip and --sync are 0 to " + MAX_MS + " milliseconds");
        return Duration.ofNanos(Math.round(ms * 1e6));
    }
}
