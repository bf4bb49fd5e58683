package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.frame.Subcommand;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Text;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Begins a backup, rehearsal, restore or deletion, and follows it to its end. The exit code is 1 if the job fails or
 * is partial. The job goes on if the command is stopped.
 */
abstract class JobCommand extends Subcommand {

    private static final int MAX_SILENT_LOOKS = 30;
    private static final String UNNAMED = "manual-";

    /** What the operator puts before the sentence with which a node has refused a job. */
    private static final Pattern REFUSAL = Pattern.compile("^\\S+/admin/v1/\\S+ answered 4\\d\\d: ");

    /** A name under which the cluster recognises a repeated request. */
    static String newName() {
        return UNNAMED + UUID.randomUUID().toString().substring(0, 8);
    }

    /** Asks the nodes for a job. */
    final JsonNode order(Request request, Waiting waiting) {
        JsonNode job = connection().send(request.timeout(Duration.ofMinutes(1))).json();
        if (Json.text(job, "kind").equals("backup")
                && !isOpen(job)
                && !Json.text(job, "name").startsWith(UNNAMED)) {
            // The nodes answer a known name with its job, which may be days old.
            throw new FailedException("no backup was taken, because " + Json.text(job, "id") + " has the name "
                    + Json.text(job, "name") + " already; choose another");
        }
        return follow(job, () -> connection().admin("jobs/" + Request.escape(Json.text(job, "id"))), waiting);
    }

    /** Asks the operator for a job, with a KVBackup or a KVRestore. */
    final JsonNode create(Kind kind, String name, ObjectNode spec, Waiting waiting) {
        if (!resources().cluster().path("spec").has("backup")) {
            throw new FailedException(resources().name() + " has no backup store: set its spec.backup.store");
        }
        spec.put("cluster", resources().name());
        JsonNode created = kind == Kind.KVBACKUPS
                ? resources().create("KVBackup", name, spec)
                : resources().createGenerated("KVRestore", name, spec);
        terminal().note("Created " + kind.plural() + "/" + name + ".");
        return follow(asJob(created), () -> asJob(resources().require(kind, name)), waiting);
    }

    /** The resource's status in the form of the admin API, so that scripts need to know only one. */
    private static JsonNode asJob(JsonNode resource) {
        ObjectNode job = Json.object().put("name", Resources.nameOf(resource));
        job.put("kind", Json.text(resource, "kind").equals("KVBackup") ? "backup" : "restore");
        resource.path("status").forEachEntry(job::set);
        job.remove("conditions");
        job.remove("observedGeneration");
        String phase = job.path("phase").asText("waiting").toLowerCase(Locale.ROOT);
        JsonNode complete = Resources.condition(resource, "Complete");
        if (complete.isObject() && !phase.equals("completed")) {
            job.putObject("cause")
                    .put("code", Json.text(complete, "reason"))
                    .put(
                            "message",
                            REFUSAL.matcher(Json.text(complete, "message")).replaceFirst(""));
        }
        String[] told = Json.text(complete, "message").split(" keys: ", 2);
        if (phase.equals("completed") && told.length == 2) {
            job.put("note", told[1]);
        }
        return job.put("phase", phase);
    }

    private JsonNode follow(JsonNode begun, Supplier<JsonNode> look, Waiting waiting) {
        JsonNode job = judged(waiting.returnsAtOnce || !isOpen(begun) ? begun : awaitEnd(look));
        terminal().show(job, JobCommand::describe);
        if (!isOpen(job) && !Json.text(job, "phase").equals("completed")) {
            throw new FailedException(job.at("/cause/message").asText("it has not completed"));
        }
        return job;
    }

    /** The job as it is shown, and as it decides the exit code. */
    JsonNode judged(JsonNode job) {
        return job;
    }

    private JsonNode awaitEnd(Supplier<JsonNode> look) {
        String told = "";
        JsonNode job = patiently(look);
        for (long seconds = 0; isOpen(job); seconds++) {
            String cause = Json.text(job, "cause", "message");
            // Seldom, so that only what holds the job up is told, and not each step of a short one.
            if (seconds % 10 == 9 && !cause.isEmpty() && !cause.equals(told)) {
                told = cause;
                terminal().note("The job: " + cause);
            }
            long left = job.path("secondsLeft").asLong();
            terminal()
                    .progress(
                            seconds,
                            left == 0 ? 0 : seconds + left,
                            left == 0 ? Json.text(job, "phase") : amounts(job) + ", " + Text.time(left) + " left");
            pause();
            job = patiently(look);
        }
        return job;
    }

    /** A node may learn of the job a moment after the leader, and nodes or the API server may restart meanwhile. */
    private JsonNode patiently(Supplier<JsonNode> look) {
        for (int failures = 0; ; failures++) {
            try {
                return look.get();
            } catch (FailedException e) {
                if (failures == MAX_SILENT_LOOKS) {
                    throw new FailedException(e.getMessage() + "; the job may still be running, see kvorum status", e);
                }
                terminal().progress(0, 0, FailedException.describe(e));
                pause();
            }
        }
    }

    private static boolean isOpen(JsonNode job) {
        return Json.text(job, "phase").matches("waiting|running");
    }

    static String describe(JsonNode job) {
        String kind = Json.text(job, "kind");
        String subject =
                job.hasNonNull("backup") ? (kind.equals("backup") ? " " : " of ") + Json.text(job, "backup") : "";
        if (job.hasNonNull("point")) {
            subject = " of the point " + Json.text(job, "point");
        }
        String phase = Json.text(job, "phase");
        boolean hasAmounts = phase.matches("completed|partial") && !kind.equals("deletion");
        return "The " + kind + subject + (phase.equals("failed") ? " has " : " is ") + phase
                + (hasAmounts ? ": " + amounts(job) : "")
                + (job.hasNonNull("note") ? "; " + Json.text(job, "note") : "") + ".";
    }

    /** A restore counts all that the nodes have read to find its keys, which may be far more than their size. */
    private static String amounts(JsonNode job) {
        long count = job.path("keys").asLong();
        String keys = count + (count == 1 ? " key" : " keys");
        String bytes = Text.bytes(job.path("bytes").asLong());
        return Json.text(job, "kind").equals("restore")
                ? keys + " (the nodes have read " + bytes + ")"
                : keys + ", " + bytes;
    }
}
