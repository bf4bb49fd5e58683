package dev.kvorum.core.command;

import dev.kvorum.core.redis.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** A scratch file on the heap. */
public final class HeapScratch implements Scratch {

    /** Whether each write stores one wrong bit. */
    public boolean isDamaged;

    private byte[] content = {};
    private int size;
    private boolean isClosed;

    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public Extent append(byte[] bytes) {
        content = size + bytes.length > content.length ? Arrays.copyOf(content, 2 * (size + bytes.length)) : content;
        overwrite(size, bytes);
        size += bytes.length;
        return Extent.of((long) size - bytes.length, bytes);
    }

    @Override
    public void overwrite(long offset, byte[] bytes) {
        System.arraycopy(bytes, 0, content, (int) offset, bytes.length);
        if (isDamaged) {
            content[(int) offset + bytes.length - 1] ^= 1;
        }
    }

    @Override
    public byte[] read(Extent extent) {
        if (isClosed) {
            throw new UncheckedIOException(new IOException("closed"));
        }
        return extent.verified(
                Arrays.copyOfRange(content, (int) extent.offset(), (int) extent.offset() + extent.length()));
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
