package dev.kvorum.backup;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.transfer.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The local copies of a chain's files. One that reaches beyond the slots being read is kept, so that a cluster with
 * more shards than the backup does not download it for each of them.
 */
final class Downloads {

    private static final long MAX_KEPT_BYTES = 128 << 20;

    private final Carrier carrier;
    private final Scratch scratch;
    private final Map<ListedFile, Path> copies = new HashMap<>();
    private long pieceBytes;

    Downloads(Carrier carrier, Scratch scratch) {
        this.carrier = carrier;
        this.scratch = scratch;
    }

    /** The file, checked and decrypted. */
    Path get(ListedFile file, Meter meter) throws IOException {
        Path copy = copies.get(file);
        if (copy == null) {
            copy = scratch.newFile(file.stored().sizeBytes());
            try {
                carrier.download(file, copy, meter);
            } catch (IOException | RuntimeException failure) {
                Files.deleteIfExists(copy);
                throw failure;
            }
            copies.put(file, copy);
            pieceBytes += counted(file);
        }
        return copy;
    }

    /** The file was read for these slots. */
    void release(ListedFile file, SlotRange slots) throws IOException {
        if (file.stored().slots().end() <= slots.end() || (!file.isHashList() && pieceBytes > MAX_KEPT_BYTES)) {
            delete(file);
        }
    }

    void keepOnly(SlotRange slots) throws IOException {
        for (ListedFile file : List.copyOf(copies.keySet())) {
            if (!file.touches(slots)) {
                delete(file);
            }
        }
    }

    private void delete(ListedFile file) throws IOException {
        pieceBytes -= counted(file);
        Files.delete(Objects.requireNonNull(copies.remove(file)));
    }

    private static long counted(ListedFile file) {
        return file.isHashList() ? 0 : file.stored().sizeBytes();
    }
}
