/**
 * What a KVCluster says about backups, and the specs and the status of KVBackup and KVRestore, as immutable records.
 * May import {@code status} and Fabric8.
 */
@NullMarked
package dev.kvorum.crds.backup;

import org.jspecify.annotations.NullMarked;
