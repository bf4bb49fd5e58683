package dev.kvorum.server.scratch;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.request.Uploaded;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A large string on its way from a client's socket into a scratch file, where it waits for its upload to the leader. So
 * a slow client holds little memory, and nothing on other nodes. Used on one event loop.
 */
public final class IncomingValue {

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_UNWRITTEN = 2;

    /** A transaction may never end. */
    private static final int MAX_KEPT_MINUTES = 5;

    /** The buffers, and what the socket delivers before it is paused. */
    private static final int HEAP_BYTES = 5 * BUFFER_BYTES;

    private final ScratchFiles files;
    private final Scratch file;
    private final Channel client;
    private final Holding holding;
    private final Runnable onWritten;
    private final long id = ThreadLocalRandom.current().nextLong();
    private final CRC32C checksum = new CRC32C();

    /** One for each buffer that was written. Used only on the thread of the files. */
    private final List<Scratch.Extent> extents = new ArrayList<>();

    private byte[] buffer = new byte[BUFFER_BYTES];
    private int buffered;
    private int length;
    private int unwritten;
    private @Nullable ScheduledFuture<?> expiry;
    private volatile boolean hasFailed;

    private IncomingValue(ScratchFiles files, Holding holding, Channel client, Runnable onWritten) {
        this.client = client;
        this.files = files;
        this.file = files.newUploadFile();
        this.holding = holding;
        this.onWritten = onWritten;
    }

    /**
     * Returns null if the node has no memory for it. The caller must {@link #release} the value in the end.
     *
     * @param onWritten is called when the value is no longer {@linkplain #isBehind behind}
     */
    public static @Nullable IncomingValue begin(ScratchFiles files, Budget budget, Channel client, Runnable onWritten) {
        Holding holding = new Holding(budget.clients());
        return holding.tryResize(HEAP_BYTES) ? new IncomingValue(files, holding, client, onWritten) : null;
    }

    public int length() {
        return length;
    }

    /** Whether the caller must stop reading from its socket. */
    public boolean isBehind() {
        return unwritten > MAX_UNWRITTEN;
    }

    public void append(byte[] bytes, int from, int count) {
        checksum.update(bytes, from, count);
        length += count;
        for (int done = 0; done < count; ) {
            int more = Math.min(count - done, BUFFER_BYTES - buffered);
            System.arraycopy(bytes, from + done, buffer, buffered, more);
            buffered += more;
            done += more;
            if (buffered == BUFFER_BYTES) {
                write(buffer);
                buffer = new byte[BUFFER_BYTES];
            }
        }
    }

    /** After a failure the rest is discarded, and {@link #read} fails. */
    private void write(byte[] bytes) {
        buffered = 0;
        unwritten++;
        files.call(() -> {
                    try {
                        if (!hasFailed) {
                            extents.add(file.append(bytes));
                        }
                    } catch (UncheckedIOException _) {
                        hasFailed = true;
                        file.close();
                    }
                    return hasFailed;
                })
                .onComplete(_ -> {
                    if (--unwritten == 0 && expiry != null) {
                        holding.release();
                    }
                    if (unwritten == MAX_UNWRITTEN) {
                        onWritten.run();
                    }
                });
    }

    /**
     * All bytes have arrived. A put with the result in place of its value finds this through {@link ScratchFiles#find}.
     */
    public Uploaded end() {
        expiry = client.eventLoop().schedule(this::release, MAX_KEPT_MINUTES, TimeUnit.MINUTES);
        write(Arrays.copyOf(buffer, buffered));
        buffer = new byte[0];
        files.incoming.put(id, this);
        return new Uploaded(id, length, ChunkedString.CHUNK_BYTES, (int) checksum.getValue());
    }

    /** The bytes between two offsets, in pieces of this size. Fails if the disk was full, or has damaged them. */
    public Future<List<byte[]>> read(int from, int to, int pieceBytes) {
        return files.call(() -> IntStream.iterate(from, at -> at < to, at -> at + pieceBytes)
                .mapToObj(at -> piece(at, Math.min(at + pieceBytes, to)))
                .toList());
    }

    private byte[] piece(int from, int to) {
        if (hasFailed) {
            throw new UncheckedIOException(new IOException("the value could not be written"));
        }
        ByteBuffer piece = ByteBuffer.allocate(to - from);
        for (int at = from; at < to; at = from + piece.position()) {
            byte[] written = file.read(extents.get(at / BUFFER_BYTES));
            piece.put(written, at % BUFFER_BYTES, Math.min(piece.remaining(), BUFFER_BYTES - at % BUFFER_BYTES));
        }
        return piece.array();
    }

    /**
     * False once it is released, or its client has stopped sending. That client has probably given up and gone, and the
     * write must not replace what it writes next.
     */
    public boolean isWanted() {
        return files.incoming.containsKey(id)
                && client.isActive()
                && !(client instanceof DuplexChannel socket && socket.isInputShutdown());
    }

    public void release() {
        if (expiry != null) {
            expiry.cancel(false);
        }
        files.incoming.remove(id);
        holding.release();
        file.close();
    }
}
