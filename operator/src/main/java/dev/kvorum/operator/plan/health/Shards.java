package dev.kvorum.operator.plan.health;

import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import java.util.HashMap;
import java.util.Map;

/** Counts the ready replicas of each shard that can replicate with each other. */
public final class Shards {

    private final RingReport ring;
    private final Map<String, PodSeen> ready = new HashMap<>();

    private Shards(RingReport ring) {
        this.ring = ring;
    }

    public static Shards of(Observed seen, RingReport ring) {
        var shards = new Shards(ring);
        // A pod that is being deleted stays ready until its probe has failed three times.
        ring.nodes()
                .forEach(node -> seen.pod(node.name())
                        .filter(pod -> pod.ready() && !pod.terminating())
                        .ifPresent(pod -> shards.ready.put(node.id(), pod)));
        return shards;
    }

    /** The number of shards in which no ready replica reaches as many ready replicas as a request needs. */
    public long withFewerThan(int replicas) {
        return ring.table().stream().filter(row -> mostReached(row) < replicas).count();
    }

    /** The same shards without the replicas whose disks are full. */
    public Shards withRoom() {
        var shards = new Shards(ring);
        shards.ready.putAll(ready);
        shards.ready.values().removeIf(Shards::isFull);
        return shards;
    }

    public static boolean isFull(PodSeen pod) {
        return pod.answer().heard().filter(NodeReport::full).isPresent();
    }

    private int mostReached(RingReport.Row row) {
        int most = 0;
        for (String id : row.replicas()) {
            PodSeen home = ready.get(id);
            most = Math.max(most, home == null ? 0 : reached(home, row));
        }
        return most;
    }

    private int reached(PodSeen home, RingReport.Row row) {
        int reached = 0;
        for (String id : row.replicas()) {
            PodSeen other = ready.get(id);
            if (other != null && Links.work(home, other)) {
                reached++;
            }
        }
        return reached;
    }
}
