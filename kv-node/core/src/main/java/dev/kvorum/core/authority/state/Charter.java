package dev.kvorum.core.authority.state;

import dev.kvorum.core.authority.command.Texts;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * The properties that a cluster gets from its bootstrap document and keeps for life. Only the generation changes later.
 *
 * @param generation grows by one with each recovery by force
 * @param documentHash the hash of the bootstrap document, to recognise it when it is sent again
 */
public record Charter(
        String clusterId,
        long generation,
        int factor,
        Level read,
        Level write,
        Durability durability,
        long documentHash) {

    /** A placeholder for the time before the first log entry has founded the cluster. */
    static final Charter NONE = new Charter("", 0, 0, Level.ONE, Level.ONE, Durability.FSYNC, 0);

    public static Charter of(Bootstrap document) {
        return new Charter(
                document.clusterId(),
                document.generation(),
                document.factor(),
                document.read(),
                document.write(),
                document.durability(),
                document.contentHash());
    }

    public Charter recovered(long next) {
        return new Charter(clusterId, next, factor, read, write, durability, documentHash);
    }

    /** The salt of passwords. The document holds the random ids of the first nodes, so no two clusters share it. */
    public String salt() {
        return clusterId + "/" + Long.toHexString(documentHash);
    }

    static Charter read(WireReader in) {
        return new Charter(
                Texts.read(in, Texts.MAX_NAME_BYTES),
                in.getVar(),
                Texts.smallNumber(in),
                Level.parse(Texts.read(in, 16)),
                Level.parse(Texts.read(in, 16)),
                Durability.parse(Texts.read(in, 16)),
                in.getLong());
    }

    void write(WireWriter out) {
        out.putText(clusterId).putVar(generation).putVar(factor);
        out.putText(read.toString()).putText(write.toString()).putText(durability.toString());
        out.putLong(documentHash);
    }
}
