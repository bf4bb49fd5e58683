package dev.kvorum.server.scan;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.storage.Scan;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Reads a leader bucket's objects for a scan of the home slots. The home's own store would not do: acknowledged writes
 * may be only in the journal, and those of earlier terms only on other replicas. Blocks; serves one scan.
 */
final class LedEntries implements HomeEntries.Source {
    private static final int PAGE_BYTES = 1 << 20;

    /** For a node that stops, whose lanes no longer answer. */
    private static final int ANSWER_MS = 10_000;

    /** A shard has no leader or no majority. */
    static final class Unavailable extends IOException {
        private static final long serialVersionUID = 1L;

        Unavailable(int slot) {
            super("the leader of slot " + slot + " does not answer");
        }
    }

    private final NodeView node;
    private final Selection bucket;
    private SlotRange shard = SlotRange.ALL;
    private Bookmark bookmark = Bookmark.at(0);

    LedEntries(NodeView node, int bucket) {
        this.node = node;
        this.bucket = Selection.ofPrefix(bucket, new byte[0]);
    }

    /** This object remembers the position, so a cursor only says that the range goes on. */
    @Override
    public Scan read(int first, int end, Optional<byte[]> cursor) throws IOException {
        if (bookmark.scan() == null) {
            flush(cursor.isEmpty() ? first : shard.end(), end);
        }
        var poll = new WatchMessage.Poll(bucket.within(shard), bookmark, PAGE_BYTES, WatchMessage.Lag.SOME);
        if (!(ask(node, poll, ANSWER_MS) instanceof WatchMessage.Changes changes)) {
            throw new Unavailable(shard.first());
        }
        bookmark = changes.next();
        boolean isLast = bookmark.scan() == null && shard.end() == end;
        return new Scan.Page(changes.objects().stream().map(LedEntries::entry).toList(), isLast ? null : new byte[0]);
    }

    private void flush(int first, int end) throws IOException {
        Ring ring = Objects.requireNonNull(node.founded()).ring();
        shard = new SlotRange(first, Math.min(end, ring.lastSlot(ring.shardOf(first)) + 1));
        if (!(ask(node, new WatchMessage.Flush(shard), ANSWER_MS) instanceof WatchMessage.Flushed flushed)) {
            throw new Unavailable(first);
        }
        bookmark = Bookmark.at(0).scanningAfter(flushed.time(), 0);
    }

    static WatchMessage.Answer ask(NodeView node, WatchMessage.Question question, int timeoutMs) {
        CompletableFuture<WatchMessage.Answer> answer = new CompletableFuture<>();
        node.leaders().ask(question, answer::complete);
        return answer.completeOnTimeout(WatchMessage.Unanswered.UNAVAILABLE, timeoutMs, TimeUnit.MILLISECONDS)
                .join();
    }

    private static Scan.Entry entry(StoredObject stored) {
        Key key = stored.key();
        return new Scan.Entry(
                key.slot(), key.bucket(), key.bytes(), stored.object().encode());
    }
}
