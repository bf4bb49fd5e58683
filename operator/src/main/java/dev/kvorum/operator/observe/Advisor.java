package dev.kvorum.operator.observe;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.spec.Rebalance;
import dev.kvorum.operator.autoscale.DiskUse;
import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.PlanReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.observe.Advice.Estimate;
import dev.kvorum.operator.observe.LoadPoller.Slot;
import dev.kvorum.operator.observe.StatsConsumer.Disks;
import dev.kvorum.operator.observe.StatsConsumer.Homes;
import dev.kvorum.operator.observe.StatsConsumer.Load;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * Adds the inputs for resizing to the observed state of a KVCluster: the autoscaler's decision, a person's approval,
 * the cost of moving shards, and the targets of moves whose disk is full.
 */
@Singleton
public class Advisor {
    private final NodeAdmin admin;
    private final OperatorSettings settings;
    private final LoadPoller load;

    @Inject
    public Advisor(NodeAdmin admin, OperatorSettings settings, LoadPoller load) {
        this.load = load;
        this.admin = admin;
        this.settings = settings;
    }

    Observed advise(KVCluster resource, Observed seen, Instant now) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(resource.getMetadata().getAnnotations(), Map.of());
        LoadPoller.Watched sampled = load.peek(seen.cluster());
        return seen.advised(new Advice(
                now,
                annotations,
                Optional.empty(),
                sampled.load.get().flatMap(known -> known.memory().decision),
                fullTargets(seen),
                sampled.homes.get().flatMap(known -> known.memory().takeMove()),
                sampled.disks.get().map(known -> known.memory().get()).orElse(Map.of()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
    }

    private Set<String> fullTargets(Observed seen) {
        Set<String> targets = seen.moves().stream()
                .filter(TransitionReport.Move::isCopying)
                .map(TransitionReport.Move::to)
                .collect(Collectors.toSet());
        return seen.reports()
                .filter(node -> targets.contains(node.id()) && isFull(seen, node.name()))
                .map(NodeReport::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    private boolean isFull(Observed seen, String pod) {
        try {
            DiskUse disk = disk(seen, pod);
            return disk.volumeBytes() > 0 && disk.freeBytes() < disk.reserveBytes();
        } catch (NodeAdminException e) {
            // The next poll finds the node silent, and the status says that instead.
            return false;
        }
    }

    void sample(Observed seen, Optional<Situation> situation) {
        var doors = new TreeMap<String, Door>();
        seen.pods().stream()
                .filter(pod -> pod.answer().heard().map(NodeReport::clusterId).isPresent())
                .forEach(pod -> doors.put(pod.name(), door(seen, pod.name())));
        LoadPoller.Watched sampled = load.watch(seen.cluster());
        situation.ifPresentOrElse(now -> sampleLoad(sampled.load, seen, now, doors), sampled.load::clear);
        sampleHomes(sampled.homes, seen, doors);
        if (seen.spec().storage().autoGrow() == null) {
            sampled.disks.clear();
        } else {
            var memory = sampled.disks.get().map(Disks::memory).orElseGet(() -> new AtomicReference<>(Map.of()));
            sampled.disks.set(new Disks(memory, doors, claimBytes(seen)));
        }
    }

    private void sampleLoad(Slot<Load> slot, Observed seen, Situation now, Map<String, Door> doors) {
        // While autoscaling is off, samples serve only the history. Switching it on begins a new look-back.
        if (slot.get().filter(known -> known.situation().isOff() != now.isOff()).isPresent()) {
            slot.clear();
        }
        slot.set(new Load(
                slot.get()
                        .map(Load::memory)
                        .orElseGet(() ->
                                new Load.Memory(load.histories(), seen.cluster().uid())),
                now,
                doors,
                claimBytes(seen),
                seen.advice().isSet(ClusterRef.WHOLE_VOLUME) ? DiskUse::shareOfVolume : DiskUse::share,
                seen.advice().autoscaler()));
    }

    private static void sampleHomes(Slot<Homes> slot, Observed seen, Map<String, Door> doorsByPod) {
        boolean isWanted = seen.spec().rebalance().approval() == Rebalance.Approval.AUTO
                && !seen.spec().paused();
        if (!isWanted || seen.ring().isEmpty() || !seen.moves().isEmpty()) {
            slot.clear();
            return;
        }
        RingReport ring = seen.ring().get();
        Set<String> holders =
                ring.table().stream().flatMap(row -> row.replicas().stream()).collect(Collectors.toSet());
        var doors = new TreeMap<String, Door>();
        for (BootstrapDocument.Node node : ring.nodes()) {
            Door door = doorsByPod.get(node.name());
            if (door != null && holders.contains(node.id())) {
                doors.put(node.id(), door);
            }
        }
        slot.set(new Homes(slot.get().map(Homes::memory).orElseGet(Homes.Memory::new), ring, doors));
    }

    /**
     * Adds the cost of this ring change to the observed state. It asks the nodes now and waits for them, because shards
     * must not start moving on the basis of outdated figures.
     */
    Observed estimate(Observed seen, RingOrder.Change change) {
        return seen.advised(seen.advice().withEstimate(ask(seen, change)));
    }

    /** Adds which of these buckets have no key. It asks now, because an answer is soon out of date. */
    Observed findEmpty(Observed seen, Set<String> buckets) {
        try {
            return seen.leader()
                    .map(leader -> buckets.stream()
                            .filter(bucket -> admin.resizing().isEmpty(door(seen, leader.name()), bucket))
                            .collect(Collectors.toSet()))
                    .map(empty -> seen.advised(seen.advice().withEmptyBuckets(empty)))
                    .orElse(seen);
        } catch (NodeAdminException e) {
            // The status says that the nodes have not confirmed it, and a later pass asks again.
            return seen;
        }
    }

    private Estimate ask(Observed seen, RingOrder.Change change) {
        try {
            Door leader = door(seen, seen.leader().orElseThrow().name());
            if (admin.transitions(leader)
                    .filter(seen.transitions().orElseThrow()::isLike)
                    .isEmpty()) {
                return new Estimate.Missing("the ring has just changed");
            }
            PlanReport plan = admin.resizing().plan(leader, change);
            var disks = new TreeMap<String, DiskUse>();
            plan.nodes().stream()
                    .filter(node -> node.bytesIn() > 0
                            && seen.pod(node.name())
                                    .flatMap(pod -> pod.answer().heard())
                                    .isPresent())
                    .forEach(node -> disks.put(node.name(), disk(seen, node.name())));
            return new Estimate.Made(plan, disks);
        } catch (NodeAdminException e) {
            return new Estimate.Missing(String.valueOf(e.getMessage()));
        }
    }

    private DiskUse disk(Observed seen, String pod) {
        return DiskUse.of(
                admin.resizing().stats(door(seen, pod)), claimBytes(seen).getOrDefault(pod, 0L));
    }

    private static Map<String, Long> claimBytes(Observed seen) {
        var sizes = new TreeMap<String, Long>();
        for (ClaimSeen claim : seen.claims()) {
            sizes.put(
                    seen.cluster().pod(claim.place().zone(), claim.place().ordinal()),
                    claim.size().bytes());
        }
        return sizes;
    }

    private Door door(Observed seen, String pod) {
        return seen.door(seen.pod(pod).map(PodSeen::address).orElseThrow(), settings.adminPort());
    }
}
