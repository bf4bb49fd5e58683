package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Contents;
import dev.kvorum.core.backup.catalogue.HashChanges;
import dev.kvorum.core.backup.catalogue.LiveHashes;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.Merge;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.transfer.ImportStep;
import dev.kvorum.storage.transfer.ObjectVisitor;
import dev.kvorum.storage.transfer.Scratch;
import dev.kvorum.storage.transfer.SlotExport;
import dev.kvorum.storage.transfer.SlotImport;
import dev.kvorum.storage.transfer.Transfers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A backup with all that it builds on, opened to read any slots of it or to build on it. For one thread at a time. Keep
 * it for all ranges of a job, and take them in ascending order: then no file is downloaded twice.
 */
public final class Chain implements AutoCloseable {

    private final Carrier carrier;
    private final Transfers transfers;
    private final Scratch kept;
    private final ChainIndex index;
    private final Downloads downloads;
    private @Nullable MergedLog log;

    /** An uploaded range. Unlike the count in its contents, {@code clientKeys} leaves hidden keys out. */
    public record Written(StoredRange range, long clientKeys) {}

    Chain(Carrier carrier, Transfers transfers, Iterator<Manifest> manifests) {
        this.carrier = carrier;
        this.transfers = transfers;
        this.kept = transfers.scratch();
        this.downloads = new Downloads(carrier, kept);
        try {
            this.index = new ChainIndex(kept.newFile(0), manifests);
        } catch (IOException | BackupFailure failure) {
            kept.close();
            throw failure instanceof BackupFailure named ? named : nodeDisk(failure);
        }
    }

    /**
     * Uploads what the export holds and this chain does not, as a range of {@code child}.
     *
     * @param export of these slots; the caller closes it
     * @param wallMs keys that are dead at this time of the cluster's clock are left out
     */
    public Written write(BackupRef child, SlotRange slots, SlotExport export, long wallMs, Pacing pacing) {
        var cut = new CutResult.Taken(CutOrder.Extent.WHOLE, wallMs, ClearMarks.NONE);
        return write(child, slots, export, cut, null, pacing);
    }

    /**
     * Also leaves out what an earlier attempt holds. The range then restores exactly the export, but needs the files
     * of both attempts.
     *
     * @param cut of which the export is the snapshot
     * @param earlier of the same child and slots, from any snapshot
     */
    public Written write(
            BackupRef child,
            SlotRange slots,
            SlotExport export,
            CutResult.Taken cut,
            @Nullable StoredRange earlier,
            Pacing pacing) {
        var meter = new Meter(pacing);
        try (Scratch scratch = transfers.scratch();
                var memory = new TableMemory(scratch)) {
            List<ChainIndex.Part> parts =
                    earlier == null ? index.touching(slots) : List.of(new ChainIndex.Part(child, List.of(earlier)));
            LiveHashes held = parts.isEmpty() ? new LiveHashes() : hashes(parts.getFirst(), slots, memory, meter);
            return new RangeWriting(child, slots, carrier, scratch, meter)
                    .write(export, held, earlier == null ? List.of() : earlier.attempts(), cut);
        } catch (IOException | UncheckedIOException | MalformedException failure) {
            throw nodeDisk(failure);
        }
    }

    /** Lets later reads give the objects at the point of this log, which builds on this backup. Returns this chain. */
    public Chain upTo(@Nullable MergedLog point) {
        log = point;
        return this;
    }

