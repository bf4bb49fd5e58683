package dev.kvorum.sim.swarm;

import dev.kvorum.sim.load.LoadSettings;
import dev.kvorum.sim.world.WorldSettings;
import java.util.EnumSet;

/**
 * The settings of a run, drawn from its seed.
 *
 * @param faults the kinds of faults that may be injected
 * @param strikeMostMs longest time between two faults
 * @param unsafeMs how long faults are injected
 */
public record RunSettings(
        WorldSettings world, LoadSettings load, EnumSet<Fault> faults, int strikeMostMs, int unsafeMs) {

    /** With the usual number of faults, a change log would seldom get a point between two of them. */
    public RunSettings withFewerFaults() {
        return new RunSettings(world, load, faults, 16 * strikeMostMs, Math.max(unsafeMs, 8_000));
    }

    public RunSettings withRetries() {
        return new RunSettings(world, load.withRetries(), faults, strikeMostMs, unsafeMs);
    }
}
