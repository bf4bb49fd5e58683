package dev.kvorum.server.scan;

import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanMessage.Ask;
import dev.kvorum.core.node.link.ScanMessage.Listed;
import dev.kvorum.core.node.link.ScanMessage.Wanted;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.Scan;
import dev.kvorum.storage.rocks.StoredKey;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Answers a {@link ClusterScan} with a page of this replica's keys of one shard, without deleted and expired ones.
 * Called on the control event loop; worker threads read the pages, one at a time.
 */
public final class ReplicaKeys {
    private static final int WAITING_MOST = 64;
    private static final int READ_LEAST = 100;
    private static final int READ_MOST_BYTES = 2 << 20;

    /**
     * The most bytes of keys in one page. Pages travel on the same connection as Raft packets, which a large page would
     * delay.
     */
    private static final int PAGE_MOST_BYTES = 64 << 10;

    private final Context context;
    private final NodeView node;
    private final NodeStorage store;
    private int waiting;

    public ReplicaKeys(Context context, NodeView node, NodeStorage store) {
        this.context = context;
        this.node = node;
        this.store = store;
    }

    NodeId self() {
        return store.identity().nodeId();
    }

    public Future<ScanMessage> answer(Ask ask) {
        ScanMessage declined = new ScanMessage.Declined(ask.id());
        if (waiting >= WAITING_MOST || node.doubtsTime() || !votes(ask)) {
            return Future.succeededFuture(declined);
        }
        Ring ring = Objects.requireNonNull(node.founded()).ring();
        int end = ring.lastSlot(ring.shardOf(ask.wanted().after().slot())) + 1;
        waiting++;
        // Check again after the read that this node still holds the shard, or the page could lack keys. The check is
        // enough, because the placement epoch of a shard that moves away changes before its data are deleted.
        return context.executeBlocking(() -> read(ask, end), true)
                .map(page -> votes(ask) ? Objects.requireNonNull(page) : declined)
                .otherwise(declined)
                .onComplete(done -> waiting--);
    }

    private boolean votes(Ask ask) {
        CurrentRing founded = node.founded();
        if (founded == null
                || node.standing().state() != NodeStanding.State.READY
                || ask.wanted().after().isEnd()) {
            return false;
        }
        Row row = founded.rowOf(ask.wanted().after().slot());
        return row.epoch() == ask.epoch() && row.voters().contains(self());
    }

    private ScanMessage read(Ask ask, int end) throws IOException {
        Wanted wanted = ask.wanted();
        Scan.Page page = objects(wanted, end);
        List<Key> keys = new ArrayList<>();
        int bytes = 0;
        for (Scan.Entry entry : page.entries()) {
            if (entry.bucket() == wanted.bucket() && wanted.matches(entry.key()) && isLive(entry)) {
                keys.add(new Key(entry.bucket(), entry.key()));
                bytes += entry.key().length;
                if (keys.size() >= wanted.limit() || bytes >= PAGE_MOST_BYTES) {
                    return new Listed(ask.id(), ScanPosition.behind(keys.getLast()), keys);
                }
            }
        }
        return new Listed(
                ask.id(),
                page.cursor() == null
                        ? ScanPosition.before(end)
                        : behind(page.entries().getLast(), wanted.bucket()),
                keys);
    }

    private Scan.Page objects(Wanted wanted, int end) throws IOException {
        ScanPosition after = wanted.after();
        int most = wanted.prefix().length == 0 ? Math.max(READ_LEAST, wanted.limit()) : ScanMessage.MOST_KEYS;
        byte[] cursor = StoredKey.of(after.slot(), wanted.bucket(), after.key());
        if (store.scan(after.slot(), end, Optional.of(cursor), new PageLimits(most, READ_MOST_BYTES))
                instanceof Scan.Page page) {
            return page;
        }
        throw new IOException("the store cannot be read");
    }

    private boolean isLive(Scan.Entry entry) throws IOException {
        return !HomeEntries.object(entry).live(node.clusterMs()).isEmpty();
    }

    /**
     * The position from which a scan of {@code bucket} continues after reading the object {@code last}. Within a hash
     * slot the store is ordered by bucket. So after an object of an earlier bucket, the scan jumps to the wanted bucket
     * in the same slot; after one of a later bucket, to the next slot.
     */
    private static ScanPosition behind(Scan.Entry last, int bucket) {
        return last.bucket() == bucket
                ? new ScanPosition(last.slot(), last.key())
                : ScanPosition.before(last.slot() + (last.bucket() < bucket ? 0 : 1));
    }
}
