package dev.kvorum.core.consensus.log;

import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * One entry of the replicated log. The leader that makes the entry computes its checksum; every replica checks it when
 * it reads the entry from the network or a disk.
 *
 * @param index from 1 on, without gaps
 * @param term of the leader that made the entry; never changes
 * @param payload a command of the replicated state machine, or a {@link Configuration}; empty for a no-op; not copied
 * @param checksum CRC-32C over everything else
 */
@SuppressWarnings("ArrayRecordComponent") // equals() below compares the content
public record Entry(long index, long term, Kind kind, byte[] payload, int checksum) {

    /** What an entry is for. The ordinal is the code on the wire and on disk, so constants may only be appended. */
    public enum Kind {
        /** A command for the replicated state machine. */
        COMMAND,
        /**
         * An empty entry, the first one of each term. A leader may commit entries of earlier terms only together with
         * one of its own term, so it appends this one at once.
         */
        NO_OP,
        /** The replicas that belong to the group from this entry on. */
        CONFIGURATION
    }

    /** Makes a new entry and computes its checksum. */
    public static Entry of(Position position, Kind kind, byte[] payload) {
        long index = position.index();
        long term = position.term();
        return new Entry(index, term, kind, payload, checksumOf(index, term, kind, payload));
    }

    public Position position() {
        return new Position(index, term);
    }

    /** Whether the content still matches the checksum that the leader computed. */
    public boolean isIntact() {
        return checksum == checksumOf(index, term, kind, payload);
    }

    private static int checksumOf(long index, long term, Kind kind, byte[] payload) {
        WireWriter head = new WireWriter(24).putLong(index).putLong(term).putEnum(kind);
        CRC32C crc = new CRC32C();
        crc.update(head.array(), 0, head.size());
        crc.update(payload, 0, payload.length);
        return (int) crc.getValue();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Entry that
                && index == that.index
                && term == that.term
                && kind == that.kind
                && checksum == that.checksum
                && Arrays.equals(payload, that.payload);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(index) * 31 + checksum;
    }

    @Override
    public String toString() {
        return position() + " " + kind + " of " + payload.length + " bytes";
    }
}
