package dev.kvorum.operator.observe;

import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.observe.NodeAnswer.Answered;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Bounds what polling the nodes of one cluster costs. Each node lists all members and all running moves, so asking
 * every node at every poll would cost the square of the cluster's size. A small cluster stays within these bounds at
 * any pace. Thread-safe.
 */
final class PollBudget {

    private static final int POLLS_PER_SECOND = 250;
    private static final int ENTRIES_PER_SECOND = 20_000;

    /** A list of 4,096 moves has about a megabyte. */
    private static final int LONG_LIST = 1_000;

    private static final int LONG_LISTS_AT_ONCE = 8;

    private final Semaphore longLists = new Semaphore(LONG_LISTS_AT_ONCE);
    private final AtomicLong news = new AtomicLong();
    private volatile int nodes;
    private volatile @Nullable Answered ofLeader;
    private @Nullable TransitionReport newest;

    void onNodes(int count) {
        nodes = count;
    }

    /** The pause between two polls of a node. */
    Duration pause(Duration wanted) {
        Duration least = Duration.ofSeconds(nodes).dividedBy(POLLS_PER_SECOND);
        return wanted.compareTo(least) < 0 ? least : wanted;
    }

    /** For how long the lists of this answer may be used. Those of voters are fetched at every poll. */
    Duration life(Answered answer) {
        return answer.votes()
                ? Duration.ZERO
                : Duration.ofSeconds((long) nodes * answer.entries()).dividedBy(ENTRIES_PER_SECOND);
    }

    /** Whether a ring change has begun or ended since this answer, as far as the authority's leader has said. */
    boolean isOutdated(Answered answer) {
        Answered leader = ofLeader;
        return leader != null && !Objects.equals(leader.changeId(), answer.changeId());
    }

    /**
     * Counts the changes in the leader's list of members. Unless shards move, each makes all lists outdated, so that a
     * rolling restart is not judged by lists from before its last step.
     */
    long news() {
        return news.get();
    }

    /** Fetches a node's lists. Long ones wait for those of other nodes, unless they are urgent. */
    Answered fetch(boolean isUrgent, Supplier<Answered> lists) {
        Answered leader = ofLeader;
        int permits = !isUrgent && leader != null && leader.entries() >= LONG_LIST ? 1 : 0;
        longLists.acquireUninterruptibly(permits);
        try {
            Answered answer = lists.get();
            if (answer.leads()) {
                ofLeader = answer;
                if (leader != null && !leader.members().equals(answer.members())) {
                    news.incrementAndGet();
                }
            }
            return answer;
        } finally {
            longLists.release(permits);
        }
    }

    /**
     * Returns the newest report that any node has given of the same ring change, so that the operator does not keep a
     * list of moves for each node. Only the leader's has the progress of all moves.
     */
    synchronized @Nullable TransitionReport shared(@Nullable TransitionReport report, boolean isOfLeader) {
        if (report == null || report.moves().size() < LONG_LIST) {
            return report;
        }
        if (newest == null
                || !newest.isLike(report)
                || report.epoch() > newest.epoch()
                || (isOfLeader && report.epoch() == newest.epoch())) {
            newest = report;
        }
        return newest;
    }
}
