package dev.kvorum.sim.world;

import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.ring.Feature;
import java.util.EnumSet;

/**
 * What makes replicas equal in a run, besides reads. Hints and anti-entropy also run alone, because each hides mistakes
 * of the other.
 *
 * @param sloppy whether hints count towards W in the first bucket
 */
public record Healing(EnumSet<Feature> features, RepairLimits limits, boolean sloppy) {
    /** The least repair, as in a cluster that was just updated: only the coordinator of a write keeps hints. */
    public static final Healing LEAST = new Healing(EnumSet.noneOf(Feature.class), RepairLimits.STANDARD, false);

    public static Healing any(Dice dice) {
        return switch (dice.below(4)) {
            case 0 -> dice.chance(200) ? LEAST : hintsAlone(dice);
            case 1 -> antiEntropyAlone(dice);
            default -> all(dice);
        };
    }

    public static Healing hintsAlone(Dice dice) {
        return new Healing(EnumSet.of(Feature.FALLBACKS), RepairLimits.STANDARD, dice.chance(300));
    }

    public static Healing antiEntropyAlone(Dice dice) {
        return new Healing(EnumSet.of(Feature.ANTI_ENTROPY), limits(0, dice), false);
    }

    /**
     * All repair mechanisms, with limits so low that hints are dropped, and tombstones removed while their writes are
     * in flight.
     */
    public static Healing all(Dice dice) {
        return new Healing(
                EnumSet.allOf(Feature.class), limits(dice.of(2_000, 1 << 20, 1 << 20), dice), dice.chance(200));
    }

    private static RepairLimits limits(int hintBytes, Dice dice) {
        return new RepairLimits(
                RepairLimits.STANDARD.bytesPerSecond(),
                hintBytes,
                dice.of(2_000, 10_800_000, 10_800_000),
                dice.of(1, 100, 1_000));
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }
}
