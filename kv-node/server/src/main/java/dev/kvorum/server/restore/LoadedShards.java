package dev.kvorum.server.restore;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.restore.Share;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.Scan;
import dev.kvorum.storage.StoreNotes;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.transfer.ImportStep;
import dev.kvorum.storage.transfer.SlotImport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The shards that an empty node has loaded. A mark in the store says of which backup they are, and for which document
 * they are complete. A shard is ingested whole, so one that holds an object is done. Once the node joins a cluster,
 * nothing is changed any more. All methods block.
 */
final class LoadedShards {

    private static final String MARK = "loaded-backup";

    /** Without {@code passedMs}, the load is not complete. */
    private record Mark(String content, long documentHash, List<Long> passedMs) {
        static final Mark NONE = new Mark("", 0, List.of());
    }

    private final NodeStorage storage;
    private volatile boolean isSealed;

    LoadedShards(NodeStorage storage) {
        this.storage = storage;
    }

    boolean isSealed() {
        return isSealed;
    }

    boolean isComplete(Share share) throws IOException {
        Mark mark = mark();
        return !mark.passedMs.isEmpty() && mark.documentHash == share.documentHash();
    }

    /** Deletes what does not belong to the share, and returns its shards that are still to be loaded. */
    synchronized List<SlotRange> begin(Share share) throws IOException {
        requireUnsealed();
        // An older release would not know the mark, and serve half a backup.
        storage.upkeep().raiseFormat(IdentityFile.BACKUPS);
        delete(mark().content.equals(share.content()) ? share.others() : List.of(SlotRange.ALL));
        write(new Mark(share.content(), 0, List.of()));
        return share.own().stream().filter(slots -> !holdsObject(slots)).toList();
    }

    /** A shard that cannot be read must not pass for done. */
    private boolean holdsObject(SlotRange slots) {
        return storage.scan(slots.first(), slots.end(), Optional.empty(), new PageLimits(1, 1))
                        instanceof Scan.Page page
                && !page.entries().isEmpty();
    }

    synchronized void ingest(SlotImport shard) throws IOException {
        requireUnsealed();
        switch (shard.ingest()) {
            case ImportStep.Done() -> {}
            case ImportStep.DiskFull() ->
                throw new BackupFailure(Code.NODE_DISK, "the volume is too small: it is full");
            case ImportStep.NotEmpty() -> throw new IOException("a shard is not empty");
            case ImportStep.Malformed(String why) -> throw new IOException(why);
            case ImportStep.Failed(String why) -> throw new IOException(why);
        }
    }

    synchronized void complete(Share share, List<Long> passedMs) throws IOException {
        requireUnsealed();
        write(new Mark(share.content(), share.documentHash(), passedMs));
    }

    /** Keeps the shards for good, and returns their horizons, which it has stored. Empty if the share is not loaded. */
    synchronized Optional<List<Note>> keep(Share share) throws IOException {
        if (!isComplete(share)) {
            return Optional.empty();
        }
        List<Note> horizons = share.horizons(mark().passedMs);
        if (!horizons.isEmpty()) {
            new StoreNotes(storage).write(horizons);
        }
        isSealed = true;
        return Optional.of(horizons);
    }

    /** Leaves the store empty for good. */
    synchronized void discard() throws IOException {
        if (!mark().content.isEmpty()) {
            delete(List.of(SlotRange.ALL));
        }
        isSealed = true;
    }

    private void delete(List<SlotRange> ranges) throws IOException {
        write(new Mark(mark().content, 0, List.of()));
        List<SlotRange> held = ranges.stream()
                .filter(slots -> !storage.transfers().isEmpty(slots))
                .toList();
        for (SlotRange slots : held) {
            var awaited = new AwaitedCommit("the deletion of " + slots);
            var change = new Change.DeleteSlots(slots.first(), slots.end());
            awaited.await(storage.submitAnyway(new WriteOp(change, Durability.FSYNC, 0, awaited)));
        }
        storage.upkeep().reclaim(held);
    }

    private void requireUnsealed() {
        if (isSealed) {
            throw new BackupFailure(Code.CANCELLED, "this node belongs to a cluster");
        }
    }

    private Mark mark() throws IOException {
        return switch (storage.getMeta(MARK)) {
            case Read.Found(byte[] bytes) -> {
                var in = new WireReader(bytes);
                yield new Mark(in.getText(), in.getLong(), in.getList(1, WireReader::getVar));
            }
            case Read.Absent() -> Mark.NONE;
            case Read.Damaged _, Read.NeedsIo _, Read.Large _, Read.Closed _ ->
                throw new IOException("the store cannot be read");
        };
    }

    private void write(Mark mark) throws IOException {
        WireWriter out = new WireWriter()
                .putText(mark.content)
                .putLong(mark.documentHash)
                .putVar(mark.passedMs.size());
        mark.passedMs.forEach(out::putVar);
        storage.putMeta(MARK, out.toBytes());
    }
}
