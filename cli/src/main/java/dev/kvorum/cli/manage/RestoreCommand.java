package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.keys.backup.Times;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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

    @Mixin
    final Waiting waiting = new Waiting();

    @Override
    public void run() {
        if (Stream.of(at, before).filter(Objects::nonNull).count() + (backup.equals(LATEST) ? 0 : 1) > 1) {
            throw new MisuseException("give only one of an ID, --before and --at");
        }
        ObjectNode restore = Json.object()
                .put("backup", at == null ? backup : null)
                .put("bucket", bucket)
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
        JsonNode job =
                create(Kind.KVRESTORES, newName(), restore.put("existing", overwrites ? "Overwrite" : "Keep"), waiting);
        if (Json.text(job, "phase").equals("completed")) {
            checkResult(job);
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
