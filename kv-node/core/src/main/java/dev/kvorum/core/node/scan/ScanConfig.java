package dev.kvorum.core.node.scan;

/**
 * The time-outs and limits of {@link ClusterScan}.
 *
 * @param answerMs how long the replicas of a shard have to answer, before they are asked again
 * @param patienceMs after this time a page that has not advanced fails
 * @param pageMs after this time a page that has advanced is returned with the keys found so far, even none
 * @param leastObjects a replica reads at least so many objects for one answer, because some are dead or of other
 *     buckets
 * @param answerBytes the bytes of keys at which a replica ends its answer. Answers share a link with Raft's packets,
 *     which a large one would delay
 */
public record ScanConfig(int answerMs, int patienceMs, int pageMs, int leastObjects, int answerBytes) {

    public static final ScanConfig STANDARD = new ScanConfig(2_000, 4_000, 250, 100, 64 << 10);

    public ScanConfig {
        if (answerMs < 1 || patienceMs < 1 || pageMs < 1 || leastObjects < 1 || answerBytes < 1) {
            throw new IllegalArgumentException("the time-outs and limits of a scan must be positive");
        }
    }
}
