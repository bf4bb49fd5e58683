/**
 * Turns KVBackups, KVRestores and the schedules of a KVCluster into jobs of its authority. Start at {@code BackupPass};
 * the decisions are in {@code plan}. May import the operator's other packages, except {@code reconcile}.
 */
@NullMarked
package dev.kvorum.operator.backups;

import org.jspecify.annotations.NullMarked;
