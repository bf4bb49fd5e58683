package dev.kvorum.core.backup.log;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The end of the log in the store.
 *
 * @param last the last manifest that is written; null if the next one begins a log
 * @param pointMs the time of the newest restorable point, also of one from before a gap; 0 if there is none. While
 *     nothing changes, it is later than the last manifest
 * @param rangeFromMs the time of the first point of the range that ends with that one; 0 after a gap
 * @param lacksBuckets whether the next manifest must list the buckets
 */
public record Tail(@Nullable PointName last, long pointMs, long rangeFromMs, boolean lacksBuckets) {

    static final Tail NONE = new Tail(null, 0, 0, true);

    /** The time of the newest point, unless that is known to have a manifest; then 0. */
    long idleUntilMs() {
        return last != null && last.timeMs() == pointMs ? 0 : pointMs;
    }

    Tail broken() {
        return new Tail(null, pointMs, 0, true);
    }

    Tail withoutBuckets() {
        return new Tail(last, pointMs, rangeFromMs, true);
    }

    static Tail read(WireReader in) {
        return new Tail(in.getByte() == 0 ? null : PointName.read(in), in.getVar(), in.getVar(), in.getByte() != 0);
    }

    void write(WireWriter out) {
        out.putByte(last == null ? 0 : 1);
        if (last != null) {
            last.write(out);
        }
        out.putVar(pointMs).putVar(rangeFromMs).putByte(lacksBuckets ? 1 : 0);
    }
}
