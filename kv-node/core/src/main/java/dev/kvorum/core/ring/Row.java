package dev.kvorum.core.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A shard's entry in the ring, with what the authority (the cluster's Raft group) knows about its replicas. Answers the
 * question which replicas are enough: to read, to write, or to take over as the home (write coordinator).
 *
 * <p>N is the number of replicas. W is the write level of the bucket in question, as a number of replicas.
 *
 * @param complete the replicas that lack no data, in the order in which they become the home. Only they coordinate and
 *     vote. The others are on a new volume or were lost; they take writes. Whenever this list changes, the entry gets a
 *     new epoch
 * @param loss whether acknowledged writes may be lost
 * @param move null unless a replica is moving to another node. While both nodes take writes, the entry lists N+1
 *     replicas, and reads go to the first N. A write then needs W replicas of both the old and the new set, or it could
 *     be missing when reads change from one to the other
 */
public record Row(
        ShardEntry entry,
        List<NodeId> complete,
        Loss loss,
        @Nullable Move move) {
    /** The row of a shard that does not move. */
    public Row(ShardEntry entry, List<NodeId> complete, Loss loss) {
        this(entry, complete, loss, null);
    }

    public Row {
        complete = List.copyOf(complete);

        if (!entry.replicas().containsAll(complete)) {
            throw new IllegalArgumentException("shard " + entry.shard() + ": of the complete replicas " + complete
                    + " some are no replicas; those are " + entry.replicas());
        }
    }

    /** A row of which all replicas are complete. */
    public static Row whole(ShardEntry entry) {
        return new Row(entry, entry.replicas(), Loss.NONE);
    }

    public int shard() {
        return entry.shard();
    }

    public long epoch() {
        return entry.epoch();
    }

    /** All replicas, in the order in which they become the home. */
    public List<NodeId> replicas() {
        return entry.replicas();
    }

    public boolean isComplete(NodeId node) {
        return complete.contains(node);
    }

    /** The replicas that lack data. */
    public SortedSet<NodeId> incomplete() {
        TreeSet<NodeId> incomplete = new TreeSet<>(replicas());
        complete.forEach(incomplete::remove);
        return incomplete;
    }

    // ---- which replicas are enough

    /** The replicas whose answers count towards R. */
    public List<NodeId> voters() {
        return hasTwoSets() ? complete.stream().filter(readSet()::contains).toList() : complete;
    }

    /** Whether writes must reach an old and a new replica set, because a replica is moving. */
    public boolean hasTwoSets() {
        return move != null && move.leaver() == null;
    }

    /** The N replicas that reads go to. */
    public List<NodeId> readSet() {
        return hasTwoSets() ? replicas().subList(0, factor()) : replicas();
    }

    /** Whether a replica of the shard is moving to this node, which has yet to copy it. */
    public boolean isArrivingAt(NodeId node) {
        return move != null
                && move.stage() == Move.Stage.COPYING
                && move.target().equals(node);
    }

    /**
     * The replica whose place this node takes; null if the shard is not moving there, or that replica has lost its
     * data. A copy of it alone leaves every write on as many replicas as before.
     */
    public @Nullable NodeId predecessorOf(NodeId node) {
        return move != null && isArrivingAt(node) && isComplete(move.source()) ? move.source() : null;
    }

    /** Whether this node has left the replica set and has yet to delete its data. */
    public boolean isLeftBy(NodeId node) {
        return move != null && node.equals(move.leaver());
    }

    /** How many of these replicas count towards a quorum. While there are two sets, it is the lower of two counts. */
    public int count(List<NodeId> holders) {
        return hasTwoSets() ? count(holders::contains) : holders.size();
    }

    /** 1 if these nodes include the source or the target of a move, which count only together and only once; else 0. */
    public int surplus(List<NodeId> nodes) {
        return move != null && hasTwoSets() && nodes.stream().anyMatch(move::involves) ? 1 : 0;
    }

    /** How many of the chosen replicas count towards a quorum. */
    public int count(Predicate<NodeId> chosen) {
        int count = 0;
        for (NodeId replica : readSet()) {
            count += counts(replica, chosen) ? 1 : 0;
        }
        return count;
    }

    /** The source and the target of a move count as one replica, and only if both are chosen. */
    private boolean counts(NodeId replica, Predicate<NodeId> chosen) {
        if (move != null && hasTwoSets() && move.involves(replica)) {
            return chosen.test(move.source()) && chosen.test(move.target());
        }
        return chosen.test(replica);
    }

    /** Whether these nodes include W replicas; while the shard moves, W of both the old and the new replica set. */
    public boolean isEnoughToWrite(List<NodeId> holders, int write) {
        return count(holders) >= write;
    }

    /** Whether the chosen replicas are a majority of each replica set, so that no other home can have one. */
    public boolean isEnoughToTakeOver(Predicate<NodeId> chosen) {
        return 2 * count(chosen) > factor();
    }

    /**
     * Whether the chosen replicas are a majority of those that are read, which keeps other homes out. A home that
     * stopped at the start of a move, because the target has not accepted it yet, could not finish its writes in
     * progress.
     */
    public boolean isEnoughToStayHome(Predicate<NodeId> chosen) {
        return 2 * readSet().stream().filter(chosen).count() > factor();
    }

    /** Whether any two writes of this level have a replica in common. */
    public boolean isExclusive(int write) {
        return 2 * write > factor();
    }

    private int factor() {
        return replicas().size() - (hasTwoSets() ? 1 : 0);
    }

    /**
     * How many complete replicas together hold every write that W replicas acknowledged: N−W+1. A new home must read so
     * many, itself included, before it overwrites a key.
     */
    public int toSeeAll(int write) {
        return factor() - Math.min(factor(), write) + 1;
    }

    /**
     * The most replicas that one replica can read besides itself. After an accepted loss only complete ones are left to
     * read.
     */
    public int mostOthersToRead() {
        return (loss == Loss.ACCEPTED ? voters().size() : factor()) - 1;
    }

    /**
     * Whether every later home and reader will find a write that these W replicas hold. Any are enough, unless a loss
     * was accepted: then one of them must be complete.
     */
    public boolean isFoundOn(List<NodeId> holders) {
        return loss != Loss.ACCEPTED || hasVoterAmong(holders);
    }

    /** Whether one of these nodes answers reads, both before and after a move in progress. */
    public boolean hasVoterAmong(List<NodeId> holders) {
        return voters().stream().anyMatch(voter -> counts(voter, holders::contains));
    }

    // ---- changes

    public Row at(long epoch) {
        return new Row(new ShardEntry(shard(), epoch, replicas()), complete, loss, move);
    }

    public Row with(Loss next) {
        return new Row(entry, complete, next, move);
    }

    public Row withMove(@Nullable Move next) {
        return new Row(entry, complete, loss, next);
    }

    /**
     * The row after this replica has copied what it lacked from as many complete ones as hold every acknowledged write.
     * Once all replicas are complete, an accepted loss is over.
     */
    public Row rebuilt(NodeId node) {
        List<NodeId> more = replicas().stream()
                .filter(replica -> replica.equals(node) || isComplete(replica))
                .toList();
        return new Row(entry, more, loss, move).healed();
    }

    /**
     * The row after this replica has lost its data.
     *
     * @param weakestWrite the lowest write level that any bucket ever had
     */
    public Row without(NodeId node, int weakestWrite) {
        if (!isComplete(node)) {
            return this;
        }
        List<NodeId> left =
                complete.stream().filter(other -> !other.equals(node)).toList();
        Row next = new Row(entry, left, loss, move);
        if (move != null
                && move.stage() == Move.Stage.SWITCHING
                && move.target().equals(node)) {
            // The source still has every write, so reads go back to it.
            next = next.swapped(move.at(Move.Stage.COPYING));
        }
        int voters = next.voters().size();
        return voters < voters().size() && voters < toSeeAll(weakestWrite) ? next.with(Loss.POSSIBLE) : next;
    }

    private Row healed() {
        return voters().size() == factor() ? with(Loss.NONE) : this;
    }

    // ---- the stages of a move

    /** The row in which the target of this move takes writes, too. */
    public Row announcing(Move next) {
        List<NodeId> both = new ArrayList<>(replicas());
        both.add(next.target());
        return on(both, next);
    }

    /** The row at a later stage of its move. */
    public Row advancedTo(Move.Stage stage) {
        Move next = Objects.requireNonNull(move).at(stage);
        return stage == Move.Stage.SWITCHING ? swapped(next).healed() : on(readSet(), next);
    }

    /**
     * This row with its replicas in the wanted order; the first one is preferred as the write coordinator. The order
     * stays as it is while that node does not serve the shard's reads yet.
     */
    public Row orderedBy(List<NodeId> wanted) {
        List<NodeId> ordered = new ArrayList<>(replicas());
        if (readSet().contains(wanted.getFirst())) {
            ordered.subList(0, factor())
                    .sort(Comparator.comparingInt(node -> wanted.contains(node) ? wanted.indexOf(node) : factor()));
        }
        return on(ordered, move);
    }

    private Row swapped(Move next) {
        List<NodeId> both = new ArrayList<>(replicas());
        Collections.swap(both, both.indexOf(next.source()), both.indexOf(next.target()));
        return on(both, next);
    }

    private Row on(List<NodeId> nodes, @Nullable Move next) {
        return new Row(
                new ShardEntry(shard(), epoch(), nodes),
                nodes.stream().filter(this::isComplete).toList(),
                loss,
                next);
    }
}
