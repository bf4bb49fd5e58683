package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.keys.backup.RestoreNote;
import dev.kvorum.keys.backup.Times;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes keys of a backup into the running cluster. */
@Command(
        name = "restore",
        description = "Restore a bucket from a backup or a point in time into the running cluster. Deletes nothing.")
public final class RestoreCommand extends JobCommand implements Runnable {

    private static final String LATEST = "latest";
    private static final int LAST_DATABASE = 15;

    @Parameters(arity = "0..1", paramLabel = "ID", description = "The backup. Default: latest.")
    String backup = LATEST;

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = "Use the latest backup before this time, such as 2027-01-05T09:00:00Z.")
    @Nullable
    String before;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Restore the state at this time, such as \"2027-01-05 10:00 CET\", \"10 minutes ago\" or latest."
                            + " See backup points.")
    @Nullable
    String at;

    @Option(
            names = {"-b", "--bucket"},
            required = true,
            paramLabel = "BUCKET",
            description = "The bucket in the backup.")
    String bucket = "";

    @Option(names = "--database", paramLabel = "N", description = "Only this database of a Redis bucket, 0 to 15.")
    @Nullable
    Integer database;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix.")
    @Nullable
    String prefix;

    @Option(
            names = "--into",
            paramLabel = "BUCKET",
            description = "The bucket to restore into, which is created if it does not exist. Default: the same.")
    @Nullable
    String into;

    @Option(names = "--overwrite", description = "Overwrite existing keys.")
    boolean overwrites;

    @Option(names = "--merge", description = "Succeed even if existing keys are kept that differ from the backup.")
    boolean merges;

    @Mixin
    final Waiting waiting = new Waiting();

    @Override
    public void run() {
        if (Stream.of(at, before).filter(Objects::nonNull).count() + (backup.equals(LATEST) ? 0 : 1) > 1) {
            throw new MisuseException("give only one of an ID, --before and --at");
        }
        if (database != null && (database < 0 || database > LAST_DATABASE)) {
            throw new MisuseException("--database must be from 0 to " + LAST_DATABASE);
        }
        if (merges && overwrites) {
            throw new MisuseException("give only one of --merge and --overwrite");
        }
        ObjectNode restore = Json.object()
                .put("backup", at == null ? backup : null)
                .put("bucket", bucket)
                .put("database", database)
                .put("prefix", prefix)
                .put("into", into)
                .removeNulls();
        if (at != null) {
            restore.put("at", at.equals(LATEST) ? at : Times.format(time("--at", at)));
        } else if (before != null) {
            restore.put(
                    "before",
                    time("--before", before).truncatedTo(ChronoUnit.SECONDS).toString());
        }
        if (connection().resources().isEmpty()) {
            restore.put("name", newName()).put("existing", overwrites ? "overwrite" : "keep");
            order(Request.admin("POST", "restores").body(restore), waiting);
            return;
        }
        restore.put("existing", overwrites ? "Overwrite" : "Keep");
        requireKnownFields(restore);
        create(Kind.KVRESTORES, newName(), merges ? restore.put("merge", true) : restore, waiting);
    }

    /** An older CRD drops the fields that it does not know, and the operator would restore something else. */
    private void requireKnownFields(ObjectNode spec) {
        List<String> newer = Stream.of("at", "database").filter(spec::has).toList();
        if (newer.isEmpty()) {
            return;
        }
        JsonNode stored = resources()
                .dryRun(
                        "KVRestore",
                        newName(),
                        spec.deepCopy().put("cluster", resources().name()));
        for (String field : newer) {
            if (!stored.path("spec").has(field)) {
                throw new FailedException("the KVRestore CRD is too old for --" + field + "; upgrade the chart");
            }
        }
    }

    /** Nodes know nothing of {@code --merge}, and 0.4.0 calls a restore completed that has left data out. */
    @Override
    JsonNode judged(JsonNode job) {
        String phase = Json.text(job, "phase");
        if (!phase.matches("completed|partial")) {
            return job;
        }
        if (connection().resources().isPresent()) {
            checkResult(job);
        }
        var note = new RestoreNote(wordsOf(job));
        ObjectNode judged = job.deepCopy();
        if (merges && note.isMerge()) {
            return judged.put("phase", "completed").put("note", note.text()).putNull("cause");
        }
        if (phase.equals("partial") || note.leavesDataOut()) {
            judged.put("phase", "partial").remove("note");
            ObjectNode cause = judged.get("cause") instanceof ObjectNode told ? told : judged.putObject("cause");
            cause.put("message", withKeyNames(job) + (note.isMerge() ? "; --merge accepts this result" : ""));
        }
        return judged;
    }

    private static String wordsOf(JsonNode job) {
        return job.hasNonNull("note") ? Json.text(job, "note") : Json.text(job, "cause", "message");
    }

    /** A KVRestore has only counts. The nodes name some keys to whoever has the admin token. */
    private String withKeyNames(JsonNode job) {
        if (connection().resources().isEmpty() || !job.hasNonNull("id")) {
            return wordsOf(job);
        }
        try {
            String named = wordsOf(connection().admin("jobs/" + Request.escape(Json.text(job, "id"))));
            return named.isEmpty() ? wordsOf(job) : named;
        } catch (FailedException _) {
            return wordsOf(job);
        }
    }

    private static Instant time(String option, String written) {
        try {
            return Times.parseRelativeTo(Instant.now(), written);
        } catch (Times.Invalid invalid) {
            throw new MisuseException(option + " " + invalid.getMessage());
        }
    }

    private void checkResult(JsonNode job) {
        if (at != null && !job.hasNonNull("point")) {
            throw new FailedException("the operator does not know --at, so the latest backup was restored"
                    + " instead; upgrade the chart");
        }
        if (database != null && !job.hasNonNull("database")) {
            throw new FailedException(
                    "the operator does not know --database, so all databases were restored;" + " upgrade the chart");
        }
        if (into != null && !into.equals(bucket) && !isListed(into)) {
            terminal()
                    .note("To use " + into + ", add it to spec.buckets with the settings of " + bucket
                            + ", and switch the application to it (docs/operating/undo.md).");
        }
    }

    private boolean isListed(String name) {
        return Json.items(resources().cluster(), "status", "buckets").stream()
                .anyMatch(each -> Json.text(each, "name").equals(name)
                        && each.path("listed").asBoolean());
    }
}
