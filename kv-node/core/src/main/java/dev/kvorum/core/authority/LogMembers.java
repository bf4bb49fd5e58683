package dev.kvorum.core.authority;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The replicas that should vote in the authority's log, and those that should only receive it. The authority is the
 * Raft group that decides nodes, shards and buckets.
 */
public record LogMembers(SortedSet<Seat> voters, SortedSet<Seat> learners) {

    public LogMembers {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
    }
}
