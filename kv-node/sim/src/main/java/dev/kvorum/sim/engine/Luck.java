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
 */
public record Luck(Dice settings, Dice nodes, Dice network, Dice disks, Dice chaos, Dice load, Dice clocks) {

    public static Luck of(long seed) {
        SplittableRandom root = new SplittableRandom(seed);
        return new Luck(
                new Dice(root.split()),
                new Dice(root.split()),
                new Dice(root.split()),
                new Dice(root.split()),
                new Dice(root.split()),
                new Dice(root.split()),
                new Dice(root.split()));
    }
}
