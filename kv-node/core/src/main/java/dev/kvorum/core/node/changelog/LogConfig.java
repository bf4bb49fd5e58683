package dev.kvorum.core.node.changelog;

/**
 * The limits of a {@link LogRunner}. Those of time double with each failure in a row, a few times.
 *
 * @param retryMs the pause after a failure
 * @param patienceMs for how long a lane waits for its leaders when it closes an interval
 * @param uploadMs for how long the authority's leader waits for the uploads, unless an interval is longer
 * @param backupRetryMs the pause before it asks for another base, if the last has failed
 * @param backupAfterBytes it asks for a backup once the log since the last exceeds this, and a quarter of the data
 * @param backupAfterPoints it also does so after so many manifests, all of which a restore must read
 */
public record LogConfig(
        int retryMs, int patienceMs, long uploadMs, long backupRetryMs, long backupAfterBytes, int backupAfterPoints) {

    public static final LogConfig STANDARD = new LogConfig(200, 1_000, 15_000, 5_000, 1L << 30, 4_096);

    private static final int MAX_DOUBLINGS = 5;

    static long doubled(long ms, int failures) {
        return ms << Math.min(failures, MAX_DOUBLINGS);
    }

    int patienceMs(int failures) {
        return patienceMs << Math.min(failures, MAX_DOUBLINGS - 1);
    }
}
