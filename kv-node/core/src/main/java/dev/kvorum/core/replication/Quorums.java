package dev.kvorum.core.replication;

import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides whether enough nodes hold a write, or can be reached for it: W of them, in as many zones as asked. */
final class Quorums {
    private final LaneState here;
    private final Fallbacks fallbacks;

    Quorums(LaneState here) {
        this.here = here;
        this.fallbacks = new Fallbacks(here);
    }

    boolean canReach(WriteOperation write) {
        return canReach(write, replica -> true);
    }

    /** Whether enough replicas are reachable for the write, but too many of them have full disks. */
    boolean lacksRoom(WriteOperation write) {
        return here.disks.isAnyFull(here.nowMs())
                && canReach(write)
                && !canReach(write, replica -> !here.isDiskFull(replica));
    }

    /** Whether the write could succeed only with a replica that is open, but does not back this node yet. */
    boolean needsFurtherBacker(WriteOperation write, Claim tenure) {
        return canReach(write) && !canReach(write, replica -> replica.equals(here.self) || tenure.isBackedBy(replica));
    }

    private boolean canReach(WriteOperation write, Predicate<NodeId> counts) {
        Row row = here.table().row(write.shard);
        List<NodeId> reachable = new ArrayList<>(3);
        for (NodeId replica : row.replicas()) {
            boolean isOpen =
                    replica.equals(here.self) ? here.serves() : here.view().isOpen(replica);
            if (isOpen && counts.test(replica)) {
                reachable.add(replica);
            }
        }
        Levels asked = write.levels();
        return isStrict(row, reachable, asked)
                || isSloppy(row, reachable, fallbacks.withReachable(reachable, write), asked);
    }

    /** The replica and zone counts to report to the client of a write; null while too few nodes hold it. */
    @Nullable
    Achieved achieved(WriteOperation write) {
        WriteOperation lead = write.lead;
        Levels asked = write.levels();
        Row row = here.table().row(write.shard);
        if (lead.acked.size() + lead.standIns.size() < asked.write() || row.epoch() < lead.countsFromEpoch) {
            return null;
        }
        List<NodeId> holders = lead.holders(row.entry());
        if (!row.isFoundOn(holders)) {
            return null;
        }
        if (isStrict(row, holders, asked)) {
            return here.achieved(holders, asked.durability(), row.entry(), Achieved.Repair.NONE_NEEDED);
        }
        List<NodeId> all = fallbacks.withKept(holders, write);
        return isSloppy(row, holders, all, asked)
                ? here.achieved(all, asked.durability(), row.entry(), Achieved.Repair.HINTED)
                : null;
    }

    private boolean isStrict(Row row, List<NodeId> replicas, Levels asked) {
        return row.isEnoughToWrite(replicas, asked.write()) && hasZones(replicas, asked);
    }

    private boolean isSloppy(Row row, List<NodeId> replicas, List<NodeId> withFallbacks, Levels asked) {
        return row.count(replicas) < asked.write()
                && withFallbacks.size() - row.surplus(withFallbacks) >= asked.write()
                && hasZones(withFallbacks, asked);
    }

    private boolean hasZones(List<NodeId> nodes, Levels asked) {
        return asked.zones() == 1 || here.table().zones(nodes) >= asked.zones();
    }
}
