package dev.kvorum.sim.group;

import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.sim.engine.NetworkSettings;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/**
 * The Raft group that a run simulates, drawn from the seed.
 *
 * @param voters number of nodes that found the group and vote at first
 * @param syncMostUs longest time that a healthy disk takes to sync
 * @param mostDriftPerMillion by how much clocks run fast or slow
 * @param thinkMostMs longest pause of a client between two requests
 * @param strikeMostMs longest time between two faults
 * @param unsafeMs how long faults are injected
 */
public record GroupSettings(
        int nodes,
        int voters,
        NetworkSettings network,
        int syncMostUs,
        int mostDriftPerMillion,
        int clients,
        int thinkMostMs,
        EnumSet<GroupFault> faults,
        int strikeMostMs,
        int unsafeMs,
        ConsensusConfig config,
        @Nullable GroupShellFlaw flaw) {}
