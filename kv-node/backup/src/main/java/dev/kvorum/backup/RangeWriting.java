package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Contents;
import dev.kvorum.core.backup.catalogue.Increment;
import dev.kvorum.core.backup.catalogue.LiveHashes;
import dev.kvorum.core.backup.catalogue.StoredFile;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.transfer.ExportStep;
import dev.kvorum.storage.transfer.PieceWriter;
import dev.kvorum.storage.transfer.Scratch;
import dev.kvorum.storage.transfer.SlotExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/** One attempt to upload a range: its pieces as they are finished, then its hash list, and last its note. */
final class RangeWriting {

    private static final SecureRandom ATTEMPTS = new SecureRandom();

    private final BackupRef backup;
    private final SlotRange slots;
    private final Carrier carrier;
    private final Scratch scratch;
    private final Meter meter;
    private final long attempt = ATTEMPTS.nextLong(1, Long.MAX_VALUE);
    private final List<StoredFile> files = new ArrayList<>();

    RangeWriting(BackupRef backup, SlotRange slots, Carrier carrier, Scratch scratch, Meter meter) {
        this.backup = backup;
        this.slots = slots;
        this.carrier = carrier;
        this.scratch = scratch;
        this.meter = meter;
    }

    /** The file that holds the range's part of the manifest, until that is written. */
    static String note(BackupRef backup, SlotRange slots, long attempt) {
        return backup.file(StoredRange.stem(slots, attempt) + "json");
    }

    /** @param held the sum of the hash lists of the parent's chain and of the earlier attempts */
    Chain.Written write(SlotExport export, LiveHashes held, List<StoredRange> earlier, CutResult.Taken cut)
            throws IOException {
        Path hashes = scratch.newFile(0);
        Contents contents;
        long clientKeys;
        try (var list = new HashList(hashes)) {
            var increment = new Increment(held, cut, list);
            writePieces(export, cut.marks(), increment);
            contents = increment.finish();
            clientKeys = increment.clientKeys();
        }
        if (Files.size(hashes) > 0) {
            files.addFirst(upload(0, hashes, slots));
        }
        meter.tell();
        StoredRange range = range(contents).withEarlier(earlier).withHorizon(cut.horizonMs());
        carrier.put(note(backup, slots, attempt), ManifestJson.write(range));
        return new Chain.Written(range, clientKeys);
    }

    private void writePieces(SlotExport export, ClearMarks marks, Increment increment) throws IOException {
        try (var pieces = new PieceWriter(scratch, (piece, held) -> files.add(upload(files.size() + 1, piece, held)))) {
            ExportStep end = export.visit((key, stored) -> {
                meter.count(key, stored);
                KvObject object = marks.shown(key, stored);
                if (increment.offer(key, object)) {
                    pieces.put(key, object);
                }
            });
            if (end instanceof ExportStep.Closed) {
                throw new BackupFailure(BackupFailure.Code.NODE_DISK, "the node has closed its database");
            } else if (end instanceof ExportStep.Damaged) {
                throw new IOException(end.toString());
            }
            pieces.finish();
        }
    }

    private StoredFile upload(int place, Path file, SlotRange held) throws IOException {
        meter.tell();
        return carrier.upload(backup.file(range(Contents.NONE).fileName(place)), file, held, scratch);
    }

    private StoredRange range(Contents contents) {
        return new StoredRange(slots, attempt, contents, carrier.keyId, files);
    }
}
