package dev.kvorum.sim.engine;

import java.util.SplittableRandom;

/**
 * The sources of random numbers of one run, all derived from its seed. Each part of the simulation has its own source,
 * so an additional draw in one part changes nothing in the others.
 *
 * @param settings for the cluster, the load and the kinds of faults
 * @param nodes for what nodes draw themselves, such as their actors and the order of probes, and for start-up times
 * @param network for delays and losses
 * @param disks for the duration of syncs, and which unsynced writes survive
 * @param chaos for which fault hits which node, and when
 * @param load for the requests of clients
 * @param clocks for clocks that are wrong by days and years
 * @param log for the change log, and whether the run has one
 */
public record Luck(Dice settings, Dice nodes, Dice network, Dice disks, Dice chaos, Dice load, Dice clocks, Dice log) {

    /** Seeds from here on are variants. Their last nine digits are the original seed. */
    private static final long FIRST_VARIANT = 100_000_000_000_000_000L;

    private static final long ORIGINALS = 1_000_000_000;

    public static Luck of(long seed) {
        Luck own = splitFrom(seed);
        Luck original = splitFrom(originalOf(seed));
        return new Luck(
                original.settings,
                original.nodes,
                own.network,
                own.disks,
                original.chaos,
                original.load,
                original.clocks,
                original.log);
    }

    /**
     * A seed with the same cluster, faults and load as this one of at most nine digits, but other delays and losses.
     */
    public static long variantOf(long seed, long number) {
        return FIRST_VARIANT + number * ORIGINALS + seed % ORIGINALS;
    }

    private static long originalOf(long seed) {
        return seed < FIRST_VARIANT ? seed : seed % ORIGINALS;
    }

    private static Luck splitFrom(long seed) {
        Dice root = new Dice(new SplittableRandom(seed));
        return new Luck(
                root.split(),
                root.split(),
                root.split(),
                root.split(),
                root.split(),
                root.split(),
                root.split(),
                root.split());
    }
}
