package dev.kvorum.core.ring.change;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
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
 * The replicas of one shard, with what the cluster knows about their data. Decides which replicas are enough to read,
 * to write, or to make a node the shard's home.
 *
 * <p>N is the replication factor, and W the write quorum of the bucket in question.
 *
 * @param entry the shard's number, replicas and epoch
 * @param complete the replicas that have all the shard's data, in order of preference as the home. Only they coordinate
 *     and vote; the others merely store new writes. Whenever this list changes, {@code entry} gets a new epoch
 * @param loss whether acknowledged writes may be lost
 * @param move null unless a replica is moving to another node. While both nodes take writes, {@code entry} lists N+1
 *     replicas, and reads go to the first N. A write then needs W replicas of both the old and the new set, or it could
 *     be missing when reads switch from one to the other
 */
public record Row(
        ShardEntry entry,
        List<NodeId> complete,
        Loss loss,
        @Nullable Move move) {
    /** Describes a shard none of whose replicas is moving to another node. */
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

    /** Describes a healthy shard: every replica is complete, and none is moving. */
    public static Row whole(ShardEntry entry) {
        return new Row(entry, entry.replicas(), Loss.NONE);
    }

    public int shard() {
        return entry.shard();
    }

    public long epoch() {
        return entry.epoch();
    }

    /** All replicas, in order of preference as the home. */
    public List<NodeId> replicas() {
        return entry.replicas();
    }

    public boolean isComplete(NodeId node) {
        return complete.contains(node);
    }

    /** Whether every replica is complete. */
    public boolean isWhole() {
        return complete.size() == replicas().size();
    }

    /** The incomplete replicas, which have lost their volume or are the target of a move. */
    public SortedSet<NodeId> incomplete() {
        TreeSet<NodeId> incomplete = new TreeSet<>(replicas());
        complete.forEach(incomplete::remove);
        return incomplete;
    }

    // ---- which replicas are enough

    /**
     * The replicas that vote: the complete ones. Of a moving replica, only the source can vote until the copy is done
     * and reads switch; then only the target can.
     */
    public List<NodeId> voters() {
        if (!hasTwoSets() || !isComplete(replicas().getLast())) {
            return complete;
        }
        return complete.stream().filter(readSet()::contains).toList();
    }

    /** Whether writes must reach an old and a new replica set, because a replica is moving. */
    public boolean hasTwoSets() {
        return move != null && move.leaver() == null;
    }

    /** The replicas that reads go to. While a replica is moving, they include its source or its target, never both. */
    public List<NodeId> readSet() {
        return hasTwoSets() ? replicas().subList(0, factor()) : replicas();
    }

    /** Whether a replica of the shard is moving to this node, and the node is still copying the data. */
    public boolean isArrivingAt(NodeId node) {
        return move != null
                && move.stage() == Move.Stage.COPYING
                && move.target().equals(node);
    }

    /**
     * The replica that {@code node} is replacing in a move, and from which it can copy the shard. Copying that one
     * replica is enough, because every write then stays on as many replicas as before. Null if the shard is not being
     * copied to {@code node}, or if that replica has lost its data.
     */
    public @Nullable NodeId predecessorOf(NodeId node) {
        return move != null && isArrivingAt(node) && isComplete(move.source()) ? move.source() : null;
    }

    /**
     * Whether a finished or cancelled move has taken this node out of the replica set, and it has yet to delete its
     * copy.
     */
    public boolean isLeftBy(NodeId node) {
        return move != null && node.equals(move.leaver());
    }

    /**
     * How many of these replicas count towards a quorum. While a replica is moving, they are counted in the old and in
     * the new replica set, and the lower count is returned.
     */
    public int count(List<NodeId> holders) {
        return hasTwoSets() ? count(holders::contains) : holders.size();
    }

    /**
     * How much to subtract from the size of {@code nodes} to get the number that counts towards a quorum. While a
     * replica is moving, its source and its target count as one if both are among the nodes, and as none if only one
     * is. That is one less in both cases, so the result is 1 if either is among the nodes, else 0.
     */
    public int surplus(List<NodeId> nodes) {
        return move != null && hasTwoSets() && nodes.stream().anyMatch(move::involves) ? 1 : 0;
    }

    /**
     * How many of the shard's replicas satisfy the predicate, for comparison with a quorum. A replica that is moving
     * counts once, and only if both its source and its target satisfy it.
     */
    public int count(Predicate<NodeId> chosen) {
        int count = 0;
        for (NodeId replica : readSet()) {
            count += counts(replica, chosen) ? 1 : 0;
        }
        return count;
    }

    /**
     * Whether this replica satisfies the predicate, and so counts towards a quorum. If it is moving, both its source
     * and its target must satisfy it, so that the quorum holds before and after the move.
     */
    private boolean counts(NodeId replica, Predicate<NodeId> chosen) {
        if (move != null && hasTwoSets() && move.involves(replica)) {
            return chosen.test(move.source()) && chosen.test(move.target());
        }
        return chosen.test(replica);
    }

    /**
     * Whether these nodes form a write quorum of {@code write} replicas. While a replica is moving, they must do so in
     * both the old and the new replica set.
     */
    public boolean isEnoughToWrite(List<NodeId> holders, int write) {
        return count(holders) >= write;
    }

    /**
     * Whether enough replicas back a node as the shard's new home. They must be a majority, so that no other node can
     * win one too. While a replica is moving, they must be a majority of both the old and the new replica set.
     *
     * @param chosen tells whether a replica backs the node
     */
    public boolean isEnoughToTakeOver(Predicate<NodeId> chosen) {
        return 2 * count(chosen) > factor();
    }

    /**
     * Whether enough replicas still back the shard's present home for it to go on. They must be a majority, so that no
     * other node can become the home. Of a moving replica's source and target, only the one that serves reads is
     * counted. If both had to back it, the home could be stopped at the start of the move with writes still in
     * progress.
     *
     * @param chosen tells whether a replica backs the home
     */
    public boolean isEnoughToStayHome(Predicate<NodeId> chosen) {
        int backers = 0;
        for (NodeId replica : readSet()) {
            backers += chosen.test(replica) ? 1 : 0;
        }
        return 2 * backers > factor();
    }

    /** Whether any two write quorums of this size have a replica in common. */
    public boolean isExclusive(int write) {
        return 2 * write > factor();
    }

    /** The smallest quorum that {@link #isExclusive}. */
    public int majority() {
        return factor() / 2 + 1;
    }

    private int factor() {
        return replicas().size() - (hasTwoSets() ? 1 : 0);
    }

    /**
     * How many complete replicas must be read to see every write that {@code write} of the N replicas acknowledged: N −
     * write + 1. A node that has just become the shard's home reads so many, itself included, before it overwrites a
     * key.
     */
    public int toSeeAll(int write) {
        return factor() - Math.min(factor(), write) + 1;
    }

    /**
     * An upper limit on how many other replicas a replica reads from, when it copies the shard or becomes its home.
     * Normally the limit is all other replicas. After a person has accepted a loss of data, only the complete ones are
     * counted.
     */
    public int mostOthersToRead() {
        return (loss == Loss.ACCEPTED ? voters().size() : factor()) - 1;
    }

    /**
     * Whether later reads and homes are sure to find a write that is stored on {@code holders}, a write quorum.
     * Normally so many replicas are complete that every quorum includes one. If too many have lost their volumes, a
     * person can accept the loss and let the shard serve from the remaining ones. Only those are read then, so
     * {@code holders} must include one.
     */
    public boolean isFoundOn(List<NodeId> holders) {
        return loss != Loss.ACCEPTED || hasVoterAmong(holders);
    }

    /**
     * Whether one of these nodes is complete and serves the shard's reads. A replica that is moving counts only if both
     * its source and its target are among them.
     */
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
     * The shard's state after {@code node} has copied all the data that it lacked from other replicas. Once every
     * replica that serves reads is complete again, the mark of an earlier data loss is cleared.
     */
    public Row rebuilt(NodeId node) {
        List<NodeId> more = replicas().stream()
                .filter(replica -> replica.equals(node) || isComplete(replica))
                .toList();
        return new Row(entry, more, loss, move).healed();
    }

    /**
     * The shard's state after {@code node} has lost its data. If too few complete replicas remain to hold every
     * acknowledged write, the shard is marked {@link Loss#POSSIBLE}.
     *
     * @param weakestWrite the smallest write quorum that any bucket ever had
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
            // The move's target has lost its copy. The source still has every write, so reads go back to it.
            next = next.swapped(move.at(Move.Stage.COPYING));
        }
        int voters = next.voters().size();
        return voters < voters().size() && voters < toSeeAll(weakestWrite) ? next.with(Loss.POSSIBLE) : next;
    }

    private Row healed() {
        return voters().size() == factor() ? with(Loss.NONE) : this;
    }

    // ---- the stages of a move

    /**
     * The shard's state at the start of a move: the target is added to the replicas, so that it gets new writes too.
     */
    public Row announcing(Move next) {
        List<NodeId> both = new ArrayList<>(replicas());
        both.add(next.target());
        return on(both, next);
    }

    /**
     * The shard's state when its replica move enters {@code stage}: reads switch to the target, or the node that is no
     * longer needed is dropped from the replicas.
     */
    public Row advancedTo(Move.Stage stage) {
        Move next = Objects.requireNonNull(move).at(stage);
        return stage == Move.Stage.SWITCHING ? swapped(next).healed() : on(readSet(), next);
    }

    /**
     * A copy with the shard's replicas in the order of {@code wanted}, whose first node is preferred as the home. The
     * present order is kept while reads do not go to that node, because the shard has not moved to it yet.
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
