package dev.kvorum.core.request;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * What the changes of a request need of a full disk or bucket.
 *
 * @param bytes what a consumer adds; 0 for all other uses
 */
public record Growth(DiskUse use, long bytes) {
    public static final Growth READS = new Growth(DiskUse.READS, 0);
    public static final Growth SHRINKS = new Growth(DiskUse.SHRINKS, 0);
    public static final Growth GROWS = new Growth(DiskUse.GROWS, 0);

    /** Of two requests that commit together. */
    public Growth plus(Growth other) {
        if (equals(GROWS) || other.equals(GROWS)) {
            return GROWS;
        }
        if (bytes + other.bytes > 0) {
            return new Growth(DiskUse.CONSUMES, bytes + other.bytes);
        }
        return equals(READS) ? other : this;
    }

    void write(WireWriter out) {
        out.putEnum(use);
        if (use == DiskUse.CONSUMES) {
            out.putVar(bytes);
        }
    }

    static Growth read(WireReader in) {
        DiskUse use = in.getEnum(DiskUse.values());
        return new Growth(use, use == DiskUse.CONSUMES ? in.getVar() : 0);
    }
}
