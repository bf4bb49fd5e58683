package dev.kvorum.core.repair;

import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.FetchRequest;
import dev.kvorum.core.lane.ReplicationMessage.PageAnswer;
import dev.kvorum.core.lane.ReplicationMessage.PageRequest;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.shard.AfterStore;
import dev.kvorum.core.shard.LaneState;
import dev.kvorum.core.shard.LocalObjects;
import dev.kvorum.core.shard.LocalObjects.Merge;
import dev.kvorum.core.shard.LongMap;
import dev.kvorum.core.shard.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies whole shards from other replicas, page by page, and merges them into this node's data. Each shard is copied
 * from enough replicas that together they hold every acknowledged write. A replica can be copied from even if it is
 * itself merging: only the data on its disk count.
 *
 * <p>With each request this node sends the hashes of its own objects, and gets only the other objects. So the second
 * replica sends next to nothing. After a crash the copy starts over, but objects that have already arrived are not sent
 * again.
 */
final class Copies {

    private static final int MOST_STREAMS = 4;
    private static final int RETRY_MS = 500;

    /** The copying of one shard from one other replica. */
    private static final class Stream {
        final long id;
        final int shard;
        final NodeId source;

        @Nullable
        Key after;

        /** The unanswered request for the shard's next batch of objects, kept so that it can be resent. */
        @Nullable
        ReplicationMessage question;

        int unmerged;
        int page;
        int pageAtLastRetry = -1;
        int silentRetries;
        /**
         * While the shard moves to this node: the earliest time at which the move's rate limit allows asking for the
         * next batch of its objects.
         */
        long notBeforeMs = Long.MIN_VALUE;

        long askedMs;
        long pageBytes;

        /** Whether this copy is between two pages, and waits until the rate limits allow the next one. */
        boolean rests;
        /** Whether the last page has been merged. */
        boolean isRead;

        Stream(long id, int shard, NodeId source) {
            this.id = id;
            this.shard = shard;
            this.source = source;
        }
    }

    private final LaneState here;
    private final LocalObjects objects;

    private final IntConsumer copied;
    private final LongMap<Stream> streams = new LongMap<>();

    /**
     * Shards that must still be copied from further replicas, each with the replicas from which it has been merged
     * already.
     */
    private final TreeMap<Integer, List<NodeId>> missing = new TreeMap<>();

    private int shardsDone;
    private long keys;
    private long bytes;
    private long elapsedMs;
    private long lastTickMs;

    /**
     * @param copied is called with a shard's number once that shard has been copied from enough replicas
     */
    Copies(LaneState here, LocalObjects objects, IntConsumer copied) {

        this.here = here;
        this.objects = objects;
        this.copied = copied;
    }

    RepairProgress.Copying progress() {
        return new RepairProgress.Copying(shardsDone, missing.size(), keys, bytes, elapsedMs);
    }

    boolean hasAny(Predicate<Integer> shard) {
        return missing.keySet().stream().anyMatch(shard);
    }

    boolean has(int shard) {
        return missing.containsKey(shard);
    }

    /** Queues this shard to be copied from its beginning; {@link #openStreams} starts the copy. */
    void add(int shard) {
        if (missing.isEmpty()) {
            lastTickMs = here.nowMs();
        }
        missing.put(shard, new ArrayList<>(2));
    }

    /** Stops copying this shard. Returns false if it was not being copied. */
    boolean remove(int shard) {
        streams.inOrder().stream().filter(stream -> stream.shard == shard).forEach(stream -> streams.remove(stream.id));
        return missing.remove(shard) != null;
    }

    void clear() {
        missing.clear();
        streams.inOrder().forEach(stream -> streams.remove(stream.id));
    }

    void openStreams() {
        for (var shard : List.copyOf(missing.keySet())) {
            if (streams.size() >= MOST_STREAMS) {
                return;
            }
            if (!isStreaming(shard)) {
                open(shard);
            }
        }
    }

    private boolean isStreaming(int shard) {
        return streams.inOrder().stream().anyMatch(stream -> stream.shard == shard);
    }

