package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.CommandResult.Refused;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Feature;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules for creating, altering and deleting buckets. A bucket keeps its number, name, mode, conflict and slots.
 * Its read quorum may change freely, but its write quorum may only fall. If that rose, reads and the detection of data
 * loss would assume more copies than earlier writes have.
 */
final class Buckets {

    /** How many new buckets a recovery by force may forget without harm. */
    static final int SKIPPED_NUMBERS = 256;

    static int weakestWrite(int factor, List<BucketSettings> buckets) {
        return buckets.stream()
                .mapToInt(bucket -> bucket.write().of(factor))
                .min()
                .orElse(factor);
    }

    CommandResult declare(StateDraft draft, BucketSettings settings) {
        int known = find(draft, settings.name());
        if (known >= 0) {
            return draft.buckets.get(known).equals(replacing(draft.buckets.get(known), settings))
                    ? draft.done()
                    : refuse(
                            RefusalCode.BUCKET_EXISTS,
                            "bucket " + settings.name() + " is " + shown(draft.buckets.get(known))
                                    + "; alter it, or use another name");
        }
        int most = settings.isRedis() ? BucketSettings.MAX_REDIS_BUCKETS : AuthorityState.MAX_BUCKETS;
        long alike = draft.buckets.stream()
                .filter(bucket -> !bucket.isDeleted() && bucket.isRedis() == settings.isRedis())
                .count();
        if (alike >= most) {
            return refuse(
                    RefusalCode.BAD_REQUEST,
                    "there are " + most + (settings.isRedis() ? " Redis" : "")
                            + " buckets already; reuse or delete one");
        }
        if (draft.buckets.size() >= AuthorityState.MAX_BUCKET_NUMBERS) {
            return refuse(
                    RefusalCode.BAD_REQUEST,
                    "this cluster has declared " + AuthorityState.MAX_BUCKET_NUMBERS
                            + " buckets, including deleted ones; reuse one, or restore a backup into a new cluster");
        }
        return keep(draft, draft.buckets.size(), settings);
    }

    CommandResult alter(StateDraft draft, BucketSettings settings) {
        int known = find(draft, settings.name());
        if (known < 0) {
            return refuse(RefusalCode.BUCKET_UNKNOWN, "there is no bucket " + settings.name() + "; declare it");
        }
        BucketSettings before = draft.buckets.get(known);
        if (before.mode() != settings.mode() || before.conflict() != settings.conflict()) {
            return refuse(
                    RefusalCode.BUCKET_FIXED,
                    "bucket " + settings.name() + " is " + shown(before)
                            + "; mode and conflict stay as declared, declare another bucket and copy");
        }
        int factor = draft.charter.factor();
        if (settings.write().of(factor) > before.write().of(factor)) {
            return refuse(
                    RefusalCode.BUCKET_FIXED,
                    "write of bucket " + settings.name() + " is " + before.write() + " and may only fall, not rise to "
                            + settings.write() + ": earlier writes are on fewer replicas; declare another bucket");
        }
        String fixed = fixedTrait(before, settings);
        return fixed == null
                ? keep(draft, known, replacing(before, settings))
                : refuse(RefusalCode.BUCKET_FIXED, fixed);
    }

    /** The operator's commands must neither open a bucket, nor undo what clients have set. */
    private static BucketSettings replacing(BucketSettings present, BucketSettings asked) {
        BucketSettings next =
                asked.with(present.config().declaring(asked.config().declared()));
        return present.markedPrivate() ? next.asPrivate() : next;
    }

    CommandResult configure(StateDraft draft, Command.Configure change) {
        if (change.bucket() >= draft.buckets.size()
                || draft.buckets.get(change.bucket()).isDeleted()) {
            return refuse(RefusalCode.BUCKET_UNKNOWN, "the bucket was deleted");
        }
        BucketSettings before = draft.buckets.get(change.bucket());
        var values = new TreeMap<>(change.values());
        values.keySet()
                .removeIf(setting -> change.isFromMemory() && before.config().get(setting) != null);
        return keep(draft, change.bucket(), before.with(before.config().setting(values)));
    }

    /** Called before the feature level rises, from which on only a mark or the name makes a bucket private. */
    static void markPrivate(StateDraft draft) {
        AuthorityState before = draft.toState();
        for (int number = 0; number < draft.buckets.size(); number++) {
            if (before.isPrivate(number) && !draft.buckets.get(number).isPrivate()) {
                draft.buckets.set(number, draft.buckets.get(number).asPrivate());
            }
        }
    }

    /**
     * Occupies the numbers that a lost generation may have given to buckets, whose keys the nodes still store. They
     * count as deleted, so those keys are purged. Half of the free numbers always remain.
     */
    static void skipNumbers(StateDraft draft) {
        boolean hasLeaders = draft.buckets.stream().anyMatch(BucketSettings::isLed);
        BucketSettings forgotten = hasLeaders ? BucketSettings.led("forgotten") : BucketSettings.named("forgotten");
        int free = AuthorityState.MAX_BUCKET_NUMBERS - draft.buckets.size();
        draft.buckets.addAll(Collections.nCopies(Math.min(SKIPPED_NUMBERS, free / 2), forgotten.deleted()));
    }

    CommandResult delete(StateDraft draft, String id) {
        int level = Feature.BUCKET_DELETION.level();
        if (draft.featureLevel < level) {
            return refuse(
                    RefusalCode.BUILD_TOO_OLD, "deleting a bucket needs feature level " + level + "; update all nodes");
        }
        AuthorityState state = draft.toState();
        for (int number = 0; number < draft.buckets.size(); number++) {
            if (state.bucketId(number).equals(id)) {
                return delete(draft, number);
            }
        }
        return refuse(
                RefusalCode.BUCKET_UNKNOWN,
                "no bucket has the id " + id + "; use one of bucketIds in GET /admin/v1/node");
    }

