package dev.kvorum.server.config;

import dev.kvorum.core.backup.catalogue.Lineage;

/**
 * How a running cluster uses its backup store.
 *
 * @param backupScope among which backups {@code latest} and {@code before} choose in a restore or rehearsal. With
 *     {@code cluster}, these are its own, or else those of the cluster from which it was restored. With {@code prefix},
 *     the newest under the store's prefix counts, even if another cluster took it. If clusters that do not descend from
 *     one another have backups there, {@code prefix} acts like {@code cluster}. Give all nodes the same value.
 * @param changeLogBacklogBytes how many bytes of changes may wait for the store, with continuous backup. Beyond that,
 *     the node drops them, which can leave a gap in the log. 0 means 5 % of the volume, but at least 256 MiB. It also
 *     drops them when less than 128 MiB are free beside the disk's reserve, and in a very long outage on a small heap.
 */
public record BackupConfig(
        @Setting(byDefault = "cluster") String backupScope,

        @Setting(byDefault = "0", unit = "bytes", least = 0, most = 1L << 44)
        long changeLogBacklogBytes) {

    public BackupConfig {
        if (!backupScope.equals("cluster") && !backupScope.equals("prefix")) {
            throw new InvalidConfiguration("backupScope is \"" + backupScope + "\"; use cluster or prefix");
        }
    }

    public Lineage.Scope scope() {
        return backupScope.equals("prefix") ? Lineage.Scope.PREFIX : Lineage.Scope.CLUSTER;
    }
}
