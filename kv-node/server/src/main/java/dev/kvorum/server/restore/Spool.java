package dev.kvorum.server.restore;

import dev.kvorum.core.redis.Scratch.Extent;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.storage.transfer.Scratch;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;

/** Keys and objects in store order, in two files. Filled first, then read. One thread. */
final class Spool implements AutoCloseable {

    /** A key with its object. */
    record Entry(Key key, KvObject object) {}

    private static final int MAX_ENCODED_KEY_BYTES = Key.MAX_BYTES + 16;

    /** A channel copies through direct memory of the size of each access, which its thread then keeps. */
    private static final int ACCESS_BYTES = 64 << 10;

    private static final int PLACE_BYTES = Long.BYTES + 3 * Integer.BYTES;

    private final FileChannel entries;

    /** Each entry's offset and length, the checksums of its beginning and of all of it, and one of these four. */
    private final FileChannel places;

    private final DataOutputStream entriesOut;
    private final DataOutputStream placesOut;
    private long count;
    private long endBytes;

    Spool(Scratch scratch) throws IOException {
        entries = open(scratch);
        try {
            places = open(scratch);
        } catch (IOException failed) {
            entries.close();
            throw failed;
        }
        entriesOut = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(entries)));
        placesOut = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(places)));
    }

    private static FileChannel open(Scratch scratch) throws IOException {
        return FileChannel.open(
                scratch.newFile(0), StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    void add(Key key, KvObject object) {
        var out = new WireWriter();
        key.write(out);
        out.putBytes(object.encode());
        byte[] beginning = Arrays.copyOf(out.array(), Math.min(out.size(), MAX_ENCODED_KEY_BYTES));
        byte[] place = ByteBuffer.allocate(PLACE_BYTES)
                .putLong(endBytes)
                .putInt(out.size())
                .putInt(checksum(beginning))
                .putInt(checksum(out.toBytes()))
                .array();
        endBytes += out.size();
        count++;
        try {
            for (int at = 0; at < out.size(); at += ACCESS_BYTES) {
                entriesOut.write(out.array(), at, Math.min(ACCESS_BYTES, out.size() - at));
            }
            placesOut.write(place);
            placesOut.writeInt(checksum(place));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static int checksum(byte[] bytes) {
        return Extent.of(0, bytes).checksum();
    }

    void flush() throws IOException {
        entriesOut.flush();
        placesOut.flush();
    }

    long count() {
        return count;
    }

    Entry get(long index) {
        WireReader in = at(index, Integer.MAX_VALUE);
        return new Entry(Key.read(in), KvObject.decode(in.getBytes()));
    }

    /** The key's value; no bytes if it has none. */
    byte[] valueOf(Key key) {
        long low = 0;
        long high = count;
        while (low < high) {
            long middle = (low + high) >>> 1;
            int order = Key.STORE_ORDER.compare(Key.read(at(middle, MAX_ENCODED_KEY_BYTES)), key);
            if (order == 0) {
                return Objects.requireNonNull(get(middle).object().latest()).value();
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return new byte[0];
    }

    private WireReader at(long index, int maxBytes) {
        ByteBuffer place =
                ByteBuffer.wrap(read(places, index * (PLACE_BYTES + Integer.BYTES), PLACE_BYTES + Integer.BYTES));
        new Extent(0, PLACE_BYTES, place.getInt(PLACE_BYTES)).verified(Arrays.copyOf(place.array(), PLACE_BYTES));
        long start = place.getLong();
        int length = place.getInt();
        int ofBeginning = place.getInt();
        var extent = new Extent(start, Math.min(maxBytes, length), maxBytes < length ? ofBeginning : place.getInt());
        return new WireReader(extent.verified(read(entries, start, extent.length())));
    }

    private static byte[] read(FileChannel file, long start, int length) {
        byte[] bytes = new byte[length];
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        try {
            while (buffer.position() < length) {
                buffer.limit(Math.min(length, buffer.position() + ACCESS_BYTES));
                if (file.read(buffer, start + buffer.position()) < 0) {
                    throw new EOFException();
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        try (entries) {
            places.close();
        }
    }
}
