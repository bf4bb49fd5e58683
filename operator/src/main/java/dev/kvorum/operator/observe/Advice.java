package dev.kvorum.operator.observe;

import dev.kvorum.crds.KVUser;
import dev.kvorum.operator.autoscale.Decision;
import dev.kvorum.operator.autoscale.DiskUse;
import dev.kvorum.operator.autoscale.HomeBalance;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.PlanReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The inputs, other than the spec, from which the operator decides whether to resize a cluster or delete a bucket.
 *
 * @param at when the cluster was observed
 * @param annotations those of the KVCluster
 * @param estimate the cost of the ring change that could start now; empty if none could
 * @param autoscaler the autoscaler's present decision; empty if autoscaling is off, or this process has not decided yet
 * @param full ids of the nodes that are to copy a shard, but whose disk is full
 * @param home the shard that should get another home now
 * @param disks the last sample of each node's disk, by pod; empty without {@code autoGrow}
 * @param users empty while the KVUsers are not known
 * @param emptyBuckets those of the buckets in question that have no key; empty if no node was asked, or none answered
 * @param restoreTargets the buckets that KVRestores write beside others; empty while the KVRestores are not known
 */
public record Advice(
        Instant at,
        Map<String, String> annotations,
        Optional<Estimate> estimate,
        Optional<Decision> autoscaler,
        Set<String> full,
        Optional<HomeBalance.Move> home,
        Map<String, DiskUse> disks,
        Optional<Users> users,
        Optional<Set<String>> emptyBuckets,
        Optional<Set<String>> restoreTargets) {
    public static final Advice NONE = new Advice(
            Instant.EPOCH,
            Map.of(),
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            Optional.empty(),
            Map.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    /**
     * What the KVUsers mean for their cluster.
     *
     * @param buckets the names of their default buckets, and of the Redis buckets that they ask for
     * @param first the KVUser that has the name of the cluster's first user, whoever made it
     */
    public record Users(Set<String> buckets, Optional<KVUser> first) {}

    public Advice withUsers(Optional<Users> known) {
        return new Advice(
                at, annotations, estimate, autoscaler, full, home, disks, known, emptyBuckets, restoreTargets);
    }

    public Advice withRestoreTargets(Optional<Set<String>> targets) {
        return new Advice(at, annotations, estimate, autoscaler, full, home, disks, users, emptyBuckets, targets);
    }

    Advice withEmptyBuckets(Set<String> names) {
        return new Advice(
                at, annotations, estimate, autoscaler, full, home, disks, users, Optional.of(names), restoreTargets);
    }

    /** No home moves while a ring change is due. */
    Advice withEstimate(Estimate made) {
        return new Advice(
                at,
                annotations,
                Optional.of(made),
                autoscaler,
                full,
                Optional.empty(),
                disks,
                users,
                emptyBuckets,
                restoreTargets);
    }

    public Optional<Set<String>> usersBuckets() {
        return users.map(Users::buckets);
    }

    /** The name of the plan for moving shards that a person has approved; empty if there is none. */
    public String approved() {
        return annotations.getOrDefault(ClusterRef.APPROVED_PLAN, "");
    }

    /** The ids of the buckets that a person has asked to delete. */
    public List<String> bucketsToDelete() {
        return List.of(annotations.getOrDefault(ClusterRef.DELETE_BUCKETS, "").split("[,\\s]+", -1));
    }

    /** Whether the annotation is set. Any value but false counts, so that a misspelt true does not grow a volume. */
    public boolean isSet(String annotation) {
        return !annotations.getOrDefault(annotation, "false").equals("false");
    }

    /** The result of asking the cluster what a proposed ring change would cost. */
    public sealed interface Estimate {
        /** The cluster's plan for a ring change, and the volume of each node that would receive data. */
        record Made(PlanReport plan, Map<String, DiskUse> disks) implements Estimate {}

        /**
         * The cluster gave no plan for the ring change, for example because a node did not answer. {@code why} is text
         * for the KVCluster's status.
         */
        record Missing(String why) implements Estimate {}
    }
}
