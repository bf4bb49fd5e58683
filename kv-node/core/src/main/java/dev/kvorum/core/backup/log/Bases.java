package dev.kvorum.core.backup.log;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The backups on which the present log builds. A gap leaves none.
 *
 * @param isSound whether enough nodes have recorded since the last gap, so that a backup that begins now is a base
 * @param running such a backup, until it ends
 * @param newest the last one that has completed
 * @param bytesSince the size of the files that were uploaded since then
 */
public record Bases(
        boolean isSound,
        @Nullable Baseline running,
        @Nullable Baseline newest,
        long bytesSince) {

    static final Bases NONE = new Bases(false, null, null, 0);

    /** Whether a restore may ever need what the nodes record now. */
    boolean needFiles() {
        return running != null || newest != null;
    }

    static Bases read(WireReader in) {
        return new Bases(in.getByte() != 0, Baseline.read(in), Baseline.read(in), in.getVar());
    }

    void write(WireWriter out) {
        Baseline.write(running, out.putByte(isSound ? 1 : 0));
        Baseline.write(newest, out);
        out.putVar(bytesSince);
    }
}
