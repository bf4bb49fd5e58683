package dev.kvorum.core.shard;

/** What the removal of tombstones needs from anti-entropy. */
public interface Fetching {
    /** Begins to fetch all that the other replicas of the shard hold by now. */
    void catchUp(int shard);

    boolean isCatchingUp(int shard);

    /** Ignores objects of this shard that were asked for until now. */
    void forgetAnswers(int shard);
}
