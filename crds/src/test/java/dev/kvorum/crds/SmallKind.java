package dev.kvorum.crds;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.List;

/**
 * A custom resource other than KVCluster, with what its generated definition and reference page need.
 *
 * @param seeAlso the sentence of the page that points to the manual
 * @param leastSpec a spec with only the required fields
 */
record SmallKind(
        Class<? extends HasMetadata> type, String description, List<String> columns, String seeAlso, String leastSpec) {

    private static final List<String> OF_JOBS = List.of("Cluster", "Phase", "Reason", "Backup", "Keys", "Bytes", "Age");
    private static final String BACKUPS =
            "[Backups](../operating/backup.md) describes its use and the condition `Complete`.";

    static List<SmallKind> all() {
        return List.of(
                new SmallKind(
                        KVUser.class,
                        "A user of a KVCluster, for which the operator writes a Secret with credentials.",
                        List.of("Ready", "Reason", "Cluster", "Bucket", "Secret", "Age", "Redis"),
                        "[Bindings](bindings.md) describes the user's Secret, its password and the condition `Ready`.",
                        "{\"cluster\":{\"name\":\"demo\"},\"defaultBucket\":\"shop\"}"),
                new SmallKind(
                        KVBackup.class,
                        "One backup of a KVCluster. Deleting this object deletes no file.",
                        OF_JOBS,
                        BACKUPS,
                        "{\"cluster\":\"demo\"}"),
                new SmallKind(
                        KVRestore.class,
                        "Restores keys from a backup into a running KVCluster, once.",
                        OF_JOBS,
                        BACKUPS,
                        "{\"cluster\":\"demo\",\"bucket\":\"shop\"}"));
    }

    String resource() {
        return "/crds/" + HasMetadata.getFullResourceName(type) + ".yaml";
    }

    Path definition() {
        return Path.of("src/main/resources" + resource());
    }

    Path page() {
        return Path.of("../docs/reference/" + HasMetadata.getSingular(type) + ".md");
    }
}
