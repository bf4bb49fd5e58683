package dev.kvorum.autoscalersim;

import java.util.Locale;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;

/**
 * The patterns of traffic on which the autoscaler is simulated. A load is given as the number of nodes that it would
 * keep at their target utilization. Times are in hours.
 */
enum Kind {
    STEP,
    RAMP,
    DAILY,
    SPIKES,
    SQUARE,
    DISK,
    HOT_SHARD,
    MISSING,
    FAILURE;

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Whether demand in this traffic pattern grows slowly enough for a scaler to keep up. That is so if, in the time
     * that it takes to add one node to each zone, demand rises by less than the added nodes can serve.
     */
    boolean growsSlowly() {
        return this == RAMP || this == DAILY || this == DISK || this == MISSING;
    }

    int hours() {
        return this == DAILY || this == DISK || this == MISSING ? 24 : 12;
    }

    /** Draws a load curve of this pattern. It maps the hour to the load that is spread evenly over all shards. */
    DoubleUnaryOperator load(Random random) {
        double low = random.nextDouble(1.5, 5);
        double high = low * random.nextDouble(2, 4.5);
        return switch (this) {
            case STEP -> pulses(low, high, 24, random.nextDouble(2, 5));
            case RAMP, FAILURE -> ramp(low, high, random.nextDouble(2, 4));
            case DAILY, MISSING -> hour -> low + (high - low) * (1 - Math.cos(hour * Math.PI / 12)) / 2;
            case SPIKES -> pulses(low, high, random.nextDouble(0.5, 4), random.nextDouble(10, 120) / 3600);
            case SQUARE -> square(low, high, Math.pow(180, random.nextDouble()) / 30);
            case DISK, HOT_SHARD -> hour -> low;
        };
    }

    private static DoubleUnaryOperator pulses(double low, double high, double period, double length) {
        return hour -> hour >= 1.5 && (hour - 1.5) % period < length ? high : low;
    }

    private static DoubleUnaryOperator square(double low, double high, double period) {
        return pulses(low, high, period, period / 2);
    }

    private static DoubleUnaryOperator ramp(double low, double high, double length) {
        return hour -> low + (high - low) * Math.clamp(Math.min(hour - 1, 10 - hour) / length, 0, 1);
    }
}
