package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.HashAnswer;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings every acknowledged write of a shard into this node's store, from N−W other voters, one after the other. It
 * passes over each slot once, so later writes cannot keep it from ending. A voter that fails is replaced by the next.
 */
final class CatchUp {
    /** Writes in flight make slots differ, but seldom the same ones a tick later. So few are left to be fetched. */
    private static final int MAX_COMPARISONS = 4;

    private final LaneState here;
    private final LocalObjects objects;
    private final CutOrder order;
    private final List<NodeId> untried;
    private int missing;
    private int comparisons;
    private @Nullable Exchange exchange;

    CatchUp(LaneState here, LocalObjects objects, CutOrder order) {
        this.here = here;
        this.objects = objects;
        this.order = order;
        Row row = here.table().row(order.shard());
        untried = new ArrayList<>(row.voters());
        untried.remove(here.self);
        missing = Math.min(row.toSeeAll(order.weakestWrite()) - 1, row.mostOthersToRead());
    }

    boolean isOver() {
        return exchange == null;
    }

    boolean hasEnough() {
        return missing == 0;
    }

    /** Begins with the next voter, if one is needed and left. */
    void next() {
        exchange = null;
        while (missing > 0 && exchange == null && !untried.isEmpty()) {
            NodeId peer = untried.removeFirst();
            if (here.view().isVoting(peer)) {
                comparisons = 0;
                compare(peer, List.of(order.slots()));
            }
        }
    }

    private void compare(NodeId peer, List<SlotRange> ranges) {
        comparisons++;
        Descent descent = new Descent(here, peer);
        exchange = descent;
        descent.compare(ranges);
    }

    void onTick() {
        if (exchange != null && (exchange.isOverdue() || !counts(exchange))) {
            next();
        } else if (exchange instanceof Descent descent && descent.isDone()) {
            compare(
                    descent.peer,
                    descent.found.keySet().stream().map(SlotRange::ofSlot).toList());
        } else if (exchange instanceof Fetch fetch) {
            fetch.goOn();
        }
    }

    /** A merging node answers too, but may lack writes. A fetch may be long, and is not given up for a late probe. */
    private boolean counts(Exchange with) {
        return with instanceof Descent
                ? here.view().isVoting(with.peer)
                : here.view().isOpenVoting(with.peer);
    }

    void onHashAnswer(HashAnswer answer) {
        if (exchange instanceof Descent descent && descent.awaits(answer.id())) {
            if (counts(descent)) {
                descent.onAnswer(answer);
            } else {
                next();
            }
        }
    }

    void onHashesRead(HashesRead read) {
        if (exchange instanceof Descent descent && descent.awaits(read.id())) {
            descent.onOwnHashes(read.hashes());
            if (descent.isDone() && (descent.found.isEmpty() || comparisons == MAX_COMPARISONS)) {
                onCompared(descent);
            }
        }
    }

    private void onCompared(Descent descent) {
        BitSet slots = new BitSet();
        descent.found.keySet().forEach(slots::set);
        Fetch fetch = new Fetch(here, descent.peer, objects, new Fetch.Work(slots, slot -> {}));
        exchange = fetch;
        fetch.goOn();
        vouchIfDone(fetch);
    }

    void onScanned(Scanned page) {
        if (exchange instanceof Fetch fetch && fetch.awaits(page.scanId())) {
            fetch.onOwnPage(page);
        }
    }

    void onFetchAnswer(FetchAnswer answer) {
        if (exchange instanceof Fetch fetch && fetch.awaits(answer.id())) {
            if (counts(fetch) && here.serves()) {
                fetch.onAnswer(answer);
                vouchIfDone(fetch);
            } else {
                next();
            }
        }
    }

    void onMerged(long id) {
        if (exchange instanceof Fetch fetch && fetch.awaits(id)) {
            fetch.onMerged();
            vouchIfDone(fetch);
        }
    }

    private void vouchIfDone(Fetch fetch) {
        if (fetch.isDone()) {
            Vouching vouching = new Vouching(here, fetch.peer);
            exchange = vouching;
            vouching.ask(order.shard());
        }
    }

    void onVouched(long id) {
        if (exchange instanceof Vouching vouching && vouching.awaits(id)) {
            missing--;
            next();
        }
    }

    void onFailed(long id) {
        if (exchange != null && exchange.awaits(id)) {
            next();
        }
    }

    void forgetAnswers(int shard) {
        if (exchange instanceof Fetch fetch) {
            fetch.askAgain(shard);
        }
    }
}
