package dev.kvorum.benchmarks.servers;

import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Policy;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/** What the measurements of backups share: a store, and the end of a job. */
public final class Backups {

    private Backups() {}

    /** Writes a keys directory that names an encrypted store, and returns it. Both are deleted with the cluster. */
    public static String temporaryStore(KvorumCluster cluster) {
        return temporaryStore(cluster, "");
    }

    /** @param settings further lines of {@code backup.yaml} */
    static String temporaryStore(KvorumCluster cluster, String settings) {
        String file = "directory: " + cluster.directory("backups") + "\n" + settings;
        Path directory = cluster.directory("backup-keys");
        var files = new Keys(Policy.OPEN, new TreeMap<>(), null, List.of()).files();
        files.put("backup.yaml", file.getBytes(StandardCharsets.UTF_8));
        files.put("backup-key-current", new byte[32]);
        KeyFiles.write(directory, files);
        return directory.toString();
    }

    /** Whether the job is completed. Fails if it has ended in another way. */
    public static boolean isCompleted(JsonObject job) {
        boolean hasEnded = job.getValue("endedAtMs") != null;
        if (hasEnded && !job.getString("phase").equals("completed")) {
            throw new IllegalStateException("the backup did not complete: " + job);
        }
        return hasEnded;
    }
}
