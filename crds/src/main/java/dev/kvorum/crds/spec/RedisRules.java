package dev.kvorum.crds.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The rules on Redis buckets and on {@code crossSlot}, for the CRD and for {@link SpecRules}. */
final class RedisRules {

    static final String NAME_TAKEN = "spec.redis declares the bucket redis, but spec.buckets has one of that name"
            + " without redis: true; add that to the entry, or remove spec.redis";
    static final String DATABASE_TAKEN = "spec.redis gives anonymous clients the databases 0 to 15, but another bucket"
            + " in spec.buckets has a database number; remove the number, or replace spec.redis with an entry"
            + " {name: redis, redis: true}";
    static final String CONTRADICTED = ", which implies mode: leader, oneSlot: true, scripts: true and"
            + " maxPairBytes: 67117056; remove these fields";
    static final String NUMBERED = ", which has 16 databases of its own; set database to 0, or remove it";
    static final String CANNOT_CROSS = "; use it with mode: leader, and without oneSlot, redis and splitTransactions";
    static final String ORDERED = ", which needs crossSlot: true; remove it";
    static final String GRANTS_NOTHING =
            "spec.security.userNamespaces has an entry that grants nothing; list its" + " buckets, or add redis: true";

    private RedisRules() {}

    static List<String> broken(KVClusterSpec spec) {
        List<String> broken = new ArrayList<>();
        for (Bucket bucket : spec.buckets()) {
            boolean isTheClusters = bucket.name().equals(Bucket.CLUSTER_REDIS);
            if (spec.redis() && isTheClusters && !bucket.redis()) {
                broken.add(NAME_TAKEN);
            } else if (spec.redis() && !isTheClusters && bucket.database() != null) {
                broken.add(DATABASE_TAKEN);
            }
            if (bucket.redis() && isContradicted(bucket)) {
                broken.add("bucket " + bucket.name() + " has redis: true" + CONTRADICTED);
            }
            if (bucket.redis() && Objects.requireNonNullElse(bucket.database(), 0) != 0) {
                broken.add("bucket " + bucket.name() + " has redis: true" + NUMBERED);
            }
            if (bucket.crossSlot() && !canCrossSlots(bucket)) {
                broken.add("bucket " + bucket.name() + " has crossSlot: true" + CANNOT_CROSS);
            }
            if (!bucket.crossSlot() && bucket.pipelineOrder() != null) {
                broken.add("bucket " + bucket.name() + " has a pipelineOrder" + ORDERED);
            }
        }
        if (Security.of(spec).userNamespaces().stream()
                .anyMatch(namespace -> namespace.buckets().isEmpty() && !namespace.redis())) {
            broken.add(GRANTS_NOTHING);
        }
        return broken;
    }

    private static boolean canCrossSlots(Bucket bucket) {
        return bucket.mode() == Bucket.Mode.LEADER
                && !bucket.redis()
                && !Boolean.TRUE.equals(bucket.oneSlot())
                && !Boolean.TRUE.equals(bucket.splitTransactions());
    }

    private static boolean isContradicted(Bucket bucket) {
        return bucket.mode() != Bucket.Mode.LEADER
                || !Boolean.TRUE.equals(bucket.oneSlot())
                || !Boolean.TRUE.equals(bucket.scripts())
                || !Objects.equals(bucket.maxPairBytes(), Bucket.MAX_PAIR_BYTES);
    }
}
