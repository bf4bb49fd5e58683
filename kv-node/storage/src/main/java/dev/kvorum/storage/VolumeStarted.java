package dev.kvorum.storage;

/**
 * Identifies one start of a node on a volume. The node tells the cluster these values, so that others notice if it runs
 * on a copy or an old backup.
 *
 * @param volumeId the random id of the volume, 32 hex digits
 * @param boot how many times a node has started on the volume, this time included. Counted durably before the storage
 *     can be used, so two starts have the same number only if one of them is of a copy
 * @param nonce a random number of this start, which tells copies apart that were started equally often
 * @param syncedCommit the commit number that was on the disk at this start
 */
public record VolumeStarted(String volumeId, long boot, long nonce, long syncedCommit) {}
