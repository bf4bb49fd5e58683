package dev.kvorum.core.leader;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage.Prepare;
import dev.kvorum.core.lane.LeaderMessage.Promised;
import dev.kvorum.core.ring.NodeId;
import java.util.List;

/** Collects the promises for one term, and finds the journal that its leader must adopt (rules 1 and 2). */
final class Election {
    private final Leader leader;
    private final Retry retry = new Retry();
    private int promisers;
    private Journal highest = Journal.NONE;
    private List<Journal.Ancestor> ancestors = List.of();

    Election(Leader leader) {
        this.leader = leader;
    }

    boolean isWon() {
        return Integer.bitCount(promisers) >= leader.majority.toSeeAll();
    }

    /** The rounds of earlier terms on which the winner builds. */
    List<Journal.Ancestor> ancestors() {
        return ancestors;
    }

    void begin() {
        retry.begin(leader.here.nowMs());
        ask();
    }

    void onTick() {
        // The first round is sent as soon as the election is won.
        if (leader.rounds.sent() == 0 && retry.fires(leader.here.nowMs())) {
            ask();
        }
    }

    private void ask() {
        leader.send(~promisers, new Prepare(leader.here.nextId(), leader.shard, leader.term));
    }

    void onPromised(NodeId from, Promised promised) {
        if (isWon() || !leader.row.voters().contains(from)) {
            return;
        }
        promisers |= leader.majority.of(from);
        leader.rounds.reach(promised.leastTime());
        if (promised.journal().isAfter(highest)) {
            highest = promised.journal();
        }
        if (isWon()) {
            ancestors = highest.lineage();
            leader.onElected(highest.within(leader.slots));
            highest = Journal.NONE;
        }
    }
}
