package dev.kvorum.sim.world;

import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.sim.engine.Dice;
import java.util.EnumSet;

/**
 * The mechanisms that repair replicas in a run, besides read repair. Some runs have only hinted handoff or only
 * anti-entropy, because each would hide bugs of the other.
 *
 * @param sloppy whether the first bucket uses sloppy quorums, in which hints count towards W
 */
public record Healing(EnumSet<Feature> features, RepairLimits limits, boolean sloppy) {
    /**
     * The least repair that a cluster can have: the coordinator of a write keeps hints for absent replicas. No other
     * node keeps hints, and there is no anti-entropy and no sweep. A cluster runs like this after an upgrade from an
     * old build, until these features are switched on.
     */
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
     * Switches on all repair mechanisms, and draws limits that provoke rare cases. Nodes may have so little room that
     * they drop hints. Tombstones may be removed so early that older writes of their key are still in flight.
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
