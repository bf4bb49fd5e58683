package dev.kvorum.operator.plan.spec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.observe.Observed;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The advice for a bucket that is not in the spec because a KVRestore has created it. It must not be deleted. */
final class RestoredBuckets {

    private RestoredBuckets() {}

    /** Empty if none of the unlisted buckets can be the target of a restore. */
    static Optional<String> nextStep(Observed seen, Stream<Bucket> unlisted) {
        if (seen.advice().restoreTargets().isEmpty() && seen.spec().backup() != null) {
            return Optional.of("the operator cannot list KVRestores yet, so one of these may hold restored data");
        }
        Set<String> targets = seen.advice().restoreTargets().orElse(Set.of());
        return unlisted.filter(bucket -> targets.contains(bucket.name()) && !UserRedis.isName(bucket.name()))
                .findFirst()
                .map(bucket -> bucket.name() + " is the target of a KVRestore, and `kubectl -n "
                        + seen.cluster().namespace() + " patch kvc/"
                        + seen.cluster().name()
                        + " --type json -p '[{\"op\":\"add\",\"path\":\"/spec/buckets/-\",\"value\":" + entry(bucket)
                        + "}]'` lists it");
    }

    /** Has all settings, because those that an entry leaves out return to their defaults. */
    private static ObjectNode entry(Bucket bucket) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode().put("name", bucket.name());
        if (bucket.hasDatabases()) {
            entry.put("redis", true);
        } else {
            entry.put("mode", bucket.mode()).put("oneSlot", bucket.oneSlot());
            entry.put("scripts", bucket.scripts()).put("maxPairBytes", bucket.maxPairBytes());
        }
        if (bucket.mode().equals("quorum")) {
            entry.put("conflict", bucket.conflict()).put("sloppy", bucket.sloppy());
            putLevel(entry, "read", bucket.read().toString());
            putLevel(entry, "write", bucket.write().toString());
        }
        entry.put("crossSlot", bucket.crossSlot()).put("pipelineOrder", bucket.pipelineOrder());
        entry.put("splitTransactions", bucket.splitTransactions());
        if (bucket.maxBytes() != null) {
            entry.put("maxBytes", bucket.maxBytes().toString()).put("evictionPolicy", bucket.evictionPolicy());
        }
        return entry.removeNulls();
    }

    private static void putLevel(ObjectNode entry, String field, String level) {
        entry.set(field, level.matches("\\d+") ? entry.numberNode(Integer.parseInt(level)) : entry.textNode(level));
    }
}
