package dev.kvorum.core.node.backup;

/**
 * The limits of a {@link JobRunner}. A job is quiet while no node reports progress.
 *
 * @param atOnce how many ranges a node works on
 * @param retryMs the pause after a failure, which doubles up to 32 times this
 * @param helpAfterMs each time that a job has been quiet for so long, one more node tries each range
 * @param refusedAfterMs a job fails that has been quiet for so long because the store refuses it
 * @param partialAfterMs a range that has lacked replicas for so long is taken from those that answer
 * @param stalledAfterMs any job fails that has been quiet for so long
 * @param closedMs for how long a shard stays closed at most; up to four times this after many failures
 * @param awaitMs for how long a joint cut waits for a stage that holds moves, or for a source that is not alive
 */
public record JobConfig(
        int atOnce,
        long retryMs,
        long helpAfterMs,
        long refusedAfterMs,
        long partialAfterMs,
        long stalledAfterMs,
        int closedMs,
        long awaitMs) {
    /** For how long a node writes for a restore after the authority has confirmed that it runs. */
    public static final int WRITE_LEASE_MS = 2_000;

    /** The timeout of a restore's write. */
    public static final int WRITE_TIMEOUT_MS = 5_000;

    public static final JobConfig STANDARD = new JobConfig(3, 200, 20_000, 120_000, 600_000, 900_000, 1_000, 10_000);
}
