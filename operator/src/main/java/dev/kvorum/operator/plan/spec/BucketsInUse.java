package dev.kvorum.operator.plan.spec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.observe.Observed;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The advice for a bucket that is not in the spec, but holds restored keys or has clients. It must not be deleted. */
final class BucketsInUse {

    private BucketsInUse() {}

    /** Empty if none of the unlisted buckets is such a bucket. */
    static Optional<String> nextStep(Observed seen, Stream<Bucket> unlisted) {
        if (seen.advice().restoreTargets().isEmpty() && seen.spec().backup() != null) {
            return Optional.of("the operator cannot list KVRestores yet, so one of these may hold restored data");
        }
        return unlisted.flatMap(bucket -> use(seen, bucket).stream()
                        .map(use -> bucket.name() + " " + use + ", and " + listing(seen, bucket)))
                .findFirst();
    }

    private static String listing(Observed seen, Bucket bucket) {
        return UserRedis.isName(bucket.name())
                ? "is in use again once you apply its KVUser"
                : "`kubectl -n " + seen.cluster().namespace() + " patch kvc/"
                        + seen.cluster().name()
                        + " --type json -p '[{\"op\":\"add\",\"path\":\"/spec/buckets/-\",\"value\":"
                        + entry(bucket) + "}]'` lists it";
    }

    private static Optional<String> use(Observed seen, Bucket bucket) {
        if (seen.advice().restoreTargets().orElse(Set.of()).contains(bucket.name())) {
            return Optional.of("is the target of a KVRestore");
        }
        if (bucket.database() != null) {
            return Optional.of("serves database " + bucket.database());
        }
        if (seen.advice().usersBuckets().orElse(Set.of()).contains(bucket.name())) {
            return Optional.of("is used by a KVUser");
        }
        return seen.document()
                .map(BootstrapDocument::origin)
                .filter(origin -> origin.buckets().contains(bucket.name()))
                .map(_ -> "came with the backup");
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
        entry.put("database", bucket.database());
        if (bucket.maxBytes() != null) {
            entry.put("maxBytes", bucket.maxBytes().toString()).put("evictionPolicy", bucket.evictionPolicy());
        }
        if (bucket.config() != null) {
            entry.set("config", Serialization.unmarshal(Serialization.asJson(bucket.config()), ObjectNode.class));
        }
        return entry.removeNulls();
    }

    private static void putLevel(ObjectNode entry, String field, String level) {
        entry.set(field, level.matches("\\d+") ? entry.numberNode(Integer.parseInt(level)) : entry.textNode(level));
    }
}
