package dev.kvorum.core.lane.view;

import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client's node wants of one shard's part of a view. */
public sealed interface ViewRead {

    /**
     * A page of the names that match the filter, and are live at this time.
     *
     * @param from the page's first key; null for the start of the shard
     */
    record Names(KeyFilter filter, long nowMs, @Nullable Key from) implements ViewRead {}

    /**
     * The objects of these keys.
     *
     * @param maxBytes the answer ends before a value that would exceed it; with 0 all come, but without their values
     */
    record Objects(List<Key> keys, int maxBytes) implements ViewRead {}

    /** Messages carry the ordinal. */
    enum Lease implements ViewRead {
        RENEW,
        /** One of the readers is done. */
        RELEASE
    }

    static ViewRead read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 0 -> new Names(KeyFilter.read(in), in.getVar(), in.getByte() == 0 ? null : Key.read(in));
            case 1 -> new Objects(in.getList(2, Key::read), (int) in.getVar());
            case 2 -> in.getEnum(Lease.values());
            default -> throw new MalformedException("unknown read of a view " + kind);
        };
    }

    default void write(WireWriter out) {
        switch (this) {
            case Names(KeyFilter filter, long nowMs, Key from) -> {
                filter.write(out.putByte(0));
                out.putVar(nowMs).putByte(from == null ? 0 : 1);
                if (from != null) {
                    from.write(out);
                }
            }
            case Objects(List<Key> keys, int maxBytes) -> {
                out.putByte(1).putList(keys, key -> key.write(out));
                out.putVar(maxBytes);
            }
            case Lease lease -> out.putByte(2).putEnum(lease);
        }
    }
}
