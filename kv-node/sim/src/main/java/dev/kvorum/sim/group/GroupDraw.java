package dev.kvorum.sim.group;

import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.consensus.ConsensusConfig.Compaction;
import dev.kvorum.core.consensus.ConsensusConfig.Flow;
import dev.kvorum.core.consensus.ConsensusConfig.Timing;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.NetworkSettings;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/** Draws the settings of a run with one Raft group from its seed: the group, its limits, the load and the faults. */
final class GroupDraw {

    private GroupDraw() {}

    /** Draws the settings of a run with all faults that are aimed at Raft leaders, and some of the random faults. */
    static GroupSettings adversary(@Nullable GroupShellFlaw flaw, Dice dice) {
        GroupSettings drawn = of(flaw, dice);
        EnumSet<GroupFault> faults = drawn.faults();
        faults.removeAll(EnumSet.of(GroupFault.POWER_ALL, GroupFault.DAMAGE, GroupFault.WIPE, GroupFault.OLD_COPY));
        faults.addAll(EnumSet.of(GroupFault.STALE_LEADER, GroupFault.REELECTION, GroupFault.REPLAY));
        int nodes = Math.max(3, drawn.nodes());
        return new GroupSettings(
                nodes,
                nodes,
                drawn.network(),
                drawn.syncMostUs(),
                drawn.mostDriftPerMillion(),
                drawn.clients(),
                drawn.thinkMostMs(),
                faults,
                drawn.strikeMostMs(),
                drawn.unsafeMs(),
                drawn.config(),
                flaw);
    }

    static GroupSettings of(@Nullable GroupShellFlaw flaw, Dice dice) {
        int nodes = dice.of(1, 2, 3, 3, 3, 4, 5, 5, 6, 7);
        return new GroupSettings(
                nodes,
                dice.chance(700) ? nodes : dice.between(1, nodes),
                dice.chance(300) ? new NetworkSettings(50, 500, 0, 0, 0, 0) : poor(dice),
                dice.of(500, 3_000, 20_000, 60_000),
                dice.of(0, 200, 20_000),
                dice.between(1, 8),
                dice.of(20, 100, 500),
                faults(dice),
                dice.of(150, 500, 1_500, 4_000),
                dice.between(3_000, 14_000),
                config(dice),
                flaw);
    }

    private static NetworkSettings poor(Dice dice) {
        return new NetworkSettings(
                dice.of(20, 50, 500),
                dice.of(500, 2_000, 20_000),
                dice.of(0, 5, 50, 200),
                dice.of(100, 1_000, 5_000),
                dice.of(0, 0, 10, 100, 300),
                dice.of(0, 0, 10, 100, 500));
    }

    private static EnumSet<GroupFault> faults(Dice dice) {
        EnumSet<GroupFault> faults = EnumSet.range(GroupFault.KILL, GroupFault.CLOCK_JUMP);
        int perMille = dice.of(150, 400, 800);
        faults.removeIf(_ -> !dice.chance(perMille));
        return faults;
    }

    /** Settings of the Raft log. The limits are small, so that each of them is reached in a run. */
    private static ConsensusConfig config(Dice dice) {
        int compactEntries = dice.of(2, 8, 40, 400);
        return new ConsensusConfig(
                new Timing(dice.of(300, 750), dice.of(50, 150), dice.of(100, 300)),
                new Flow(1 << 10, dice.of(40, 200, 4_000), dice.of(1, 2, 8), dice.of(4, 64), 1 << 20, 16),
                new Compaction(
                        dice.of(1, 3, 100), compactEntries, dice.between(0, compactEntries), dice.of(16, 48, 400)));
    }
}
