package dev.kvorum.operator.plan.spec;

import static dev.kvorum.crds.spec.Bucket.DEFAULT;
import static dev.kvorum.crds.spec.Bucket.PAIR_STANDARD_BYTES;

import dev.kvorum.crds.status.BucketStatus;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the buckets of the spec with those of the running cluster. It finds the new buckets, those whose settings
 * can be changed, and differences that the operator cannot resolve.
 */
public final class Buckets {

    /** The settings of a bucket that are compared, by their names in the spec. */
    private static final Map<String, Function<Bucket, Object>> SETTINGS = new LinkedHashMap<>();

    /** Leaves room for the next step in the message of a condition. */
    private static final int MAX_NAMED = 8;

    static {
        SETTINGS.put("redis", Bucket::hasDatabases);
        SETTINGS.put("mode", Bucket::mode);
        SETTINGS.put("conflict", Bucket::conflict);
        SETTINGS.put("read", Bucket::read);
        SETTINGS.put("write", Bucket::write);
        SETTINGS.put("sloppy", Bucket::sloppy);
        SETTINGS.put("database", bucket -> bucket.database() == null ? "none" : bucket.database());
        SETTINGS.put("oneSlot", Buckets::hasOneSlot);
        SETTINGS.put("crossSlot", Bucket::spansSlots);
        SETTINGS.put("pipelineOrder", bucket -> Objects.requireNonNullElse(bucket.pipelineOrder(), "connection"));
        SETTINGS.put("splitTransactions", bucket -> Boolean.TRUE.equals(bucket.splitTransactions()));
        SETTINGS.put("maxPairBytes", Buckets::pairBytes);
        SETTINGS.put("scripts", bucket -> Boolean.TRUE.equals(bucket.scripts()));
        SETTINGS.put("maxBytes", bucket -> bucket.maxBytes() == null ? "none" : bucket.maxBytes());
        SETTINGS.put("evictionPolicy", bucket -> Objects.requireNonNullElse(bucket.evictionPolicy(), "none"));
        SETTINGS.put("config", bucket -> bucket.config() == null ? "none" : Serialization.asJson(bucket.config()));
    }

    private Buckets() {}

    /** The buckets of the spec. While their database numbers would hide keys, all keep those that they have. */
    private static List<Bucket> asked(Observed seen) {
        Map<String, Bucket> held = HeldBuckets.of(seen);
        List<Bucket> asked = Founding.buckets(seen.spec(), held.values());
        return DatabaseMoves.finding(seen).isEmpty()
                ? asked
                : asked.stream()
                        .map(bucket -> bucket.withDatabase(Optional.ofNullable(held.get(bucket.name()))
                                .map(Bucket::database)
                                .orElse(null)))
                        .toList();
    }

    /**
     * Buckets of the spec that the running cluster does not have yet. Empty before the nodes have formed a cluster,
     * because the first buckets are created together with it.
     */
    public static List<Bucket> fresh(Observed seen) {
        Map<String, Bucket> held = HeldBuckets.of(seen);
        return held.isEmpty()
                ? List.of()
                : asked(seen).stream()
                        .filter(bucket -> !held.containsKey(bucket.name()))
                        .map(bucket ->
                                bucket.awaitedLevel() > 0 && isTaken(bucket, held) ? bucket.withoutDatabase() : bucket)
                        .toList();
    }

    /** Says which buckets are not yet as the spec asks. */
    public static Optional<Finding> waitingFinding(Observed seen) {
        String names = Stream.concat(fresh(seen).stream(), altered(seen).stream())
                .map(Bucket::name)
                .limit(MAX_NAMED)
                .collect(Collectors.joining(", "));
        return levelAwaited(seen)
                .or(() -> Optional.of("these buckets are being created or changed: " + names)
                        .filter(_ -> !names.isEmpty()))
                .map(why -> new Finding(ConditionType.UPDATE_AVAILABLE, Reason.BUCKETS_WAIT, why));
    }

    /** The first attempt that finds all nodes updated raises the level. */
    private static Optional<String> levelAwaited(Observed seen) {
        int level = seen.reports().mapToInt(NodeReport::featureLevel).max().orElse(0);
        List<Bucket> waiting = fresh(seen).stream()
                .filter(bucket -> bucket.awaitedLevel() > level)
                .toList();
        int needed = waiting.stream().mapToInt(Bucket::awaitedLevel).max().orElse(0);
        String names = waiting.stream().map(Bucket::name).collect(Collectors.joining(", "));
        return waiting.isEmpty()
                ? Optional.empty()
                : Optional.of("these buckets need feature level " + needed + ", and are created as soon as all"
                        + " nodes run release " + Bucket.releaseOf(needed) + " or later: " + names
                        + "; update spec.image if it is older");
    }

