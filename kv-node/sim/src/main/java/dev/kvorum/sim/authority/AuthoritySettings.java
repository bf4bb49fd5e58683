package dev.kvorum.sim.authority;

import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.consensus.ConsensusConfig.Compaction;
import dev.kvorum.core.consensus.ConsensusConfig.Flow;
import dev.kvorum.core.consensus.ConsensusConfig.Timing;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.NetworkSettings;
import java.util.EnumSet;

/**
 * The settings of one simulation of the authority, drawn from the seed.
 *
 * @param nodes number of nodes that the cluster starts with
 * @param syncMostUs longest time that a healthy disk takes to sync
 * @param clients number of clients that send commands
 * @param strikeMostMs longest time between two faults
 * @param unsafeMs how long faults are injected
 * @param recoveries 1 if at the end a majority of the voters is lost for good, and an administrator recovers the
 *     authority by force from a voter that is left; else 0
 */
record AuthoritySettings(
        int nodes,
        NetworkSettings network,
        int syncMostUs,
        int clients,
        EnumSet<AuthorityFault> faults,
        int strikeMostMs,
        int unsafeMs,
        int recoveries,
        ConsensusConfig log) {

    static AuthoritySettings draw(Dice dice) {
        return new AuthoritySettings(
                dice.of(3, 3, 4, 5, 5, 6, 7),
                dice.chance(400) ? new NetworkSettings(50, 500, 0, 0, 0, 0) : poor(dice),
                dice.of(500, 3_000, 20_000),
                dice.between(1, 5),
                faults(dice),
                dice.of(300, 1_000, 3_000),
                dice.between(4_000, 14_000),
                dice.chance(100) ? 1 : 0,
                log(dice));
    }

    private static NetworkSettings poor(Dice dice) {
        return new NetworkSettings(
                dice.of(20, 500),
                dice.of(500, 2_000, 20_000),
                dice.of(0, 5, 50),
                dice.of(100, 1_000),
                dice.of(0, 0, 10, 100),
                dice.of(0, 0, 10, 100));
    }

    private static EnumSet<AuthorityFault> faults(Dice dice) {
        EnumSet<AuthorityFault> faults = EnumSet.complementOf(EnumSet.of(AuthorityFault.FLOOD));
        int perMille = dice.of(150, 400, 800);
        faults.removeIf(_ -> !dice.chance(perMille));
        if (dice.chance(20)) {
            faults.add(AuthorityFault.FLOOD);
        }
        return faults;
    }

    /**
     * Draws the settings of the Raft log. The limits are small, so that nodes often compact their logs and send
     * snapshots.
     */
    private static ConsensusConfig log(Dice dice) {
        int compactEntries = dice.of(4, 16, 60, 400);
        return new ConsensusConfig(
                new Timing(dice.of(400, 750), 100, dice.of(150, 300)),
                new Flow(1 << 20, dice.of(400, 4_000, 256 << 10), dice.of(1, 4, 64), 256, 4 << 20, 64),
                new Compaction(
                        dice.of(1, 5, 100), compactEntries, dice.between(0, compactEntries), dice.of(500, 8_000)));
    }
}
