package dev.kvorum.server.config;

import dev.kvorum.core.backup.catalogue.Lineage;

/**
 * How a running cluster chooses among the backups in its store.
 *
 * @param backupScope among which backups {@code latest} and {@code before} choose in a restore or rehearsal. With
 *     {@code cluster}, these are its own, or else those of the cluster from which it was restored. With {@code prefix},
 *     the newest under the store's prefix counts, even if another cluster took it. If clusters that do not descend from
 *     one another have backups there, {@code prefix} acts like {@code cluster}. Give all nodes the same value.
 */
public record BackupConfig(@Setting(byDefault = "cluster") String backupScope) {

    public BackupConfig {
        if (!backupScope.equals("cluster") && !backupScope.equals("prefix")) {
            throw new InvalidConfiguration("backupScope is \"" + backupScope + "\"; use cluster or prefix");
        }
    }

    public Lineage.Scope scope() {
        return backupScope.equals("prefix") ? Lineage.Scope.PREFIX : Lineage.Scope.CLUSTER;
    }
}
