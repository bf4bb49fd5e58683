package dev.kvorum.core.leader;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.shard.LaneState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which replicas are enough in one term. A set of replicas is an int with a bit for each place in the row. */
final class Majority {
    static final int ALL = -1;

    private final LaneState here;
    private final Row row;
    private final Map<Integer, Optional<Achieved>> judged = new HashMap<>();

    Majority(LaneState here, Row row) {
        this.here = here;
        this.row = row;
    }

    /** The set with only this node; empty if it is no replica. */
    int of(NodeId node) {
        int place = row.replicas().indexOf(node);
        return place < 0 ? 0 : 1 << place;
    }

    List<NodeId> nodes(int set) {
        List<NodeId> nodes = new ArrayList<>(row.replicas().size());
        for (int place = 0; place < row.replicas().size(); place++) {
            if ((set >> place & 1) != 0) {
                nodes.add(row.replicas().get(place));
            }
        }
        return nodes;
    }

    /** Raises a replica's number in {@code reached}, and returns the set of those that have got so far. */
    int advance(long[] reached, NodeId replica, long number) {
        int set = 0;
        for (int place = 0; place < reached.length; place++) {
            if (row.replicas().get(place).equals(replica)) {
                reached[place] = Math.max(reached[place], number);
            }
            set |= reached[place] >= number ? 1 << place : 0;
        }
        return set;
    }

    boolean isEnough(int set) {
        return judge(set).isPresent();
    }

    /** What a client is told about a set that is enough. */
    Achieved achieved(int set) {
        return judge(set).orElseThrow();
    }

    private Optional<Achieved> judge(int set) {
        Optional<Achieved> verdict = judged.get(set);
        if (verdict == null) {
            List<NodeId> nodes = nodes(set);
            verdict = isEnough(nodes)
                    ? Optional.of(here.achieved(nodes, Durability.FSYNC, row.entry(), Achieved.Repair.NONE_NEEDED))
                    : Optional.empty();
            judged.put(set, verdict);
        }
        return verdict;
    }

    /** Rule 5. After an accepted loss a majority may lack a voter, and the next leader would not find the write. */
    private boolean isEnough(List<NodeId> nodes) {
        return row.isEnoughToWrite(nodes, row.majority()) && row.hasVoterAmong(nodes);
    }

    /** How many voters together know all that a majority has synced. After an accepted loss, those that remain. */
    int toSeeAll() {
        return Math.min(row.toSeeAll(row.majority()), row.voters().size());
    }

    /** Whether full disks would keep a write from being published. */
    boolean lacksRoom() {
        return here.disks.isAnyFull(here.nowMs())
                && (here.isDiskFull() || row.count(node -> !here.isDiskFull(node)) < row.majority());
    }
}