    /**
     * Gives each object of these slots, in the store's order, and without dead keys. Each comes from a checked file,
     * but that none is missing is known only on return. All files of a log are checked before the first object.
     */
    public Contents read(SlotRange slots, BiConsumer<Key, KvObject> visitor, Pacing pacing) {
        var meter = new Meter(pacing);
        try {
            List<ChainIndex.Part> parts = index.touching(slots);
            List<StoredRange> ranges = parts.getFirst().ranges();
            if (log != null) {
                log.build(pacing);
                var live = new LiveObjects(log.timeMs(), visitor);
                try (var replaying = new Replaying(log, slots, ranges, live, meter)) {
                    replaying.begin();
                    Contents base = readStored(slots, parts, replaying, meter);
                    replaying.finish();
                    meter.tell();
                    return live.contents(Math.max(base.highestHlc(), log.highestHlc(slots)));
                }
            } else if (ranges.stream().anyMatch(range -> range.horizonMs() != 0)) {
                var live = new LiveObjects(index.beganMs(), visitor);
                return live.contents(readStored(slots, parts, live, meter).highestHlc());
            }
            return readStored(slots, parts, visitor::accept, meter);
        } catch (IOException | UncheckedIOException failure) {
            throw nodeDisk(failure);
        }
    }

    private Contents readStored(SlotRange slots, List<ChainIndex.Part> parts, ObjectVisitor to, Meter meter)
            throws IOException {
        try (Scratch scratch = transfers.scratch();
                var memory = new TableMemory(scratch)) {
            var merge = new Merge(hashes(parts.getFirst(), slots, memory, meter));
            new RangeReading(slots, merge, downloads, scratch, meter).read(parts, to);
            meter.tell();
            return merge.finish(parts.getFirst().backup());
        }
    }

    /** Fills and finishes an import of these slots, under the keys that are given. The caller ingests or closes it. */
    public Contents readInto(SlotRange slots, SlotImport target, Function<Key, Optional<Key>> keys, Pacing pacing) {
        Contents contents = read(
                slots, (key, object) -> keys.apply(key).ifPresent(kept -> require(target.add(kept, object))), pacing);
        require(target.finishObjects());
        return contents;
    }

    private static void require(ImportStep step) {
        if (!(step instanceof ImportStep.Done)) {
            throw nodeDisk(step instanceof ImportStep.DiskFull ? "it is full" : step);
        }
    }

    /** The manifest knows count and XOR only of whole ranges, so the lists are summed for all that touch the slots. */
    private LiveHashes hashes(ChainIndex.Part newest, SlotRange slots, TableMemory memory, Meter meter)
            throws IOException {
        List<StoredRange> ranges = newest.ranges();
        var whole = new SlotRange(
                ranges.getFirst().slots().first(), ranges.getLast().slots().end());
        Contents promised = ranges.stream().map(StoredRange::contents).reduce(Contents.NONE, Contents::plus);
        var sum = new Sum(whole, slots, new LiveHashes(promised.keys() * slots.size() / whole.size(), memory));
        downloads.keepOnly(whole);
        List<ChainIndex.Part> parts = new ArrayList<>(index.touching(whole));
        if (!parts.contains(newest)) {
            // An attempt of the running backup is in no manifest yet.
            parts.addFirst(newest);
        }
        for (ChainIndex.Part part : parts.reversed()) {
            for (ListedFile list : part.files().filter(ListedFile::isHashList).toList()) {
                HashList.read(downloads.get(list, meter), list.name(), sum);
                downloads.release(list, slots);
            }
        }
        if (sum.keys != promised.keys() || sum.xor != promised.hash()) {
            throw BackupFailure.damaged(newest.backup().manifest(), "its chain's hash lists do not add up in " + whole);
        }
        return sum.live;
    }

    static BackupFailure nodeDisk(Object why) {
        return new BackupFailure(BackupFailure.Code.NODE_DISK, "the node's own disk cannot be used: " + why);
    }

    @Override
    public void close() {
        kept.close();
    }

    private static final class Sum implements HashChanges {

        private final SlotRange counted;
        private final SlotRange wanted;
        private final LiveHashes live;
        private long keys;
        private long xor;

        Sum(SlotRange counted, SlotRange wanted, LiveHashes live) {
            this.counted = counted;
            this.wanted = wanted;
            this.live = live;
        }

        @Override
        public void change(int slot, long hash, int by) {
            if (counted.contains(slot)) {
                keys += by;
                xor ^= hash;
            }
            if (wanted.contains(slot)) {
                live.change(slot, hash, by);
            }
        }
    }
}
