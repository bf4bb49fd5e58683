package dev.kvorum.core.command;

import dev.kvorum.core.redis.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** A scratch file on the heap. */
public final class HeapScratch implements Scratch {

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
        return new Extent((long) size - bytes.length, bytes.length);
    }

    @Override
    public void overwrite(long offset, byte[] bytes) {
        System.arraycopy(bytes, 0, content, (int) offset, bytes.length);
    }

    @Override
    public byte[] read(Extent extent) {
        if (isClosed) {
            throw new UncheckedIOException(new IOException("closed"));
        }
        return Arrays.copyOfRange(content, (int) extent.offset(), (int) extent.offset() + extent.length());
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
