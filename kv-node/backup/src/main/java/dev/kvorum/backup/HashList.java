package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.HashChanges;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A {@code .hashes} file: runs of {@code slot u16, count i8, hashes}. Those of a negative count are gone. */
final class HashList implements HashChanges, AutoCloseable {

    private static final int HEADER_BYTES = 3;
    private static final int RUN_BYTES = HEADER_BYTES + Byte.MAX_VALUE * Long.BYTES;

    private final OutputStream out;
    private final ByteBuffer run = ByteBuffer.allocate(RUN_BYTES).position(HEADER_BYTES);
    private int runSlot;
    private int count;

    HashList(Path file) throws IOException {
        out = Carrier.writing(file);
    }

    static void read(Path file, String name, HashChanges to) throws IOException {
        ByteBuffer run = ByteBuffer.allocate(RUN_BYTES + Long.BYTES);
        try (InputStream in = Carrier.reading(file)) {
            while (in.readNBytes(run.array(), 0, HEADER_BYTES) > 0) {
                int slot = run.getShort(0);
                int count = run.get(Short.BYTES);
                int length = Math.abs(count) * Long.BYTES;
                if (in.readNBytes(run.array(), HEADER_BYTES, length) < length) {
                    throw BackupFailure.damaged(name, "it ends within a run of hashes");
                }
                for (int at = 0; at < length; at += Long.BYTES) {
                    to.change(slot, run.getLong(HEADER_BYTES + at), Integer.signum(count));
                }
            }
        }
    }

    @Override
    public void change(int slot, long hash, int by) {
        if (slot != runSlot || by != Integer.signum(count) || !run.hasRemaining()) {
            endRun();
        }
        runSlot = slot;
        count += by;
        run.putLong(hash);
    }

    private void endRun() {
        try {
            if (count != 0) {
                out.write(
                        run.putShort(0, (short) runSlot)
                                .put(Short.BYTES, (byte) count)
                                .array(),
                        0,
                        run.position());
            }
            run.position(HEADER_BYTES);
            count = 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() throws IOException {
        try (out) {
            endRun();
        }
    }
}
