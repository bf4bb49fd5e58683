package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.shard.LaneState;
import dev.kvorum.core.shard.LocalObjects;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings every acknowledged write of a shard into this node's store, from N−W other voters, one after the other. It
 * passes over each slot once, so later writes cannot keep it from ending. A voter that fails is replaced by the next.
 */
final class CatchUp {
    private final LaneState here;
    private final LocalObjects objects;
    private final Rehashes rehashes;
    private final CutOrder order;
    private final List<NodeId> untried;
    private int missing;
    private @Nullable Exchange exchange;

    CatchUp(LaneState here, LocalObjects objects, Rehashes rehashes, CutOrder order) {
        this.here = here;
        this.objects = objects;
        this.rehashes = rehashes;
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
                Sifting sifting = new Sifting(here, peer, order, rehashes);
                exchange = sifting;
                sifting.goOn();
            }
        }
    }

    void onTick() {
        if (exchange != null && (exchange.isOverdue() || !counts(exchange))) {
            next();
        } else if (exchange instanceof Sifting sifting) {
            sifting.goOn();
        } else if (exchange instanceof Fetch fetch) {
            fetch.goOn();
        }
    }

    /** A merging node answers too, but may lack writes. A fetch may be long, and is not given up for a late probe. */
    private boolean counts(Exchange with) {
        return with instanceof Fetch
                ? here.view().isOpenVoting(with.peer)
                : here.view().isVoting(with.peer);
    }

    void onHashAnswer(CopyHashAnswer answer) {
        if (exchange instanceof Sifting sifting && sifting.awaits(answer.id())) {
            if (counts(sifting)) {
                sifting.onAnswer(answer);
            } else {
                next();
            }
        }
    }

    void onHashesRead(HashesRead read) {
        if (exchange instanceof Sifting sifting && sifting.awaits(read.id())) {
            sifting.onOwnHashes(read.hashes());
            if (sifting.isDone()) {
                Fetch fetch = new Fetch(here, sifting.peer, objects, new Fetch.Work(sifting.differing, slot -> {}));
                exchange = fetch;
                fetch.goOn();
                countIfDone(fetch);
            }
        }
    }

    void onScanned(Scanned page) {
        if (exchange instanceof Fetch fetch && fetch.awaits(page.scanId())) {
            fetch.onOwnPage(page);
        }
    }

    void onFetchAnswer(FetchAnswer answer) {
        if (exchange instanceof Fetch fetch && fetch.awaits(answer.id())) {
            if (counts(fetch) && here.serves() && (answer.objects().isEmpty() || !here.isDiskFull())) {
                fetch.onAnswer(answer);
                countIfDone(fetch);
            } else {
                next();
            }
        }
    }

    void onMerged(long id) {
        if (exchange instanceof Fetch fetch && fetch.awaits(id)) {
            fetch.onMerged();
            countIfDone(fetch);
        }
    }

    private void countIfDone(Fetch fetch) {
        if (fetch.isDone()) {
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
