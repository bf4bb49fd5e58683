package dev.kvorum.core.request;

/**
 * What must hold for a write to be carried out. The home checks it, for one write per key at a time. So of two clients
 * that both write "if absent" only one succeeds. This is as safe as Redis with failover, but not linearizable: while
 * the home changes, two nodes may each let one write through.
 */
public sealed interface Condition {

    /** The write is always carried out. */
    record None() implements Condition {}

    /** The key must have no live value. */
    record Absent() implements Condition {}

    /** The key must have a live value. */
    record Present() implements Condition {}

    /** The key must have a live value, and its object must have this digest, which clients know as its {@code ETag}. */
    record Matches(long digest) implements Condition {}

    /**
     * The object must have this digest, even if its values have expired. Only the node's own deletions in a cache have
     * this condition, and it makes their keyspace event {@code evicted}.
     */
    record Evictable(long digest) implements Condition {}

    /** The condition of writes that are always carried out. */
    Condition NONE = new None();
}