    /**
     * Existing buckets for which the spec changes a setting, if the change is allowed. A write quorum can only be
     * lowered, because values that were written before are on too few replicas for a higher one.
     */
    public static List<Bucket> altered(Observed seen) {
        Map<String, Bucket> held = HeldBuckets.of(seen);
        int factor = seen.ring().map(RingReport::factor).orElse(0);
        Stream<Bucket> listed = asked(seen).stream()
                .filter(asked -> held.containsKey(asked.name()) && canBecome(held.get(asked.name()), asked, factor))
                .map(asked -> mustLetGo(asked, held) ? asked.withoutDatabase() : asked);
        // A bucket that has left the spec keeps its database number only until a listed one asks for it. One that
        // awaits a level must exist first: while old nodes refuse it, anonymous clients would write to bucket default.
        Stream<Bucket> yielding = held.values().stream()
                .filter(bucket -> !isListed(seen, bucket) && bucket.database() != null)
                .filter(bucket -> asked(seen).stream()
                        .filter(asked -> asked.awaitedLevel() == 0 || isHeldAsAsked(asked, held))
                        .anyMatch(asked -> Objects.equals(asked.database(), bucket.database())))
                .map(Bucket::withoutDatabase);
        return Stream.concat(yielding, listed).toList();
    }

    private static boolean isListed(Observed seen, Bucket bucket) {
        return bucket.name().equals(DEFAULT)
                || seen.spec().allBuckets().stream()
                        .anyMatch(asked -> asked.name().equals(bucket.name()));
    }

    private static boolean isHeldAsAsked(Bucket asked, Map<String, Bucket> held) {
        Bucket bucket = held.get(asked.name());
        return bucket != null && bucket.awaitedLevel() == asked.awaitedLevel();
    }

    /** Whether a KVUser asks for the bucket. While the KVUsers are not known, the status keeps its answer. */
    private static boolean isClaimed(Observed seen, String bucket) {
        return UserRedis.isName(bucket)
                && seen.advice()
                        .usersBuckets()
                        .map(claimed -> claimed.contains(bucket))
                        .orElseGet(() -> Stream.ofNullable(seen.status())
                                .flatMap(status -> status.buckets().stream())
                                .noneMatch(former -> former.name().equals(bucket) && !former.listed()));
    }

    /** The buckets that the nodes hold, by name, with those of KVUsers last; empty while no node reports any. */
    public static List<BucketStatus> statuses(Observed seen) {
        List<String> ids = HeldBuckets.newest(seen)
                .flatMap(report -> report.bucketIds().stream())
                .distinct()
                .toList();
        return HeldBuckets.of(seen).values().stream()
                .sorted(Comparator.comparing(bucket -> UserRedis.isName(bucket.name()) && !isListed(seen, bucket)))
                .map(bucket -> new BucketStatus(
                        bucket.name(),
                        ids.stream()
                                .filter(id -> id.startsWith(bucket.name() + "."))
                                .findFirst()
                                .orElse(null),
                        isListed(seen, bucket) || isClaimed(seen, bucket.name()),
                        bucket.mode(),
                        bucket.conflict(),
                        hasOneSlot(bucket),
                        pairBytes(bucket),
                        bucket.hasDatabases(),
                        bucket.spansSlots()))
                .toList();
    }

    /** The ids of the buckets that have left the spec, and whose deletion a person has asked for. */
    public static List<String> toDelete(Observed seen) {
        List<BucketStatus> unlisted = unlisted(seen).stream()
                .filter(bucket -> seen.advice().usersBuckets().isPresent() || !UserRedis.isName(bucket.name()))
                .toList();
        return seen.advice().bucketsToDelete().stream()
                .filter(id -> unlisted.stream().anyMatch(bucket -> id.equals(bucket.id())))
                .distinct()
                .toList();
    }

    private static List<BucketStatus> unlisted(Observed seen) {
        return statuses(seen).stream().filter(bucket -> !bucket.listed()).toList();
    }

    /** Names the buckets that have left the spec, and the step that deletes one. */
    public static Optional<Finding> unlistedFinding(Observed seen) {
        List<BucketStatus> unlisted = unlisted(seen);
        if (unlisted.isEmpty()) {
            return Optional.empty();
        }
        String names =
                unlisted.stream().limit(MAX_NAMED).map(BucketStatus::name).collect(Collectors.joining(", "))
                        + (unlisted.size() > MAX_NAMED ? " and " + (unlisted.size() - MAX_NAMED) + " more" : "");
        String orOfUsers =
                unlisted.stream().anyMatch(bucket -> UserRedis.isName(bucket.name())) ? " or in any KVUser" : "";
        return Optional.of(new Finding(
                ConditionType.UPDATE_AVAILABLE,
                Reason.BUCKETS_UNLISTED,
                "these buckets are not in the spec" + orOfUsers + ", and keep their data: " + names + "; "
                        + nextStep(seen, unlisted.getFirst())));
    }

