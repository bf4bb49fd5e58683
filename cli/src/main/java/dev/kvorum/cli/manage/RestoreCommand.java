package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes keys of a backup into the running cluster. */
@Command(name = "restore", description = "Restore a bucket from a backup into the running cluster. Deletes nothing.")
public final class RestoreCommand extends JobCommand implements Runnable {

    @Parameters(arity = "0..1", paramLabel = "ID", description = "The backup. Default: latest.")
    String backup = "latest";

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = "Use the latest backup before this time, such as 2027-01-05T09:00:00Z.")
    @Nullable
    OffsetDateTime before;

    @Option(
            names = {"-b", "--bucket"},
            required = true,
            paramLabel = "BUCKET",
            description = "The bucket in the backup.")
    String bucket = "";

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix.")
    @Nullable
    String prefix;

    @Option(names = "--into", paramLabel = "BUCKET", description = "The bucket to restore into. Default: the same.")
    @Nullable
    String into;

    @Option(names = "--overwrite", description = "Overwrite existing keys.")
    boolean overwrites;

    @Mixin
    final Waiting waiting = new Waiting();

    @Override
    public void run() {
        ObjectNode restore = Json.object()
                .put("backup", backup)
                .put("bucket", bucket)
                .put("prefix", prefix)
                .put("into", into)
                .removeNulls();
        if (before != null && !backup.equals("latest")) {
            throw new MisuseException("give either an ID or --before");
        } else if (before != null) {
            restore.put("before", before.withNano(0).toInstant().toString());
        }
        if (connection().resources().isPresent()) {
            create(Kind.KVRESTORES, newName(), restore.put("existing", overwrites ? "Overwrite" : "Keep"), waiting);
        } else {
            restore.put("name", newName()).put("existing", overwrites ? "overwrite" : "keep");
            order(Request.admin("POST", "restores").body(restore), waiting);
        }
    }
}
