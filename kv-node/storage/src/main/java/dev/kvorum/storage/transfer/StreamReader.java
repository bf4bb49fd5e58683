package dev.kvorum.storage.transfer;

import dev.kvorum.core.version.Limits;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.rocksdb.RocksDBException;

/** Puts the records of the {@link StreamForm} together from chunks that were cut anywhere. */
final class StreamReader {

    /** Merges can make an object larger than its limit. This only keeps a wrong length from exhausting the heap. */
    private static final int MAX_OBJECT_BYTES = 32 * Limits.MAX_OBJECT_BYTES;

    /** Each copy out of a direct buffer is dear until the JIT has optimised it, so chunks pass through an array. */
    private final byte[] window = new byte[16 << 10];

    private final Receiver receiver;
    private final byte[] header = new byte[StreamForm.HEADER_BYTES];
    private final ByteBuffer lengths = ByteBuffer.wrap(header);
    private final CRC32C keysChecksum = new CRC32C();
    private Part awaited = Part.FORM;
    private byte[] part = new byte[1];
    private int filled;
    private byte[] key = {};

    /** Gets each stored key with its encoded object, and may keep both arrays. */
    @FunctionalInterface
    interface Receiver {
        void receive(byte[] key, byte[] object) throws IOException, RocksDBException;
    }

    private enum Part {
        FORM,
        HEADER,
        KEY,
        OBJECT,
        NOTHING
    }

    StreamReader(Receiver receiver) {
        this.receiver = receiver;
    }

    /**
     * Reads all remaining bytes of the chunk.
     *
     * @throws MalformedException if they do not continue an export
     */
    void read(ByteBuffer chunk) throws IOException, RocksDBException {
        while (chunk.hasRemaining()) {
            int length = Math.min(window.length, chunk.remaining());
            chunk.get(window, 0, length);
            readWindow(length);
        }
    }

    private void readWindow(int end) throws IOException, RocksDBException {
        for (int at = 0; at < end; ) {
            int length = Math.min(part.length - filled, end - at);
            System.arraycopy(window, at, part, filled, length);
            at += length;
            filled += length;
            if (filled == part.length) {
                onPart();
            }
        }
    }

    /** @throws MalformedException if the end of the export has not come */
    void checkEnded() {
        if (awaited != Part.NOTHING) {
            throw new MalformedException("the stream is cut off");
        }
    }

    private void onPart() throws IOException, RocksDBException {
        switch (awaited) {
            case FORM -> onForm(part[0]);
            case HEADER -> onHeader(lengths.getShort(0), lengths.getInt(Short.BYTES));
            case KEY -> {
                key = part;
                keysChecksum.update(key);
                await(Part.OBJECT, new byte[lengths.getInt(Short.BYTES)]);
            }
            case OBJECT -> {
                receiver.receive(key, part);
                await(Part.HEADER, header);
            }
            case NOTHING -> throw new MalformedException("bytes follow the end of the stream");
        }
    }

    private void onForm(byte form) {
        if (form != StreamForm.FORM) {
            throw new MalformedException("a stream in form " + form + ", this node reads form " + StreamForm.FORM);
        }
        await(Part.HEADER, header);
    }

    private void onHeader(short keyBytes, int objectBytes) {
        if (keyBytes == StreamForm.END) {
            onEnd(objectBytes);
        } else if (keyBytes < StoredKey.LEAST_BYTES || keyBytes > StoredKey.MAX_BYTES) {
            throw new MalformedException("a stored key of " + keyBytes + " bytes");
        } else if (objectBytes <= 0 || objectBytes > MAX_OBJECT_BYTES) {
            throw new MalformedException("an object of " + objectBytes + " bytes");
        } else {
            await(Part.KEY, new byte[keyBytes]);
        }
    }

    private void onEnd(int checksum) {
        if (checksum != (int) keysChecksum.getValue()) {
            throw new MalformedException("the keys do not match their checksum");
        }
        end();
    }

    /** Expects no more bytes. */
    void end() {
        await(Part.NOTHING, new byte[1]);
    }

    private void await(Part next, byte[] into) {
        awaited = next;
        part = into;
        filled = 0;
    }
}