    private static String nextStep(Observed seen, BucketStatus first) {
        List<String> asked = toDelete(seen);
        if (!asked.isEmpty()) {
            return "the operator deletes " + String.join(", ", asked) + " as soon as no backup or restore needs it";
        }
        Optional<String> listing = BucketsInUse.nextStep(
                seen,
                HeldBuckets.of(seen).values().stream()
                        .filter(bucket -> !isListed(seen, bucket) && !isClaimed(seen, bucket.name())));
        if (listing.isPresent()) {
            return listing.get();
        }
        return first.id() == null
                ? "update the nodes before you delete one"
                : "`kubectl -n " + seen.cluster().namespace() + " annotate --overwrite kvc/"
                        + seen.cluster().name() + " " + ClusterRef.DELETE_BUCKETS + "=" + first.id() + "` deletes "
                        + first.name() + " permanently";
    }

    /** Two buckets that swap their database numbers would wait for each other, so both give theirs up first. */
    private static boolean mustLetGo(Bucket asked, Map<String, Bucket> held) {
        Integer own = Objects.requireNonNull(held.get(asked.name())).database();
        return own != null && !own.equals(asked.database()) && isTaken(asked, held);
    }

    private static boolean isTaken(Bucket asked, Map<String, Bucket> held) {
        Integer wanted = asked.database();
        return wanted != null && held.values().stream().anyMatch(other -> wanted.equals(other.database()));
    }

    private static boolean canBecome(Bucket held, Bucket asked, int factor) {
        boolean isOther = SETTINGS.values().stream().anyMatch(setting -> isOther(setting, held, asked));
        return isOther
                && !isOther(Bucket::mode, held, asked)
                && !isOther(Bucket::conflict, held, asked)
                && held.hasDatabases() == asked.hasDatabases()
                && hasOneSlot(held) == hasOneSlot(asked)
                && held.spansSlots() == asked.spansSlots()
                && pairBytes(held) <= pairBytes(asked)
                && isAtMost(asked.write(), held.write(), factor);
    }

    private static boolean hasOneSlot(Bucket bucket) {
        return Boolean.TRUE.equals(bucket.oneSlot());
    }

    private static int pairBytes(Bucket bucket) {
        return Objects.requireNonNullElse(bucket.maxPairBytes(), PAIR_STANDARD_BYTES);
    }

    private static boolean isOther(Function<Bucket, Object> setting, Bucket held, Bucket asked) {
        return !word(setting, held).equals(word(setting, asked));
    }

    /**
     * Whether the write quorum {@code asked} in the spec is at most the bucket's present one, {@code held}. False if
     * either is a word that this version of the operator does not know.
     */
    private static boolean isAtMost(Object asked, Object held, int factor) {
        OptionalInt most = Levels.replicas(held, factor);
        OptionalInt wanted = Levels.replicas(asked, factor);
        return most.isPresent() && wanted.isPresent() && wanted.getAsInt() <= most.getAsInt();
    }

    /**
     * Differences between the buckets of the spec and those of the nodes that the operator cannot resolve, described
     * for the status.
     */
    public static List<String> fixed(Observed seen) {
        List<String> altered = altered(seen).stream().map(Bucket::name).toList();
        Map<String, Bucket> asked = asked(seen).stream()
                .collect(Collectors.toMap(Bucket::name, bucket -> bucket, (first, twice) -> first, TreeMap::new));
        return HeldBuckets.of(seen).values().stream()
                .filter(bucket -> !altered.contains(bucket.name()))
                .flatMap(bucket -> asked.containsKey(bucket.name())
                        ? difference(bucket, asked.get(bucket.name()))
                        : Stream.empty())
                .toList();
    }

    private static Stream<String> difference(Bucket held, Bucket asked) {
        String settings = SETTINGS.entrySet().stream()
                .filter(setting -> isOther(setting.getValue(), held, asked))
                .map(setting -> setting.getKey() + " " + word(setting.getValue(), held) + ", requested "
                        + word(setting.getValue(), asked))
                .collect(Collectors.joining("; "));
        return settings.isEmpty() ? Stream.empty() : Stream.of(held.name() + " (" + settings + ")");
    }

    /**
     * A setting of a bucket as text, so that values can be compared. The same quorum can be a number in the spec and a
     * string of digits in a node's report.
     */
    private static String word(Function<Bucket, Object> setting, Bucket bucket) {
        return String.valueOf(setting.apply(bucket));
    }
}