    private CommandResult delete(StateDraft draft, int number) {
        BucketSettings bucket = draft.buckets.get(number);
        if (bucket.isDeleted()) {
            return draft.done();
        }
        if (bucket.name().equals(Bootstrap.DEFAULT_BUCKET)) {
            return refuse(
                    RefusalCode.BUCKET_FIXED,
                    "bucket default serves the requests that name no bucket; delete its keys instead");
        }
        for (Job job : draft.jobs.unended()) {
            // The backup would silently lack the bucket, and the restore would go on in a later one of its name.
            JobOrder.Selection keys = job.order().selection();
            if (job.kind() == JobOrder.Kind.BACKUP
                    || (keys != null && keys.into().equals(bucket.name()))) {
                return refuse(
                        RefusalCode.CHANGE_RUNNING,
                        job.kind().word() + " " + job.id() + " needs bucket " + bucket.name()
                                + "; wait for it, or cancel it");
            }
        }
        draft.buckets.set(number, bucket.deleted());
        // New epochs fence the nodes that have not heard of the deletion. They would report purged keys as absent.
        draft.toState().rows().forEach(draft::announce);
        return draft.done();
    }

    private static @Nullable String fixedTrait(BucketSettings before, BucketSettings after) {
        if (before.isRedis() != after.isRedis()) {
            return "redis of bucket " + before.name() + " stays " + before.isRedis()
                    + " as declared; declare another bucket and copy";
        }
        if (before.oneSlot() != after.oneSlot()) {
            return "oneSlot of bucket " + before.name() + " stays " + before.oneSlot()
                    + " as declared; declare another bucket and copy";
        }
        if (before.crossSlot() != after.crossSlot()) {
            return "crossSlot of bucket " + before.name() + " stays " + before.crossSlot()
                    + " as declared; declare another bucket and copy";
        }
        return after.maxPairBytes() < before.maxPairBytes()
                ? "maxPairBytes of bucket " + before.name() + " is " + before.maxPairBytes()
                        + " and may only rise: larger values may be stored already"
                : null;
    }

    private static @Nullable CommandResult refusal(StateDraft draft, BucketSettings settings) {
        try {
            BucketSettings.requireName(settings.name());
            settings.requireWithin(draft.charter.factor());
            settings.requireOwnDatabase(draft.buckets);
        } catch (IllegalArgumentException unfit) {
            return refuse(RefusalCode.BAD_REQUEST, String.valueOf(unfit.getMessage()));
        }
        if (settings.sloppy() && draft.featureLevel < Feature.FALLBACKS.level()) {
            return refuse(
                    RefusalCode.BAD_REQUEST,
                    "sloppy of bucket " + settings.name() + " needs feature level " + Feature.FALLBACKS.level()
                            + ", which begins an hour after all nodes were updated; ask again then");
        }
        Feature needed = settings.neededFeature();
        if (needed != null && draft.featureLevel < needed.level()) {
            return refuse(
                    RefusalCode.BUILD_TOO_OLD,
                    "bucket " + settings.name() + " with " + shown(settings) + " needs feature level " + needed.level()
                            + "; update all nodes");
        }
        return null;
    }

    private CommandResult keep(StateDraft draft, int number, BucketSettings settings) {
        CommandResult refusal = refusal(draft, settings);
        if (refusal != null) {
            return refusal;
        }
        if (settings.isLed() && draft.buckets.stream().noneMatch(BucketSettings::isLed)) {
            // New epochs abort the running sweeps. Those began without a flush, so their horizon could refuse a
            // decided write.
            draft.toState().rows().forEach(draft::announce);
        }
        if (number == draft.buckets.size()) {
            draft.buckets.add(settings);
        } else {
            draft.buckets.set(number, settings);
        }
        draft.weakestWrite = Math.min(draft.weakestWrite, settings.write().of(draft.charter.factor()));
        return draft.done();
    }

    private static int find(StateDraft draft, String name) {
        for (int number = 0; number < draft.buckets.size(); number++) {
            if (draft.buckets.get(number).name().equals(name)) {
                return number;
            }
        }
        return -1;
    }

    private static String shown(BucketSettings bucket) {
        CacheLimit limit = bucket.cacheLimit();
        String rules = bucket.isLed()
                ? "mode leader"
                : "conflict " + bucket.conflict() + ", read " + bucket.read() + ", write " + bucket.write();
        return rules
                + (bucket.hasDatabase() ? ", database " + bucket.database() : "")
                + (bucket.markedPrivate() ? ", private" : "")
                + (bucket.isRedis() ? ", redis" : "")
                + (bucket.oneSlot() ? ", oneSlot" : "")
                + (bucket.crossSlot() ? ", crossSlot" : "")
                + (bucket.traits().crossSlot() == CrossSlot.ORDER_BY_KEY ? ", pipelineOrder key" : "")
                + (bucket.splitTransactions() ? ", splitTransactions" : "")
                + (bucket.maxPairBytes() > BucketTraits.PAIR_STANDARD_BYTES
                        ? ", maxPairBytes " + bucket.maxPairBytes()
                        : "")
                + (bucket.scripts() ? ", scripts" : "")
                + bucket.config().declared().entrySet().stream()
                        .map(each -> ", " + each.getKey().word() + " \"" + each.getValue() + '"')
                        .collect(Collectors.joining())
                + (limit == null ? "" : ", maxBytes " + limit.maxBytes() + ", evictionPolicy " + limit.policy());
    }

    private static CommandResult refuse(RefusalCode code, String detail) {
        return new Refused(code, detail);
    }
}
