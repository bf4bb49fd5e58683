package dev.kvorum.core.ring;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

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
 * @param sets the replica set; while the shard moves, the old and the new one, and the entry lists the nodes of both.
 *     Reads go to the first. A write needs W replicas of each, or it could be missing when reads change to the other
 */
public record Row(ShardEntry entry, List<NodeId> complete, Loss loss, List<List<NodeId>> sets) {
    /** The row of a shard that does not move. */
    public Row(ShardEntry entry, List<NodeId> complete, Loss loss) {
        this(entry, complete, loss, List.of(entry.replicas()));
    }

    public Row {
        complete = List.copyOf(complete);
        sets = List.copyOf(sets);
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
        return sets.size() == 1
                ? complete
                : complete.stream().filter(sets.getFirst()::contains).toList();
    }

    /** Whether these nodes include W replicas; while the shard moves, W of both the old and the new replica set. */
    public boolean isEnoughToWrite(List<NodeId> holders, int write) {
        if (sets.size() == 1) {
            return holders.size() >= write;
        }
        return sets.stream()
                .allMatch(set -> set.stream().filter(holders::contains).count() >= write);
    }

    /** Whether the chosen replicas are a majority of each replica set, so that no other home can have one. */
    public boolean isEnoughToTakeOver(Predicate<NodeId> chosen) {
        for (List<NodeId> set : sets) {
            int count = 0;
            for (NodeId replica : set) {
                count += chosen.test(replica) ? 1 : 0;
            }
            if (2 * count <= set.size()) {
                return false;
            }
        }
        return true;
    }

    /** Whether any two writes of this level have a replica in common. */
    public boolean isExclusive(int write) {
        return 2 * write > factor();
    }

    private int factor() {
        return sets.getFirst().size();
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
        return loss != Loss.ACCEPTED || holders.stream().anyMatch(complete::contains);
    }

    // ---- changes

    public Row at(long epoch) {
        return new Row(new ShardEntry(shard(), epoch, replicas()), complete, loss, sets);
    }

    public Row with(Loss next) {
        return new Row(entry, complete, next, sets);
    }

    /**
     * The row after this replica has copied what it lacked from as many complete ones as hold every acknowledged write.
     * Once all replicas are complete, an accepted loss is over.
     */
    public Row rebuilt(NodeId node) {
        List<NodeId> more = replicas().stream()
                .filter(replica -> replica.equals(node) || isComplete(replica))
                .toList();
        return new Row(entry, more, more.size() == replicas().size() ? Loss.NONE : loss, sets);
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
        Row next = new Row(entry, left, loss, sets);
        return next.voters().size() < toSeeAll(weakestWrite) ? next.with(Loss.POSSIBLE) : next;
    }
}
