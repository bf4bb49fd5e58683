package dev.kvorum.core.request;

import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * What a write found and computed at the home.
 *
 * @param existed whether the key had a live value before
 * @param number the new number after an increment, and the new length after an append. After a change of expiry it is
 *     the former expiry, 0 for never
 * @param previous the former value, if there was one and {@link Operation.WithPrevious} asked for it
 * @param loadedBytes the size of all values that the key had
 */
public record Result(boolean existed, long number, @Nullable Sibling previous, int loadedBytes) {

    /** The result of a put or delete of a key that was never written. */
    public static final Result NOTHING = new Result(false, 0, null, 0);

    public void write(WireWriter out) {
        out.putByte((existed ? 1 : 0) | (previous == null ? 0 : 2))
                .putVar(number)
                .putVar(loadedBytes);
        if (previous != null) {
            out.putBytes(KvObject.ABSENT.overwriteAll(previous).encode());
        }
    }

    public static Result read(WireReader in) {
        int flags = in.getByte();
        long number = in.getVar();
        int loadedBytes = (int) in.getVar();
        Sibling previous =
                (flags & 2) == 0 ? null : KvObject.decode(in.getBytes()).latest();
        return new Result((flags & 1) != 0, number, previous, loadedBytes);
    }
}
