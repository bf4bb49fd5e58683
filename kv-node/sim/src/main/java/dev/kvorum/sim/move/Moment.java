package dev.kvorum.sim.move;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One state in the exhaustive search of a shard move: the authority, four nodes, and one write with R = W = 2. The
 * production classes {@code Rules} and {@link Row} decide when the move advances and which nodes form a quorum. The
 * nodes are a simple model: each knows some row of the shard, holds the write or not, and talks only to nodes at the
 * same epoch. Sets of nodes are bit masks.
 */
final class Moment {

    private static final int NODES = Decisions.NODES.size();
    private static final int QUORUM = 2;
    private static final int ODD = 0x9E3779B1;

    private enum Write {
        NOT_BEGUN,
        OPEN,
        ACKNOWLEDGED
    }

    private Decisions decisions;
    private final int[] adopted;
    /**
     * For each node, a bit mask of the replicas from which it has copied the shard. It is cleared when the node learns
     * of a change to the shard's replicas.
     */
    private final int[] copied;

    private int holders;
    private Write write = Write.NOT_BEGUN;
    private int home;
    private int acks;
    private long begunUnder;
    private int lossesLeft;
    private int cancelsLeft;

    Moment(int featureLevel, int losses, int cancels) {
        decisions = Decisions.first(featureLevel);
        adopted = new int[NODES];
        copied = new int[NODES];
        lossesLeft = losses;
        cancelsLeft = cancels;
    }

    private Moment(Moment former) {
        decisions = former.decisions;
        adopted = former.adopted.clone();
        copied = former.copied.clone();
        holders = former.holders;
        write = former.write;
        home = former.home;
        acks = former.acks;
        begunUnder = former.begunUnder;
        lossesLeft = former.lossesLeft;
        cancelsLeft = former.cancelsLeft;
    }

    private Moment with(Consumer<Moment> change) {
        Moment next = new Moment(this);
        change.accept(next);
        while (next.haveAllLeftOldestView()) {
            next.decisions = next.decisions.trimmed();
            Arrays.setAll(next.adopted, node -> next.adopted[node] - 1);
        }
        return next;
    }

    private boolean haveAllLeftOldestView() {
        for (int view : adopted) {
            if (view == 0) {
                return false;
            }
        }
        return true;
    }

    private Decisions.View view(int node) {
        return decisions.views.get(adopted[node]);
    }

    private Row row(int node) {
        return view(node).row();
    }

    private boolean votes(int node) {
        return (view(node).voters() & (1 << node)) != 0;
    }

    private boolean agree(int one, int other) {
        return row(one).epoch() == row(other).epoch();
    }

    private static List<NodeId> ids(int nodes) {
        return IntStream.range(0, NODES)
                .filter(node -> (nodes & (1 << node)) != 0)
                .mapToObj(Decisions::id)
                .toList();
    }

    /** All states that can follow this one by one normal step of a node, without a fault or a cancellation. */
    List<Moment> steps() {
        return stepsFrom(0);
    }

    /** Whether the move has not ended, and only node 0, which keeps its replica, could take a step. */
    boolean needsBystander(int losses) {
        boolean mayWait = decisions.awaitsAllReplicas() || lossesLeft < losses;
        return !mayWait && !decisions.isDone() && stepsFrom(1).isEmpty();
    }

    private List<Moment> stepsFrom(int firstNode) {
        List<Moment> next = new ArrayList<>();
        for (int node = firstNode; node < NODES; node++) {
            followAuthority(node, next);
            takeWrite(node, next);
            copy(node, next);
        }
        next.removeIf(this::equals);
        return next;
    }

    /**
     * All states that can follow this one when the move is cancelled or a node loses its volume. The coordinator of an
     * unfinished write keeps its volume: that write would never be acknowledged, so there would be nothing to check.
     */
    List<Moment> surprises() {
        List<Moment> next = new ArrayList<>();
        if (cancelsLeft > 0) {
            next.add(with(then -> {
                then.cancelsLeft--;
                then.decisions = decisions.movingTo(Decisions.FACTOR - 1);
            }));
        }
        IntStream.range(0, NODES)
                .filter(node -> lossesLeft > 0 && (write != Write.OPEN || node != home))
                .forEach(node -> next.add(with(then -> then.loseVolume(node))));
        return next;
    }

    private void loseVolume(int node) {
        lossesLeft--;
        decisions = decisions.onNewVolume(node);
        adopted[node] = decisions.views.size() - 1;
        copied[node] = 0;
        holders &= ~(1 << node);
    }

