package dev.kvorum.storage.recovery;

import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.LogScan;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.rocks.BatchMark;
import dev.kvorum.storage.rocks.RocksStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds out which write batches RocksDB's write-ahead logs hold, by reading the files without RocksDB. Each batch ends
 * with a {@link BatchMark} that holds its number. The numbers are consecutive, so a missing one proves that a log has
 * lost writes.
 */
final class LoggedBatches implements LogScan.Visitor {

    private static final int WHOLE = 1;
    private static final int FIRST = 2;
    private static final int LAST = 4;

    /**
     * To find a batch's {@link BatchMark} in a raw log, this class needs to know how many bytes of its put precede it.
     * They are the kind of change, the column family, the key's length, the one-byte key {@link RocksStore#commitKey},
     * and the value's length.
     */
    private static final int BEFORE_MARK = 5;

    private static final int END_BYTES = BEFORE_MARK + BatchMark.BYTES;

    private final String volumeId;
    private final ByteBuffer end = ByteBuffer.allocate(2 * END_BYTES);
    private long first;
    private long last;
    private long missing;
    private boolean hasForeign;

    private LoggedBatches(String volumeId) {
        this.volumeId = volumeId;
    }

    /**
     * Looks for a gap in the batch numbers of the write-ahead logs. The result names the log that follows the first
     * gap, and the first missing batch; empty if there is no gap.
     */
    static Optional<Damage> firstGap(StoreFiles files, String volumeId) throws IOException {
        LoggedBatches batches = new LoggedBatches(volumeId);
        for (Path log : files.logs()) {
            LogScan.read(log, batches);
            if (batches.missing > 0) {
                return Optional.of(new Damage(files.name(log), "batch " + batches.missing + " is missing before it"));
            }
        }
        return Optional.empty();
    }

    /**
     * Finds the first write-ahead log that was written on another volume. RocksDB would replay such a log if it has the
     * size and the sequence numbers of the right one.
     */
    static Optional<Damage> firstForeign(StoreFiles files, String volumeId) throws IOException {
        LoggedBatches batches = new LoggedBatches(volumeId);
        for (Path log : files.logs()) {
            LogScan.read(log, batches);
            if (batches.hasForeign) {
                return Optional.of(new Damage(files.name(log), "belongs to another volume"));
            }
        }
        return Optional.empty();
    }

    /** The number of the oldest write batch in RocksDB's write-ahead logs; 0 if they hold none. */
    static long first(StoreFiles files, String volumeId) throws IOException {
        LoggedBatches batches = new LoggedBatches(volumeId);
        for (Path log : files.logs()) {
            if (batches.first == 0) {
                LogScan.read(log, batches);
            }
        }
        return batches.first;
    }

    @Override
    public void visit(int type, ByteBuffer content) {
        if (type == WHOLE || type == FIRST) {
            end.clear();
        }
        if (type >= WHOLE && type <= LAST) {
            keepEnd(content);
        }
        if (type == WHOLE || type == LAST) {
            mark().ifPresent(this::follow);
        }
    }

    private void keepEnd(ByteBuffer content) {
        int kept = Math.min(content.remaining(), END_BYTES);
        if (end.remaining() < kept) {
            end.flip().position(end.limit() - END_BYTES).compact();
        }
        end.put(content.slice(content.limit() - kept, kept));
    }

    private Optional<BatchMark> mark() {
        if (end.position() < END_BYTES || !endsWithMark()) {
            return Optional.empty();
        }
        byte[] mark = new byte[BatchMark.BYTES];
        end.get(end.position() - BatchMark.BYTES, mark);
        return BatchMark.read(mark);
    }

    private boolean endsWithMark() {
        byte[] before = {1, RocksStore.commitKey()[0], BatchMark.BYTES};
        return end.slice(end.position() - BatchMark.BYTES - before.length, before.length)
                .equals(ByteBuffer.wrap(before));
    }

    private void follow(BatchMark mark) {
        if (!mark.volumeId().equals(volumeId)) {
            hasForeign = true;
            return;
        }
        if (missing == 0 && last > 0 && mark.number() > last + 1) {
            missing = last + 1;
        }
        first = first == 0 ? mark.number() : first;
        last = mark.number();
    }
}
