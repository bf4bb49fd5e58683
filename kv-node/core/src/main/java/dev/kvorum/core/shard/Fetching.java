package dev.kvorum.core.shard;

/** What the removal of tombstones needs from anti-entropy. */
public interface Fetching {
    /** Starts to fetch all writes to the shard that other replicas have and this node lacks. */
    void catchUp(int shard);

    boolean isCatchingUp(int shard);

    /** Discards the answers to fetches of this shard that are in flight, because they may contain deleted values. */
    void forgetAnswers(int shard);
}
