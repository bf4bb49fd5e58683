package dev.kvorum.backup;

import dev.kvorum.storage.transfer.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongFunction;

/** Memory for {@code LiveHashes} off the heap. Large tables are mapped files, which the kernel can page out. */
final class TableMemory implements LongFunction<MemorySegment>, AutoCloseable {

    private static final long MAX_UNMAPPED_BYTES = 2 << 20;

    private final Scratch scratch;
    private final Deque<Arena> arenas = new ArrayDeque<>();

    TableMemory(Scratch scratch) {
        this.scratch = scratch;
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // this object closes its arenas
    public MemorySegment apply(long longs) {
        if (arenas.size() == 2) {
            arenas.removeFirst().close();
        }
        arenas.addLast(Arena.ofConfined());
        long bytes = longs * Long.BYTES;
        try {
            return bytes <= MAX_UNMAPPED_BYTES ? arenas.getLast().allocate(bytes, Long.BYTES) : mapped(bytes);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private MemorySegment mapped(long bytes) throws IOException {
        try (FileChannel file = FileChannel.open(
                scratch.newFile(bytes),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            // In a sparse file, a full disk would show only as a fault at some later access.
            ByteBuffer zeros = ByteBuffer.allocate(Carrier.BUFFER_BYTES);
            for (long written = 0; written < bytes; ) {
                written += file.write(zeros.clear());
            }
            return file.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arenas.getLast());
        }
    }

    @Override
    public void close() {
        arenas.forEach(Arena::close);
    }
}