    private void followAuthority(int node, List<Moment> next) {
        long epoch = row(node).epoch();
        if (adopted[node] < decisions.views.size() - 1) {
            next.add(with(then -> then.adoptNext(node)));
        }
        if (write == Write.OPEN && home == node && begunUnder < epoch) {
            return;
        }
        if (decisions.shard().awaited().contains(Decisions.id(node))) {
            next.add(with(then -> then.decisions = decisions.onBarrierPassed(node, epoch)));
        }
        if (row(node).isLeftBy(Decisions.id(node))) {
            next.add(with(then -> then.holders &= ~(1 << node)));
            if ((holders & (1 << node)) == 0) {
                next.add(with(then -> then.decisions = decisions.onCopiedOrDeleted(node, epoch)));
            }
        }
    }

    private void adoptNext(int node) {
        Row former = row(node);
        adopted[node]++;
        if (!row(node).equals(former)) {
            copied[node] = 0;
            acks = node == home ? acks & (1 << node) : acks;
        }
    }

    private void takeWrite(int node, List<Moment> next) {
        if (write == Write.NOT_BEGUN && votes(node)) {
            next.add(with(then -> then.become(Write.OPEN, node, row(node).epoch())));
        }
        if (write == Write.OPEN && agree(node, home) && row(node).entry().isReplica(Decisions.id(node))) {
            next.add(with(then -> {
                then.holders |= 1 << node;
                then.acks |= 1 << node;
            }));
        }
        if (write == Write.OPEN && node == home && row(node).isEnoughToWrite(ids(acks), QUORUM)) {
            next.add(with(then -> then.become(Write.ACKNOWLEDGED, 0, 0)));
        }
    }

    private void become(Write next, int coordinator, long epoch) {
        write = next;
        home = coordinator;
        begunUnder = epoch;
        acks = 0;
    }

    private void copy(int node, List<Moment> next) {
        Row row = row(node);
        if (!view(node).isSettled() || (view(node).incomplete() & (1 << node)) == 0) {
            return;
        }
        NodeId only = row.predecessorOf(Decisions.id(node));
        if (Integer.bitCount(copied[node]) >= (only == null ? row.toSeeAll(QUORUM) : 1)) {
            next.add(with(then -> then.decisions = decisions.onCopiedOrDeleted(node, row.epoch())));
            return;
        }
        IntStream.range(0, NODES)
                .filter(source ->
                        agree(node, source) && votes(source) && (only == null || only.equals(Decisions.id(source))))
                .forEach(source -> next.add(with(then -> {
                    then.copied[node] |= 1 << source;
                    then.holders |= ((holders >> source) & 1) << node;
                })));
    }

    /**
     * Whether every quorum read that could succeed in this state would return the write. The model checker tests a
     * shard's move with a single client write; until that is acknowledged, this is true.
     */
    boolean isSafe() {
        for (int one = 0; write == Write.ACKNOWLEDGED && one < NODES; one++) {
            for (int other = 0; other < one; other++) {
                if ((holders & ((1 << one) | (1 << other))) == 0 && agree(one, other) && votes(one) && votes(other)) {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * Whether the shard's move has ended correctly in this state of the model checker. All replicas must be complete. A
     * write quorum of them must hold the model's single client write, and no other node may keep it.
     */
    boolean isGoodEnd() {
        Row row = decisions.shard().row();
        return decisions.isDone()
                && row.complete().size() == Decisions.FACTOR
                && Integer.bitCount(holders) >= QUORUM
                && row.replicas().containsAll(ids(holders));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Moment that
                && decisions == that.decisions
                && Arrays.equals(adopted, that.adopted)
                && Arrays.equals(copied, that.copied)
                && holders == that.holders
                && write == that.write
                && home == that.home
                && acks == that.acks
                && begunUnder == that.begunUnder
                && lossesLeft == that.lossesLeft
                && cancelsLeft == that.cancelsLeft;
    }

    @Override
    public int hashCode() {
        int small = Objects.hash(holders, acks, write, home, lossesLeft, cancelsLeft);
        int hash = (decisions.hashCode() + small) * ODD + (int) begunUnder;
        return (hash * ODD + Arrays.hashCode(adopted)) * ODD + Arrays.hashCode(copied);
    }

    @Override
    public String toString() {
        return "write " + write + " on " + ids(holders) + ", nodes at " + Arrays.toString(adopted) + " of "
                + decisions.views;
    }
}
