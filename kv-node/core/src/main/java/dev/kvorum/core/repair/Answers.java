package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashRequest;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.FetchRequest;
import dev.kvorum.core.lane.ReplicationMessage.HashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.HashRequest;
import dev.kvorum.core.lane.ReplicationMessage.Refused.Reason;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Answers other replicas that compare their data with this node's. Keeps no state between their requests. */
final class Answers {

    private record Asked<M>(NodeId from, M request) {}

    private final LaneState here;
    private final Replica replica;
    private final Rehashes rehashes;
    private final LongMap<Asked<CopyHashRequest>> copyHashes = new LongMap<>();
    private final LongMap<Asked<HashRequest>> hashes = new LongMap<>();
    private final LongMap<Asked<FetchRequest>> scans = new LongMap<>();

    Answers(LaneState here, Replica replica, Rehashes rehashes) {
        this.here = here;
        this.replica = replica;
        this.rehashes = rehashes;
    }

    /**
     * Answers another replica's request for hashes. Unlike reads and writes, it is answered even if the sender's ring
     * is outdated: hashes change no data, and only tell the sender which keys to fetch.
     */
    void onHashRequest(NodeId from, HashRequest request) {
        long id = here.nextId();
        hashes.put(id, new Asked<>(from, request));
        here.emit(new ReplicationEffect.ReadHashes(id, request.ranges()));
    }

    void onCopyHashRequest(NodeId from, CopyHashRequest request) {
        SlotRange slots = request.slots();
        int shard = here.ring().shardOf(slots.first());
        if (replica.admits(from, request, shard, request.epoch(), Exchange.PATIENCE_MS)
                && replica.shows(from, request.id(), shard)) {
            long id = here.nextId();
            copyHashes.put(id, new Asked<>(from, request));
            here.emit(new ReplicationEffect.ReadHashes(id, slots.split(slots.size())));
        }
    }

    void onHashesRead(HashesRead read) {
        Asked<HashRequest> asked = hashes.remove(read.id());
        if (asked != null) {
            here.send(asked.from, new HashAnswer(asked.request.id(), read.hashes()));
        }
        Asked<CopyHashRequest> forCopy = copyHashes.remove(read.id());
        if (forCopy != null) {
            answer(forCopy, read.hashes());
        }
    }

    private void answer(Asked<CopyHashRequest> asked, List<Long> leaves) {
        int first = asked.request.slots().first();
        int shard = here.ring().shardOf(first);
        if (replica.shows(asked.from, asked.request.id(), shard)) {
            List<Long> trusted = IntStream.range(0, leaves.size())
                    .mapToObj(i -> rehashes.has(first + i) ? CopyHashAnswer.UNKNOWN : leaves.get(i))
                    .toList();
            here.send(asked.from, new CopyHashAnswer(asked.request.id(), trusted, here.horizons.ms(shard)));
        }
    }

    void onFetchRequest(NodeId from, FetchRequest request) {
        int shard = shardOf(request);
        if (replica.admits(from, request, shard, request.epoch(), Exchange.PATIENCE_MS)
                && replica.shows(from, request.id(), shard)) {
            long id = here.nextId();
            scans.put(id, new Asked<>(from, request));
            here.emit(new ReplicationEffect.Scan(id, request.slots(), request.after()));
        }
    }

    void onScanned(Scanned page) {
        Asked<FetchRequest> asked = scans.remove(page.scanId());
        if (asked != null && replica.shows(asked.from, asked.request.id(), shardOf(asked.request))) {
            here.send(asked.from, answer(asked.request, page));
        }
    }

    /**
     * Picks from a page of local objects those that the asking replica lacks. The key range in the request and the
     * local page may end at different keys, so the comparison stops at the earlier end.
     */
    private FetchAnswer answer(FetchRequest request, Scanned page) {
        Key cursor = page.cursor();
        Key through = cursor != null && isUpTo(cursor, request.through()) ? cursor : request.through();
        Set<Long> held = new HashSet<>(request.held());
        List<StoredObject> differing = page.objects().stream()
                .filter(stored -> isUpTo(stored.key(), through) && !held.contains(stored.hash()))
                .filter(stored -> !here.table().isDeleted(stored.key()))
                .toList();
        return new FetchAnswer(request.id(), differing, through, here.horizons.ms(shardOf(request)));
    }

    private static boolean isUpTo(Key key, @Nullable Key last) {
        return last == null || Key.STORE_ORDER.compare(key, last) <= 0;
    }

    void onScanFailed(long scanId) {
        Asked<FetchRequest> asked = scans.remove(scanId);
        if (asked != null) {
            replica.refuse(asked.from, asked.request.id(), Reason.STORE_FAILED);
        }
    }

    private int shardOf(FetchRequest request) {
        return here.ring().shardOf(request.slots().first());
    }
}
