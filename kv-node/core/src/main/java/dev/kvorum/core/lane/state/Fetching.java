package dev.kvorum.core.lane.state;

/**
 * The part of anti-entropy that a sweep uses. After a sweep, a replica refuses unknown values older than the horizon,
 * because they may be deleted ones. So it must first fetch the writes that it has missed, or it would refuse those too.
 */
public interface Fetching {
    /** Starts to fetch all writes to the shard that other replicas have and this node lacks. */
    void catchUp(int shard);

    boolean isCatchingUp(int shard);

    /** Whether the shard's last catch-up was given up because the disk is too full. Returns true only once for it. */
    boolean takeLackOfRoom(int shard);

    /**
     * Discards the answers to anti-entropy fetches of this shard that are still in flight. They may contain deleted
     * values whose tombstones are about to be removed.
     */
    void forgetAnswers(int shard);
}
