package dev.kvorum.cli.value;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sequences of elements, called partitions, in one temporary file. Only its owner can read the file, and on Linux it
 * has no name, so a killed command leaves nothing behind. Failures throw {@link UncheckedIOException}.
 */
final class Spool implements AutoCloseable {

    private static final int CHUNK_BYTES = 16 << 10;
    private static final ByteBuffer NO_BUFFER = ByteBuffer.allocate(0);

    private record Chunk(long offset, int bytes, int count) {}

    private static final class Partition {
        final List<Chunk> chunks = new ArrayList<>();
        ByteBuffer buffer = NO_BUFFER;
        int buffered;
        long sizeBytes;
    }

    private final List<Partition> partitions;
    private final FileChannel file;
    private long end;

    Spool(int partitions) {
        this.partitions = Stream.generate(Partition::new).limit(partitions).toList();
        try {
            file = FileChannel.open(
                    Files.createTempFile("kvorum-", ".value"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    int partitions() {
        return partitions.size();
    }

    long sizeBytes(int partition) {
        return partitions.get(partition).sizeBytes;
    }

    void add(int number, Element element) {
        Partition partition = partitions.get(number);
        int bytes = Math.toIntExact(element.bytes() + Integer.BYTES * (1L + element.words().length));
        if (partition.buffer.remaining() < bytes) {
            flush(partition);
            partition.buffer = ByteBuffer.allocate(Math.max(bytes, partitions() == 1 ? 8 * CHUNK_BYTES : CHUNK_BYTES));
        }
        partition.buffer.putInt(element.words().length);
        for (byte[] word : element.words()) {
            partition.buffer.putInt(word.length).put(word);
        }
        partition.buffered++;
        partition.sizeBytes += element.sizeBytes();
        if (!partition.buffer.hasRemaining()) {
            // Otherwise each partition could hold on to an element of megabytes.
            flush(partition);
        }
    }

    void flush() {
        partitions.forEach(this::flush);
    }

    private void flush(Partition partition) {
        if (partition.buffered == 0) {
            return;
        }
        ByteBuffer buffer = partition.buffer.flip();
        partition.chunks.add(new Chunk(end, buffer.remaining(), partition.buffered));
        partition.buffer = NO_BUFFER;
        partition.buffered = 0;
        try {
            while (buffer.hasRemaining()) {
                end += file.write(buffer, end);
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    Iterator<Element> all() {
        flush();
        return reading(partitions.stream().flatMap(each -> each.chunks.stream()).iterator(), 0);
    }

    Iterator<Element> from(int partition, long index) {
        flush(partitions.get(partition));
        return reading(partitions.get(partition).chunks.iterator(), index);
    }

    private Iterator<Element> reading(Iterator<Chunk> chunks, long skipped) {
        return new Iterator<>() {
            private Iterator<Element> current = Collections.emptyIterator();
            private long toSkip = skipped;

            @Override
            public boolean hasNext() {
                while (!current.hasNext() && chunks.hasNext()) {
                    Chunk chunk = chunks.next();
                    if (toSkip < chunk.count()) {
                        current = read(chunk).listIterator((int) toSkip);
                    }
                    toSkip = Math.max(0, toSkip - chunk.count());
                }
                return current.hasNext();
            }

            @Override
            public Element next() {
                return hasNext()
                        ? current.next()
                        : Collections.<Element>emptyIterator().next();
            }
        };
    }

    void backwards(long index, Consumer<Element> sink) {
        flush();
        List<Chunk> chunks = partitions.getFirst().chunks;
        long first = chunks.stream().mapToLong(Chunk::count).sum();
        for (Chunk chunk : chunks.reversed()) {
            first -= chunk.count();
            if (first < index) {
                read(chunk)
                        .subList(0, (int) Math.min(chunk.count(), index - first))
                        .reversed()
                        .forEach(sink);
            }
        }
    }

    private List<Element> read(Chunk chunk) {
        ByteBuffer buffer = ByteBuffer.allocate(chunk.bytes());
        try {
            while (buffer.hasRemaining()) {
                if (file.read(buffer, chunk.offset() + buffer.position()) < 0) {
                    throw new EOFException("it is cut off");
                }
            }
        } catch (IOException e) {
            throw failure(e);
        }
        buffer.flip();
        List<Element> elements = new ArrayList<>(chunk.count());
        while (buffer.hasRemaining()) {
            byte[][] words = new byte[buffer.getInt()][];
            for (int i = 0; i < words.length; i++) {
                words[i] = new byte[buffer.getInt()];
                buffer.get(words[i]);
            }
            elements.add(new Element(words));
        }
        return elements;
    }

    private static UncheckedIOException failure(IOException cause) {
        return new UncheckedIOException(new IOException(
                "a large value needs a temporary file in " + System.getProperty("java.io.tmpdir") + " ("
                        + cause.getMessage() + "); name another directory with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR",
                cause));
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
