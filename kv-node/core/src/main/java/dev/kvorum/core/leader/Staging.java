package dev.kvorum.core.leader;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.SpilledPages;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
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
final class Staging {

    /** Other slots of the shard keep most of the journal. */
    private static final int MAX_UNPUBLISHED = 6;

    /** While this leader stages, the slot's lock keeps an expired anchor from being deleted. */
    private static final int ANCHOR_MS = 5_000;

    private final Leader leader;
    final Key anchor;
    private final long name;
    private final StagedChange.Writer writer;
    private final List<PageId> chunks = new ArrayList<>();
    private final boolean isOnDisk;

    /** The chunks that wait for room in the journal. */
    private final ArrayDeque<byte[]> cut = new ArrayDeque<>();

    private boolean isAllCut;

    /** While this is set, a worker thread uses the writer. */
    boolean isCutting;

    /** Whether the scratch file could not be read. */
    boolean hasFailed;

    private record Cut(List<byte[]> chunks, boolean isLast) {}

    /** @param later the key, if any, whose object goes into the round of the commit record instead */
    Staging(
            Leader leader,
            Key inSlot,
            Map<Key, KvObject> changed,
            @Nullable SpilledPages spilled,
            @Nullable Key later) {
        this.leader = leader;
        this.name = leader.rounds.nextTime();
        this.anchor = Orphans.anchor(inSlot, name);
        this.isOnDisk = spilled != null && !spilled.isEmpty();
        this.writer = new StagedChange.Writer(Stream.concat(
                        spilled == null ? Stream.<Map.Entry<Key, KvObject>>empty() : spilled.objects(inSlot, name),
                        changed.entrySet().stream()
                                .filter(entry -> !entry.getKey().equals(later)))
                .iterator());
    }

    /** Writes what has room, and returns whether all chunks are written. */
    boolean goOn() {
        cutMore();
        while (!cut.isEmpty() && leader.rounds.room.hasRoom() && isPublished(chunks.size() - MAX_UNPUBLISHED)) {
            long revision = leader.rounds.nextTime();
            chunks.add(new PageId(name, chunks.size()));
            change(anchor.hidden(chunks.getLast().name()), object(revision, "", 0, cut.remove()));
            change(anchor, object(revision, "", Hlc.millis(revision) + ANCHOR_MS, PagedTree.linking(chunks)));
            cutMore();
        }
        return isAllCut && cut.isEmpty();
    }

    /**
     * The commit record must wait for this, because it replaces the anchor in the journal and never reaches a store.
     * Otherwise a backup could hold chunks that nothing links, which would stay in the restored cluster permanently.
     */
    boolean isAnchorPublished() {
        return !leader.rounds.holds(anchor);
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
        leader.shared.onScratch(() -> next(MAX_UNPUBLISHED), more -> {
            isCutting = false;
            onCut(more);
            leader.onProgress();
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
        return chunk < 0 || leader.keys.get(anchor.hidden(chunks.get(chunk).name())) == null;
    }

    StoredObject commitAt(long revision) {
        return new StoredObject(anchor, object(revision, StagedChange.COMMITTED, 0, PagedTree.linking(chunks)));
    }

    void abandon() {
        if (!chunks.isEmpty()) {
            delete(leader, commitAt(name));
        }
    }

    /** Deletes an anchor or a commit record with its chunks. */
    static void delete(Leader leader, StoredObject anchor) {
        long revision = leader.rounds.nextTime();
        KvObject tombstone =
                KvObject.ABSENT.overwriteAll(Sibling.tombstone(new Dot(0, revision), revision, new byte[0]));
        Stream.concat(StagedChange.chunksOf(anchor).stream(), Stream.of(anchor.key()))
                .forEach(key -> leader.keys.change(new StoredObject(key, tombstone), KvObject.ABSENT));
    }

    private void change(Key key, KvObject object) {
        leader.keys.change(new StoredObject(key, object), KvObject.ABSENT);
    }

    private static KvObject object(long revision, String type, long expiresAtMs, byte[] value) {
        return KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(0, revision), Kind.LIST, type, expiresAtMs, revision, new byte[0], value));
    }
}
