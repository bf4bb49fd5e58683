package dev.kvorum.backup.store;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.function.Function;

/** A file on its way from a store. It reports trouble as {@link BackupFailure}, also a server that only trickles. */
final class Download extends InputStream {

    /** A transfer may take a millisecond for so many bytes, beyond the patience. */
    static final int LEAST_BYTES_PER_MS = 128;

    private final InputStream from;
    private final Function<Exception, BackupFailure> failure;
    private final long sizeBytes;
    private long readBytes;
    private long leftNanos;

    /** @param sizeBytes what the store has announced, or 0 */
    Download(InputStream from, long sizeBytes, Duration patience, Function<Exception, BackupFailure> failure) {
        this.from = from;
        this.sizeBytes = sizeBytes;
        this.failure = failure;
        this.leftNanos = patience.toNanos();
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        try {
            long beganNanos = System.nanoTime();
            int read = from.read(into, offset, length);
            // Otherwise a server that dies would make an intact backup look damaged.
            if (read < 0 && readBytes < sizeBytes) {
                throw new EOFException("the answer ends after " + readBytes + " of " + sizeBytes + " bytes");
            }
            readBytes += Math.max(read, 0);
            leftNanos += read * 1_000_000L / LEAST_BYTES_PER_MS - (System.nanoTime() - beganNanos);
            if (leftNanos < 0) {
                throw new SocketTimeoutException("less than " + LEAST_BYTES_PER_MS + " kB a second");
            }
            return read;
        } catch (IOException | RuntimeException broken) {
            throw failure.apply(broken);
        }
    }

    @Override
    public void close() {
        try {
            from.close();
        } catch (IOException | RuntimeException notClosed) {
            // All that was wanted has been read.
        }
    }
}
