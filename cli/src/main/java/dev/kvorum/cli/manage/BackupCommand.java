package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Text;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes and manages backups. Only taking one has a resource; the operator leaves the other jobs alone. */
@Command(name = "backup", description = "Take, list, rehearse and delete backups.")
public final class BackupCommand extends JobCommand {

    @Command(description = "Take a backup, and wait for it.")
    void now(
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            description = "The name of the backup job. Default: a random one.")
                    @Nullable
                    String given,
            @Option(names = "--full", description = "Take a full backup even if an incremental one would do.")
                    boolean isFull,
            @Mixin Waiting waiting) {
        String name = given == null ? newName() : given;
        ObjectNode backup = Json.object().put("full", isFull);
        if (connection().resources().isPresent()) {
            create(Kind.KVBACKUPS, name, backup, waiting);
        } else {
            order(Request.admin("POST", "backups").body(backup.put("name", name)), waiting);
        }
    }

    @Command(
            description = "List the backups in the store, oldest first. KEYS also"
                    + " counts internal records, such as pages of collections.")
    void list() {
        Answer answer = connection().send(Request.admin("GET", "backups").timeout(Duration.ofMinutes(2)));
        List<String> titles = List.of("ID", "NAME", "PHASE", "PARENT", "KEYS", "SIZE", "CLUSTER");
        terminal().show(answer.json(), all -> Text.table(titles, Json.items(all, "backups"), BackupCommand::row));
        List<String> unreadable = Json.items(answer.json(), "unreadable").stream()
                .map(each -> Json.text(each, "id") + ": " + Json.text(each, "cause", "message"))
                .toList();
        if (!unreadable.isEmpty()) {
            throw new FailedException("these backups cannot be read: " + String.join("; ", unreadable));
        }
    }

    private static List<String> row(JsonNode backup) {
        // The operator names a job kvbackup/NAME/UID.
        String name = Json.text(backup, "name").replaceFirst("^kvbackup/(.*)/.*", "$1");
        return List.of(
                Json.text(backup, "id"),
                name,
                Json.text(backup, "phase"),
                Json.text(backup, "parent"),
                Json.text(backup, "keys"),
                Text.bytes(backup.path("bytes").asLong()),
                (Json.text(backup, "clusterName") + " " + Json.text(backup, "clusterId")).strip());
    }

    @Command(description = "Show the times that restore --at can restore, and flushes and bursts of deletions.")
    void points() {
        Answer answer = connection().send(Request.admin("GET", "points").timeout(Duration.ofMinutes(2)));
        if (answer.status() == 404) {
            throw new FailedException("these nodes are too old for recovery points; update them");
        }
        terminal().show(answer.json(), RecoveryPoints::describe);
    }

    @Command(description = "Test that a backup can be restored, without writing anything.")
    void rehearse(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "ID",
                            defaultValue = "latest",
                            description = "The backup. Default: latest.")
                    String id,
            @Mixin Waiting waiting) {
        order(
                Request.admin("POST", "backups/" + Request.escape(id) + "/rehearsals")
                        .body(Json.object().put("name", newName())),
                waiting);
    }

    @Command(description = "Delete a backup's files, unless it is the newest or another depends on it.")
    void delete(@Parameters(paramLabel = "ID") String id, @Mixin Waiting waiting) {
        order(Request.admin("DELETE", "backups/" + Request.escape(id)), waiting);
    }

    @Command(description = "Stop a backup, rehearsal or restore. kvorum status shows their ids.")
    void cancel(@Parameters(paramLabel = "ID") String id) {
        JsonNode job = connection()
                .send(Request.admin("DELETE", "jobs/" + Request.escape(id)))
                .json();
        boolean isCancelled = Json.text(job, "cause", "code").equals("cancelled");
        terminal().show(job, _ -> isCancelled ? "The " + Json.text(job, "kind") + " is cancelled." : describe(job));
        if (!isCancelled) {
            throw new FailedException("it is too late to cancel it");
        }
    }
}
