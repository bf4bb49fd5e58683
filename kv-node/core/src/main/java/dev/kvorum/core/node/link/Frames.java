package dev.kvorum.core.node.link;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles the frames of one connection from the pieces that the network delivers. A frame is the length of what
 * follows (u32), a CRC-32C of what follows it (u32), and the content. Not thread-safe.
 *
 * <p>Throws {@link MalformedException} if the bytes are not valid frames; the connection cannot be used after that.
 */
public final class Frames {

    /**
     * The longest frame accepted, in bytes. This is far more than one iteration of an event loop produces, and far less
     * than would exhaust memory.
     */
    public static final int MAX_BYTES = 40 << 20;

    /** The size of the length and the checksum before the content of a frame. */
    static final int PREFIX_BYTES = 8;

    /** A larger buffer is given up after its frame, or each link would keep the size of its largest answer. */
    private static final int MAX_KEPT_BYTES = 1 << 20;

    private final CRC32C checksum = new CRC32C();
    private byte[] bytes = new byte[4_096];
    private int start;
    private int end;

    /**
     * Builds one frame for a connection between nodes: a length and a checksum, followed by the bytes that {@code
     * content} writes. Returns a new array, which the caller may keep.
     */
    public static byte[] frame(Consumer<WireWriter> content) {
        WireWriter out = new WireWriter();
        out.putLong(0);
        content.accept(out);
        seal(out, new CRC32C());
        return out.toBytes();
    }

    /** Fills in the length and the checksum of a frame once its content is complete. */
    static void seal(WireWriter out, CRC32C crc) {
        crc.reset();
        crc.update(out.array(), PREFIX_BYTES, out.size() - PREFIX_BYTES);
        out.setInt(0, out.size() - Integer.BYTES);
        out.setInt(Integer.BYTES, (int) crc.getValue());
    }

    /** Appends bytes that were received on the connection. */
    public void feed(byte[] piece) {
        makeRoom(piece.length);
        System.arraycopy(piece, 0, bytes, end, piece.length);
        end += piece.length;
    }

    /** The content of the next frame, valid until the next {@link #feed}; null until all its bytes have arrived. */
    public @Nullable WireReader next() {
        if (end - start < PREFIX_BYTES) {
            return null;
        }
        WireReader prefix = new WireReader(bytes, start, PREFIX_BYTES);
        int length = prefix.getInt();
        if (length < Integer.BYTES || length > MAX_BYTES) {
            throw new MalformedException("a frame of " + length + " bytes");
        }
        if (end - start < Integer.BYTES + length) {
            return null;
        }
        int expected = prefix.getInt();
        int from = start + PREFIX_BYTES;
        checksum.reset();
        checksum.update(bytes, from, length - Integer.BYTES);
        if ((int) checksum.getValue() != expected) {
            throw new MalformedException("a frame of " + length + " bytes whose checksum does not match");
        }
        start += Integer.BYTES + length;
        var content = new WireReader(bytes, from, length - Integer.BYTES);
        if (bytes.length > MAX_KEPT_BYTES && end - start < MAX_KEPT_BYTES / 2) {
            moveTo(new byte[MAX_KEPT_BYTES / 2]);
        }
        return content;
    }

    private void makeRoom(int more) {
        if (start == end) {
            start = 0;
            end = 0;
        }
        if (bytes.length - end < more) {
            int held = end - start;
            int capacity = held + more + Math.min(held + more, MAX_KEPT_BYTES);
            if (held >= MAX_KEPT_BYTES) {
                // Growing in steps would copy a large frame many times.
                int announced = new WireReader(bytes, start, Integer.BYTES).getInt();
                capacity = Math.max(capacity, Math.min(announced, MAX_BYTES) + MAX_KEPT_BYTES / 2);
            }
            moveTo(capacity <= bytes.length ? bytes : new byte[capacity]);
        }
    }

    private void moveTo(byte[] target) {
        System.arraycopy(bytes, start, target, 0, end - start);
        bytes = target;
        end -= start;
        start = 0;
    }
}
