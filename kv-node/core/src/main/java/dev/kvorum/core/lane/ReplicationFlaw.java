package dev.kvorum.core.lane;

/** Bugs planted on purpose, so that the simulator can prove that it would find them. Never set in a node. */
public enum ReplicationFlaw {
    /** A replica acknowledges a write before the result is durable on its disk. */
    ACK_BEFORE_STORED,
    /** A coordinator counts its own copy of a write before that copy is durable. */
    COUNT_SELF_BEFORE_STORED,
    /** Two acknowledgements of one node count as two replicas. */
    COUNT_A_NODE_TWICE,
    /** A look-up reads the disk although a newer object of the key is still on its way there. */
    SKIP_PENDING_MAP,
    /** A read returns an object that is still on its way to the disk, without waiting until it is durable. */
    SHOW_BEFORE_STORED,
    /** A new home overwrites keys that it has not read from other replicas. */
    NO_TAKE_OVER_READ,
    /** A home that paused for longer than its peers wait goes on as if no other node had replaced it. */
    OWN_PAUSE_UNNOTICED,
    /** A home ignores that a replica which is reachable again may have acted as the home meanwhile. */
    RETURN_IS_NO_TAKE_OVER,
    /** A new home takes writes without waiting until the former one has yielded. */
    NOBODY_YIELDS,
    /** A replica backs a new home without telling the former one. */
    BACKS_TWO_HOMES,
    /** An increment is acknowledged by replicas that back another home. */
    ANY_ACK_COUNTS,
    /** A former home applies writes that it accepted before it yielded. */
    FORMER_HOME_GOES_ON,
    /** A replica applies a forwarded write although it knows that another node is the home. */
    ANYBODY_IS_HOME,
    /** A node becomes a home again as soon as it answers, even if it keeps pausing. */
    COLD_HOME,
    /** A replica replaces its object with the one received instead of merging them. */
    REPLACE_INSTEAD_OF_MERGE,
    /** A read that found different objects returns the first one instead of the merged state. */
    ANSWER_WITHOUT_MERGE,
    /** A read answers with the merged state before R replicas hold it. */
    ANSWER_BEFORE_REPAIR,
    /** A failed local read counts as "absent". */
    FAILED_READ_IS_ABSENT,
    /** A replica applies writes sent under an older epoch of the shard. */
    NO_FENCE_BEFORE_APPLY,
    /**
     * A replica does not report that the shard's epoch changed during a write, so the coordinator does not count anew.
     */
    NO_FENCE_AFTER_APPLY,
    /** A node that may have lost unsynced writes votes in reads at once. */
    TORN_TAIL_VOTES,
    /** A write that fails after it was sent to replicas is reported as not applied. */
    UNKNOWN_IS_NOT_APPLIED,
    /** A forwarded request that arrives twice is applied twice. */
    REPEAT_FORWARDED,
    /** After a failed write to the disk a node keeps its actor, so later dots claim that it holds the lost write. */
    ACTOR_OUTLIVES_FAILED_STORE,
    /**
     * The context of a write is treated as if it covered all dots of an actor up to the highest one that it contains.
     */
    CONTEXT_AS_PLAIN_VECTOR,
    /** Incomplete replicas vote in reads. */
    INCOMPLETE_VOTES,
    /** An incomplete replica can become the home. */
    INCOMPLETE_HOME,
    /** A new home counts incomplete replicas among those that it has read. */
    TAKE_OVER_COUNTS_INCOMPLETE,
    /** A machine reports that its work under the former ring has ended as soon as it uses the new ring. */
    SETTLED_AT_ONCE,
    /**
     * A machine ignores new bucket settings and rows if the ring that comes with them has the same epoch as
     * before.
     */
    EQUAL_EPOCH_IGNORED,
    /** Acknowledgements from before a change of the shard's replicas still count after it. */
    FORMER_ACKS_COUNT,
    /** A shard that may have lost writes goes on serving before anybody has accepted the loss. */
    LOSS_UNNOTICED,
    /** After a bucket's write level fell, a home goes on overwriting keys that it has read from too few replicas. */
    FALLEN_LEVEL_UNNOTICED,
    /** After an accepted loss, a write is acknowledged even if only incomplete replicas hold it. */
    HELD_BY_INCOMPLETE,
    /** A node on a new volume copies a shard while other replicas may still act by the entry from before. */
    REBUILT_BEFORE_BARRIER,
    /** A node on a new volume copies each shard from one replica only, which may lack acknowledged writes. */
    REBUILT_FROM_ONE,
    /**
     * Of several writes that are applied together, each is applied to the original object, so that the others are lost.
     */
    GROUP_LOSES_WRITES,
    /** Of several writes that are applied together, the last one is applied twice. */
    GROUP_REPEATS_ITS_LAST,
    /** Several writes that are applied together are all answered as soon as the first of them may be. */
    GROUP_ANSWERED_AS_ITS_FIRST,
    /** A write adds its object to the hash tree without taking the former one out. */
    TREE_KEEPS_FORMER,
    /** A replica compares its hash tree with only one of the others. */
    TREE_OF_ONE_PEER,
    /** A wrong hash is never computed anew from the objects. */
    TREE_ALWAYS_TRUSTED,

    /** A replica that is asked for differing objects leaves out those of deleted keys. */
    FETCH_SKIPS_TOMBSTONES,
    /** A tombstone is removed although some replica has not confirmed that it holds it. */
    REMOVED_UNCONFIRMED,
    /** Keys are removed before the replicas have caught up and raised the horizon. */
    REMOVED_WITHOUT_FENCE,
    /** A key is removed although it was written again after the replicas confirmed its tombstone. */
    REMOVED_THOUGH_REWRITTEN,
    /** Keys that die after a shard was swept are never removed. */
    SWEPT_ONLY_ONCE,
    /** A replica takes old values from hints and late messages although their tombstones may be removed. */
    HORIZON_IGNORED,
    /** A process that starts does not read the horizons of its shards. */
    HORIZON_FORGOTTEN,
    /** A read waits for a replica that covers a context whose writes are removed. */
    REMOVED_CONTEXT_AWAITED,
    /** A rebuilt replica does not learn the horizon of its shard. */
    HORIZON_NOT_COPIED,
    /** A hint is deleted when it was sent, and not when it was acknowledged. */
    HINT_DELETED_WHEN_SENT,
    /** A process that starts does not look for the hints on its disk. */
    HINTS_FORGOTTEN,
    /** A fallback reports a hint as kept before it is on the disk. */
    HINT_KEPT_BEFORE_STORED,
    /** A key gets no new hint, although its earlier one is handed over already. */
    HINT_NOTED_ONCE,
    /** Hints count towards W in a bucket that is not sloppy. */
    HINTS_ALWAYS_COUNT,
    /** The answer to a write does not say that hints were counted. */
    SLOPPY_UNSAID
}
