package dev.kvorum.backup;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/** A batch of the change log, encoded in the store's order. Only the process that has written it reads it. */
sealed interface Run {

    /** The bucket, and the lengths of key and object. */
    int HEAD_BYTES = 3 * Integer.BYTES;

    int READ_BYTES = 4 << 10;

    long sizeBytes();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record InMemory(byte[] bytes) implements Run {
        @Override
        public long sizeBytes() {
            return bytes.length;
        }
    }

    record InFile(Path file, long offset, long sizeBytes, long checksum) implements Run {}

    /** The objects of a batch, ready to be written. */
    record Sorted(List<Map.Entry<Key, KvObject>> entries, long sizeBytes) {

        static Sorted of(Map<Key, KvObject> objects) {
            List<Map.Entry<Key, KvObject>> entries = new ArrayList<>(objects.entrySet());
            entries.sort(Map.Entry.comparingByKey(Key.STORE_ORDER));
            long sizeBytes = 0;
            for (var entry : entries) {
                sizeBytes += (long) HEAD_BYTES
                        + entry.getKey().bytes().length
                        + entry.getValue().sizeBytes();
            }
            return new Sorted(entries, sizeBytes);
        }

        void write(OutputStream out) throws IOException {
            ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
            for (var entry : entries) {
                byte[] key = entry.getKey().bytes();
                byte[] object = entry.getValue().encode();
                head.clear().putInt(entry.getKey().bucket()).putInt(key.length).putInt(object.length);
                out.write(head.array());
                out.write(key);
                out.write(object);
            }
        }
    }

    /** Reads a run. It holds only the present key, so that many can be merged whatever the size of their objects. */
    final class Cursor {

        private final Run run;
        private final CRC32C checksum = new CRC32C();
        private final DataInputStream in;
        private long leftBytes;
        private int objectBytes;

        Cursor(InMemory run) {
            this.run = run;
            this.leftBytes = run.sizeBytes();
            this.in = new DataInputStream(new ByteArrayInputStream(run.bytes()));
        }

        Cursor(InFile run, FileChannel file) {
            this.run = run;
            this.leftBytes = run.sizeBytes();
            var checked = new CheckedInputStream(new Extent(file, run.offset(), run.sizeBytes()), checksum);
            this.in = new DataInputStream(new BufferedInputStream(checked, Math.clamp(leftBytes, 1, READ_BYTES)));
        }

        /** Null at the end. Only then is it known that what came before was intact. */
        @Nullable
        Key nextKey() throws IOException {
            if (leftBytes == 0) {
                if (run instanceof InFile stored && stored.checksum() != checksum.getValue()) {
                    throw new MalformedException("it has a wrong checksum");
                }
                return null;
            }
            int bucket = in.readInt();
            int keyBytes = in.readInt();
            objectBytes = in.readInt();
            leftBytes -= (long) HEAD_BYTES + keyBytes + objectBytes;
            if (keyBytes < 0 || keyBytes > Key.MAX_BYTES || objectBytes < 0 || leftBytes < 0) {
                throw new MalformedException("an entry has a wrong length");
            }
            return new Key(bucket, take(keyBytes));
        }

        /** Must be called once for each key. */
        KvObject object() throws IOException {
            return KvObject.decode(take(objectBytes));
        }

        private byte[] take(int length) throws IOException {
            byte[] bytes = new byte[length];
            in.readFully(bytes);
            return bytes;
        }
    }

    /** A part of a file, whose descriptor it shares with others. */
    final class Extent extends InputStream {

        private final FileChannel file;
        private final long end;
        private long position;

        private Extent(FileChannel file, long offset, long sizeBytes) {
            this.file = file;
            this.position = offset;
            this.end = offset + sizeBytes;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        /** The channel would keep a direct buffer as large as the largest read. */
        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (position == end) {
                return -1;
            }
            int wanted = (int) Math.min(Math.min(length, Carrier.BUFFER_BYTES), end - position);
            int read = file.read(ByteBuffer.wrap(into, offset, wanted), position);
            if (read < 0) {
                throw new EOFException("it ends too early");
            }
            position += read;
            return read;
        }
    }
}
