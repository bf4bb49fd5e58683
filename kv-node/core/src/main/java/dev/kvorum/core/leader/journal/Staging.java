package dev.kvorum.core.leader.journal;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.SpilledPages;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the chunks of one {@link StagedChange} as ordinary changes, a few at a time, and then its commit record. */
public final class Staging {

    /** Other slots of the shard keep most of the journal. */
    private static final int MAX_UNPUBLISHED = 6;

    /** While this leader stages, the slot's lock keeps an expired anchor from being deleted. */
    private static final int ANCHOR_MS = 5_000;

    /**
     * The changes of one slot.
     *
     * @param later the key, if any, whose object goes into the round of the commit record instead
     */
    public record Source(
            Key inSlot,
            Map<Key, KvObject> changed,
            @Nullable SpilledPages spilled,
            @Nullable Key later) {}

    private final Leadership leadership;
    private final Rounds rounds;
    private final HeldKeys keys;
    private final JournalListener listener;
    public final Key anchor;
    private final long name;
    private final StagedChange.Writer writer;
    private final List<PageId> chunks = new ArrayList<>();
    private final boolean isOnDisk;

    /** The chunks that wait for room in the journal. */
    private final ArrayDeque<byte[]> cut = new ArrayDeque<>();

    private boolean isAllCut;

    /** While this is set, a worker thread uses the writer. */
    private boolean isCutting;

    /** Whether the scratch file could not be read. */
    private boolean hasFailed;

    private record Cut(List<byte[]> chunks, boolean isLast) {}

    Staging(Leadership leadership, Rounds rounds, HeldKeys keys, JournalListener listener, Source source) {
        this.leadership = leadership;
        this.rounds = rounds;
        this.keys = keys;
        this.listener = listener;
        this.name = leadership.clock.nextTime();
        this.anchor = Orphans.anchor(source.inSlot, name);
        this.isOnDisk = source.spilled != null && !source.spilled.isEmpty();
        this.writer = new StagedChange.Writer(Stream.concat(
                        source.spilled == null
                                ? Stream.<Map.Entry<Key, KvObject>>empty()
                                : source.spilled.objects(source.inSlot, name),
                        source.changed.entrySet().stream()
                                .filter(entry -> !entry.getKey().equals(source.later)))
                .iterator());
    }

    public boolean isCutting() {
        return isCutting;
    }

    public boolean hasFailed() {
        return hasFailed;
    }

    /** Writes what has room, and returns whether all chunks are written. */
    public boolean goOn() {
        cutMore();
        while (!cut.isEmpty() && rounds.room.hasRoom() && isPublished(chunks.size() - MAX_UNPUBLISHED)) {
            long revision = leadership.clock.nextTime();
            chunks.add(new PageId(name, chunks.size()));
            change(anchor.hidden(chunks.getLast().name()), object(revision, "", 0, cut.remove()));
            change(anchor, object(revision, "", leadership.clock.expiryMs() + ANCHOR_MS, PagedTree.linking(chunks)));
            cutMore();
        }
        return isAllCut && cut.isEmpty();
    }

    /**
     * The commit record must wait for this, because it replaces the anchor in the journal and never reaches a store.
     * Otherwise a backup could hold chunks that nothing links, which would stay in the restored cluster permanently.
     */
    public boolean isAnchorPublished() {
        return !rounds.holds(anchor);
    }

    private void cutMore() {
        if (isAllCut || isCutting || hasFailed || cut.size() >= (isOnDisk ? MAX_UNPUBLISHED : 1)) {
            return;
        }
        if (!isOnDisk) {
            onCut(next(1));
            return;
        }
        isCutting = true;
        leadership.lane.onScratch(() -> next(MAX_UNPUBLISHED), more -> {
            isCutting = false;
            onCut(more);
            listener.onProgress();
        });
    }

    private Cut next(int most) {
        List<byte[]> more = new ArrayList<>();
        while (more.size() < most && writer.hasNext()) {
            more.add(writer.next());
        }
        return new Cut(more, !writer.hasNext());
    }

    private void onCut(@Nullable Cut more) {
        hasFailed = more == null;
        if (more != null) {
            cut.addAll(more.chunks);
            isAllCut = more.isLast;
        }
    }

    private boolean isPublished(int chunk) {
        return chunk < 0 || keys.get(anchor.hidden(chunks.get(chunk).name())) == null;
    }

    public StoredObject commitAt(long revision) {
        return new StoredObject(anchor, object(revision, StagedChange.COMMITTED, 0, PagedTree.linking(chunks)));
    }

    public void abandon() {
        if (!chunks.isEmpty()) {
            delete(keys, commitAt(name), leadership.clock.nextTime());
        }
    }

    /** Deletes an anchor or a commit record with its chunks. */
    static void delete(HeldKeys keys, StoredObject anchor, long revision) {
        KvObject tombstone =
                KvObject.ABSENT.overwriteAll(Sibling.tombstone(new Dot(0, revision), revision, new byte[0]));
        Stream.concat(StagedChange.chunksOf(anchor).stream(), Stream.of(anchor.key()))
                .forEach(key -> keys.change(new StoredObject(key, tombstone), KvObject.ABSENT));
    }

    private void change(Key key, KvObject object) {
        keys.change(new StoredObject(key, object), KvObject.ABSENT);
    }

    private static KvObject object(long revision, String type, long expiresAtMs, byte[] value) {
        return KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(0, revision), Kind.LIST, type, expiresAtMs, revision, new byte[0], value));
    }
}
