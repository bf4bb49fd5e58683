package dev.kvorum.server.json;

import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.User;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.Summary;
import dev.kvorum.core.backup.catalogue.Survey;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.Job.Phase;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.JobOrder.Kind;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Checks;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON of the admin API's requests about backups, and of their answers. */
public final class JobJson {
    private static final int MAX_PREFIX_BYTES = 1_024;

    private JobJson() {}

    /** The readers take the name of a job whose body has none. */
    public static JobOrder backup(byte[] body, String unnamed) {
        return read(body, fields -> {
            String name = text(fields, "name", unnamed);
            return fields.has("full") && fields.bool("full") ? JobOrder.fullBackup(name) : JobOrder.backup(name);
        });
    }

    public static JobOrder rehearsal(byte[] body, String unnamed, String backup) {
        return read(body, fields -> JobOrder.of(Kind.REHEARSAL, text(fields, "name", unnamed), backup));
    }

    public static JobOrder restore(byte[] body, String unnamed) {
        return read(
                body,
                fields -> new JobOrder(
                        Kind.RESTORE,
                        text(fields, "name", unnamed),
                        false,
                        text(fields, "backup", Catalogue.LATEST),
                        fields.has("before") ? fields.parsed("before", JobJson::time) : JobOrder.ANY_TIME,
                        selection(fields),
                        PointsJson.at(fields)));
    }

    private static JobOrder read(byte[] body, Function<JsonFields, JobOrder> reader) {
        JsonFields fields = JsonFields.of(body.length == 0 ? Map.of() : JsonDocument.tree(body));
        JobOrder order = reader.apply(fields);
        fields.end();
        return order;
    }

    private static JobOrder.Selection selection(JsonFields fields) {
        String bucket = BucketSettings.named(fields.text("bucket")).name();
        String into = BucketSettings.named(text(fields, "into", bucket)).name();
        String prefix = text(fields, "prefix", "");
        Checks.requireRange("the length of prefix", JsonText.utf8(prefix).length, 0, MAX_PREFIX_BYTES);
        String existing = text(fields, "existing", "keep");
        Checks.require(existing.matches("[Kk]eep|[Oo]verwrite"), "existing", existing, "use keep or overwrite");
        OptionalInt database =
                fields.has("database") ? OptionalInt.of(fields.integer("database")) : OptionalInt.empty();
        return new JobOrder.Selection(bucket, database, prefix, into, existing.equalsIgnoreCase("overwrite"));
    }

    private static long time(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException invalid) {
            throw new IllegalArgumentException("use a time like 2027-01-05T09:00:00Z", invalid);
        }
    }

    private static String text(JsonFields fields, String name, String absent) {
        return fields.has(name) ? fields.text(name) : absent;
    }

    /** The jobs as this user may see them, who is null for the holder of the admin token. */
    public static byte[] of(Jobs jobs, Survey survey, long clusterMs, @Nullable User caller) {
        JsonText json = new JsonText().beginObject().name("jobs").beginArray();
        jobs.all().forEach(job -> write(job, jobs, clusterMs, caller, json));
        json.endArray();
        write(jobs.lastCompleted().orElse(null), jobs, clusterMs, caller, json.name("lastCompleted"));
        write(jobs.lastRehearsal().orElse(null), jobs, clusterMs, caller, json.name("lastRehearsal"));
        write(jobs.lastRehearsed().orElse(null), jobs, clusterMs, caller, json.name("lastRehearsed"));
        if (survey.others() != null) {
            json.name("otherClusters").beginArray();
            survey.others().forEach(each -> write(each, json));
            json.endArray();
        }
        if (survey.isAwaited()) {
            json.name("surveying").raw("true");
        }
        return json.endObject().toBytes();
    }

    public static byte[] of(Job job, Jobs jobs, long clusterMs, @Nullable User caller) {
        return write(job, jobs, clusterMs, caller, new JsonText()).toBytes();
    }

    public static byte[] of(Catalogue catalogue) {
        JsonText json = new JsonText().beginObject().name("backups").beginArray();
        catalogue.backups().stream()
                .sorted(Comparator.comparingLong(each -> each.heading().beganMs()))
                .forEach(each -> write(each, json));
        json.endArray().name("unreadable").beginArray();
        for (Catalogue.Unreadable each : catalogue.unreadable()) {
            json.beginObject()
                    .field("id", each.ref().id())
                    .field("clusterId", each.ref().clusterId());
            write(new Setback(each.code().word(), each.message()), json.name("cause"))
                    .endObject();
        }
        return json.endArray().endObject().toBytes();
    }

    public static byte[] of(Summary backup) {
        return write(backup, new JsonText()).toBytes();
    }

    private static JsonText write(@Nullable Job job, Jobs jobs, long clusterMs, @Nullable User caller, JsonText json) {
        if (job == null) {
            return json.raw("null");
        }
        JobOutcome outcome = JobOutcome.of(job, jobs);
        if (caller != null && !caller.rights().admin().includes(AdminRole.FULL)) {
            outcome = outcome.withoutKeyNames();
        }
        json.beginObject().field("id", job.id()).field("kind", job.kind().word());
        json.field("name", job.order().name()).field("phase", outcome.phase().word());
        json.field(
                "backup",
                firstId(
                        job.kind() == Kind.BACKUP ? job.id() : job.order().backup(),
                        job.subject().ref().id()));
        PointsJson.point(job.subject().point(), json);
        json.field("parent", firstId(job.subject().parent())).field("askedAtMs", job.askedAtMs());
        json.name("beganAtMs").raw(atLeast(1, job.beganAtMs()));
        json.name("endedAtMs").raw(atLeast(1, job.endedAtMs()));
        Job.Tally tally = job.tally();
        json.field("ranges", tally.ranges()).field("rangesDone", tally.rangesDone());
        json.field("keys", tally.keys()).field("bytes", tally.bytes());
        json.name("secondsLeft").raw(atLeast(0, job.secondsLeft(clusterMs).orElse(-1)));
        boolean isCompleted = outcome.phase() == Phase.COMPLETED;
        Setback setback = outcome.setback();
        if (isCompleted && !setback.isNone()) {
            json.field("note", setback.message());
        }
        return write(isCompleted ? Setback.NONE : setback, json.name("cause")).endObject();
    }

    private static JsonText write(Setback why, JsonText json) {
        return why.isNone()
                ? json.raw("null")
                : json.beginObject()
                        .field("code", why.code())
                        .field("message", why.message())
                        .endObject();
    }

    private static JsonText write(Summary backup, JsonText json) {
        Heading heading = backup.heading();
        json.beginObject()
                .field("id", backup.ref().id())
                .field("clusterId", backup.ref().clusterId())
                .field("clusterName", backup.clusterName().isEmpty() ? null : backup.clusterName());
        json.field("name", heading.name()).field("phase", (heading.partial() ? Phase.PARTIAL : Phase.COMPLETED).word());
        json.field("parent", heading.parent()).field("beganAtMs", heading.beganMs());
        return json.field("keys", backup.contents().keys())
                .field("bytes", backup.storedBytes())
                .endObject();
    }

    private static @Nullable String firstId(String... texts) {
        return Stream.of(texts).filter(BackupRef::isId).findFirst().orElse(null);
    }

    private static String atLeast(long least, long number) {
        return number < least ? "null" : Long.toString(number);
    }
}