    private void open(int shard) {
        List<NodeId> merged = missing.getOrDefault(shard, List.of());
        for (NodeId replica : here.table().row(shard).voters()) {
            if (here.view().isLive(replica) && !merged.contains(replica) && isSource(shard, replica)) {
                Stream stream = new Stream(here.nextId(), shard, replica);
                streams.put(stream.id, stream);
                rest(stream);
                here.timers.at(here.nowMs() + RETRY_MS, stream.id, Timers.Cause.RETRY);
                return;
            }
        }
    }

    private @Nullable NodeId predecessor(int shard) {
        return here.table().row(shard).predecessorOf(here.self);
    }

    /**
     * Whether the shard may be copied from this replica. A shard that is moving to this node is copied only from the
     * replica that this node replaces. That replica must not be merging, because it may then lack unsynced writes.
     */
    private boolean isSource(int shard, NodeId replica) {
        NodeId only = predecessor(shard);
        return only == null || (only.equals(replica) && here.view().isOpenVoting(replica));
    }

    void onTick() {
        if (!missing.isEmpty()) {
            elapsedMs += here.nowMs() - lastTickMs;
            lastTickMs = here.nowMs();
            streams.inOrder().forEach(this::wake);
        }
    }

    private void rest(Stream stream) {
        stream.rests = true;
        wake(stream);
    }

    private void wake(Stream stream) {
        if (!stream.rests || here.nowMs() < stream.notBeforeMs) {
            return;
        }
        if (stream.isRead) {
            finish(stream);
        } else if (mayAsk()) {
            stream.rests = false;
            stream.askedMs = here.nowMs();
            stream.pageAtLastRetry = -1;
            askNextPage(stream);
        }
    }

    /**
     * Whether the next page of a shard copy may be requested. While clients are active, only one page is in flight.
     * Merging after a kernel restart is not throttled: after a power failure of all nodes, no read succeeds until it is
     * over.
     */
    private boolean mayAsk() {
        if (here.standing() == Standing.MERGING) {
            return true;
        }
        return here.throttle.isOpen(here.nowMs())
                && (!here.throttle.hasClients(here.nowMs())
                        || streams.inOrder().stream().allMatch(stream -> stream.rests));
    }

    private void askNextPage(Stream stream) {
        if (here.table().has(Feature.ANTI_ENTROPY)) {

            here.emit(new ReplicationEffect.Scan(stream.id, SlotRange.of(here.ring(), stream.shard), stream.after));
        } else {
            ask(stream, new PageRequest(stream.id, here.entry(stream.shard).epoch(), stream.shard, stream.after));
        }
    }

    void onOwnPage(Scanned page) {
        Stream stream = streams.get(page.scanId());
        if (stream != null) {

            stream.pageBytes = StoredObject.sizeBytes(page.objects());
            List<Long> held = page.objects().stream().map(StoredObject::hash).toList();
            SlotRange slots = SlotRange.of(here.ring(), stream.shard);
            ask(
                    stream,
                    new FetchRequest(
                            stream.id, here.entry(stream.shard).epoch(), slots, stream.after, page.cursor(), held));
        }
    }

    private void ask(Stream stream, ReplicationMessage question) {
        stream.question = question;
        here.send(stream.source, question);
    }

    /** Handles objects copied from a replica in the older protocol, used while some node runs an older build. */
    void onPage(NodeId from, PageAnswer page) {
        Key through = new Scanned(page.id(), page.objects(), page.end()).cursor();
        onAnswer(from, new FetchAnswer(page.id(), page.objects(), through, 0));
    }

    void onAnswer(NodeId from, FetchAnswer page) {
        Stream stream = streams.get(page.id());
        if (stream == null
                || !from.equals(stream.source)
                || !isSource(stream.shard, from)
                || stream.question == null
                || isRepeated(page, stream.after)) {
            return;
        }
        count(stream, page);
        stream.question = null;
        stream.after = page.through();
        stream.unmerged = page.objects().size();
        boolean needsHorizon = !here.isComplete(stream.shard) || page.horizonMs() > here.horizons.ms(stream.shard);
        if (page.through() == null && needsHorizon && here.table().has(Feature.ANTI_ENTROPY)) {
            keepHorizon(stream, page.horizonMs());
        }
        if (stream.unmerged == 0) {
            onPageMerged(stream);
        } else {
            merge(stream, page);
        }
    }

