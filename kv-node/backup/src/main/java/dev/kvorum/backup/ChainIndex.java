package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** The ranges of a chain's manifests, in a local file: hundreds of manifests would not fit into a small heap. */
final class ChainIndex {

    private final Path file;
    private final List<BackupRef> backups = new ArrayList<>();

    private long beganMs;

    /** Some ranges of one backup, in order. */
    record Part(BackupRef backup, List<StoredRange> ranges) {

        Stream<ListedFile> files() {
            return layers().stream().flatMap(List::stream);
        }

        /** The files of each range's first attempt, then of its second, and so on. No pieces of a layer overlap. */
        List<List<ListedFile>> layers() {
            List<List<ListedFile>> layers = new ArrayList<>();
            for (StoredRange range : ranges) {
                List<StoredRange> attempts = range.attempts();
                for (int layer = 0; layer < attempts.size(); layer++) {
                    if (layer == layers.size()) {
                        layers.add(new ArrayList<>());
                    }
                    layers.get(layer).addAll(ListedFile.of(backup, attempts.get(layer)));
                }
            }
            return layers;
        }
    }

    ChainIndex(Path file, Iterator<Manifest> manifests) throws IOException {
        this.file = file;
        try (var out = new DataOutputStream(Carrier.writing(file))) {
            while (manifests.hasNext()) {
                Manifest manifest = manifests.next();
                beganMs = backups.isEmpty() ? manifest.heading().beganMs() : beganMs;
                backups.add(manifest.heading().ref());
                for (StoredRange range : manifest.ranges()) {
                    var bytes = new WireWriter();
                    range.write(bytes);
                    out.writeShort(range.slots().end());
                    out.writeInt(bytes.size());
                    out.write(bytes.array(), 0, bytes.size());
                }
            }
        }
    }

    /** Of the newest backup. */
    long beganMs() {
        return beganMs;
    }

    /** For each backup, newest first, the ranges that have any of these slots. */
    List<Part> touching(SlotRange slots) throws IOException {
        List<Part> parts = new ArrayList<>();
        try (var in = new DataInputStream(Carrier.reading(file))) {
            for (BackupRef backup : backups) {
                parts.add(new Part(backup, ranges(in, slots)));
            }
        }
        return parts;
    }

    private static List<StoredRange> ranges(DataInputStream in, SlotRange slots) throws IOException {
        List<StoredRange> ranges = new ArrayList<>();
        for (int first = 0; first < Slots.COUNT; ) {
            var range = new SlotRange(first, in.readShort());
            if (range.overlaps(slots)) {
                ranges.add(StoredRange.read(new WireReader(in.readNBytes(in.readInt()))));
            } else {
                in.skipNBytes(in.readInt());
            }
            first = range.end();
        }
        return ranges;
    }
}
