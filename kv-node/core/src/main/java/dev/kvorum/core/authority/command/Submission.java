package dev.kvorum.core.authority.command;

import dev.kvorum.core.wire.Checksum;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * A command as it is sent to the Raft leader and written to the log.
 *
 * @param id the same in every retry, so that duplicates can be recognised
 * @param basis the last log index that the sender had applied when it first sent the command. If stored answers after
 *     this index were dropped, a duplicate could go unnoticed, so a command that must not run twice is refused
 * @param session the session of the operator that sent the command; 0 for nodes and for people
 */
public record Submission(CommandId id, long basis, long session, Command command) {

    /** The version of the format that this code writes, and the only one that it reads. */
    public static final int VERSION = 1;

    /** The longest log entry, in bytes; a longer one is refused before it is proposed. */
    public static final int MAX_BYTES = 1 << 20;

    /** The binary form of this log entry: equal submissions have equal bytes. */
    public byte[] encode() {
        WireWriter out = new WireWriter();
        out.putByte(VERSION);
        id.write(out);
        out.putVar(basis).putVar(session);
        CommandCodec.write(command, out);
        return out.putInt(Checksum.of(out.array(), 0, out.size())).toBytes();
    }

    /**
     * Reads a log entry that fills the whole array.
     *
     * @throws MalformedException when the bytes are anything but exactly one entry
     */
    public static Submission decode(byte[] bytes) {
        int end = bytes.length - Integer.BYTES;
        if (end < 1
                || bytes.length > MAX_BYTES
                || new WireReader(bytes, end, Integer.BYTES).getInt() != Checksum.of(bytes, 0, end)) {
            throw new MalformedException("a command of " + bytes.length + " bytes with a wrong checksum or length");
        }
        WireReader in = new WireReader(bytes, 0, end);
        int version = in.getByte();
        if (version != VERSION) {
            throw new MalformedException("a command of version " + version + ", this node reads " + VERSION);
        }
        try {
            Submission read = new Submission(CommandId.read(in), in.getVar(), in.getVar(), CommandCodec.read(in));
            in.end();
            return read;
        } catch (IllegalArgumentException outOfBounds) {
            throw new MalformedException("a command: " + outOfBounds.getMessage());
        }
    }

    /**
     * A 64-bit hash of the command and its sender's {@code session}. When a command id appears in the Raft log again,
     * this hash tells a retry from a different command that reuses the id.
     */
    public long digest() {
        WireWriter out = new WireWriter();
        out.putVar(session);
        CommandCodec.write(command, out);
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < out.size(); i++) {
            hash = (hash ^ (out.array()[i] & 0xFF)) * 0x100000001B3L;
        }
        return hash;
    }
}