    /**
     * At the end of a shard copy, stores the source replica's horizon. It is written even if it is 0, because that
     * write also syncs the disk. The source skipped objects that this node already had, and those might otherwise not
     * be durable yet.
     */
    private void keepHorizon(Stream stream, long horizonMs) {
        stream.unmerged++;
        Note note = here.horizons.raise(stream.shard, horizonMs);
        here.emit(new ReplicationEffect.WriteNotes(stream.id, List.of(note)));
    }

    private void merge(Stream stream, FetchAnswer page) {
        for (StoredObject stored : page.objects()) {
            objects.modify(new Merge(
                    stored.key(),
                    stored.object(),
                    Durability.FSYNC,
                    Long.MAX_VALUE,
                    new AfterStore.CountPage(stream.id)));
        }
    }

    private void count(Stream stream, FetchAnswer page) {
        stream.page++;
        stream.silentRetries = 0;
        long received = StoredObject.sizeBytes(page.objects());
        stream.pageBytes = Math.max(stream.pageBytes, received);
        keys += page.objects().size();
        bytes += received;
    }

    /** Whether this page is a duplicate, which arrives when a request was retried and both tries are answered. */
    private static boolean isRepeated(FetchAnswer page, @Nullable Key after) {
        return after != null && page.through() != null && Key.STORE_ORDER.compare(page.through(), after) <= 0;
    }

    void onObjectMerged(long streamId) {
        Stream stream = streams.get(streamId);
        if (stream != null && --stream.unmerged == 0) {
            onPageMerged(stream);
        }
    }

    private void onPageMerged(Stream stream) {
        here.trace(Event.PAGE_MERGED, stream.shard);
        if (here.standing() != Standing.MERGING) {
            here.throttle.spend(stream.pageBytes, stream.askedMs, here.nowMs());
        }
        Row row = here.table().row(stream.shard);
        Move move = row.move();
        if (move != null && row.isArrivingAt(here.self)) {
            stream.notBeforeMs = stream.askedMs + stream.pageBytes * 1_000 / move.bytesPerSecond();
        }
        stream.isRead = stream.after == null;
        rest(stream);
    }

    private void finish(Stream stream) {
        streams.remove(stream.id);
        List<NodeId> sources = missing.get(stream.shard);
        if (sources != null) {
            sources.add(stream.source);
            if (predecessor(stream.shard) != null
                    || sources.size() >= here.table().copySources(stream.shard)) {
                missing.remove(stream.shard);
                shardsDone++;
                copied.accept(stream.shard);
            }
        }
        openStreams();
    }

    /**
     * Called when a page could not be read or merged. The shard is copied again from its beginning, from any live
     * replica.
     */
    void onFailed(long streamId) {
        if (streams.remove(streamId) != null) {
            here.timers.at(here.nowMs() + RETRY_MS, 0, Timers.Cause.RETRY);
        }
    }

    /**
     * Handles the periodic timer of a shard copy. If no page has arrived since the last call, repeats the request, less
     * and less often: a slow disk may need seconds for a page. Only if the source is unreachable does the copy start
     * over. Returns false if no copy has this id.
     */
    boolean onRetry(long streamId) {
        Stream stream = streams.get(streamId);
        if (stream == null) {
            return false;
        }
        boolean isSilent = stream.pageAtLastRetry == stream.page && stream.question != null;
        if (isSilent && !here.view().isLive(stream.source)) {
            streams.remove(streamId);
            return true;
        }
        if (isSilent && Integer.bitCount(++stream.silentRetries) == 1) {
            here.send(stream.source, Objects.requireNonNull(stream.question));
        }
        stream.pageAtLastRetry = stream.page;
        here.timers.at(here.nowMs() + RETRY_MS, streamId, Timers.Cause.RETRY);
        return true;
    }

    /** Sets a timer for another try if shards remain to be copied, but no copy could be started. */
    void retryIfIdle() {
        if (streams.size() == 0 && !missing.isEmpty()) {
            here.timers.at(here.nowMs() + RETRY_MS, 0, Timers.Cause.RETRY);
        }
    }
}
