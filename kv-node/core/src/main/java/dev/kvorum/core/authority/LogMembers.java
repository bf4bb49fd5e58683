package dev.kvorum.core.authority;

import dev.kvorum.core.authority.state.Seat;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The members that the authority's Raft group should have: voters, and learners, which receive the log without voting.
 */
public record LogMembers(SortedSet<Seat> voters, SortedSet<Seat> learners) {

    public LogMembers {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
    }
}
