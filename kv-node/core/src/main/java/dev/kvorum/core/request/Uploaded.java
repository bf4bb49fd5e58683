package dev.kvorum.core.request;

import dev.kvorum.core.version.Kind;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Operation.Put} of a chunked string holds in place of its bytes, which are sent ahead of it.
 *
 * @param id at the client's node it names a scratch file, and at the leader the chunks and their anchor
 * @param checksum of the bytes, so that a receipt can tell a retry from another value
 */
public record Uploaded(long id, int length, int chunkBytes, int checksum) {

    /** No stored value with links begins with this byte. */
    private static final int MARK = 0;

    /** Null unless the operation is such a put. That of a restore has the stored value instead. */
    public static @Nullable Uploaded of(Operation operation) {
        if (operation.plain() instanceof Operation.Put put && put.kind() == Kind.CHUNKED && put.value()[0] == MARK) {
            WireReader in = new WireReader(put.value(), 1, put.value().length - 1);
            return new Uploaded(in.getLong(), in.getInt(), in.getInt(), in.getInt());
        }
        return null;
    }

    public Uploaded withId(long other) {
        return new Uploaded(other, length, chunkBytes, checksum);
    }

    public int chunks() {
        return Math.ceilDiv(length, chunkBytes);
    }

    public byte[] toBytes() {
        return new WireWriter()
                .putByte(MARK)
                .putLong(id)
                .putInt(length)
                .putInt(chunkBytes)
                .putInt(checksum)
                .toBytes();
    }

    /** The same put, with or without its previous value, for this string. */
    public Operation.Write in(Operation write) {
        Operation.Put like = (Operation.Put) write.plain();
        var put = new Operation.Put(Kind.CHUNKED, like.contentType(), toBytes(), like.expiry(), like.condition());
        return write instanceof Operation.WithPrevious ? new Operation.WithPrevious(put) : put;
    }
}
