package dev.kvorum.core.lane;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.List;

/**
 * A small record in the store beside the objects: for example a hint, a horizon or a staged write. Notes are sorted by
 * name, as unsigned bytes. The first byte of the name says which kind it is.
 *
 * @param content empty to delete the note
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is never called, so arrays compared by identity do no harm
public record Note(byte[] name, byte[] content) {
    public static final byte HORIZON = 1;
    public static final byte HINT = 2;

    /** Marks slots whose objects are left from a move that a recovery by force has forgotten. */
    public static final byte STRAY = 3;

    /** A write of a shard that the node is still copying. The slot follows the kind, so a split changes no name. */
    public static final byte STAGED = 4;

    /** The last epoch in which the node may have reported its copy of a shard, and so must not stage its writes. */
    public static final byte OPEN = 5;

    /** What a replica has promised to the leaders of a shard and its journal, or a partial round of that. */
    public static final byte JOURNAL = 6;

    /** The kinds of notes that lanes need at their start. There are few of them. */
    public static final List<Byte> RESTORED = List.of(HORIZON, STRAY, OPEN, JOURNAL);

    public Note deleted() {
        return new Note(name, new byte[0]);
    }

    public int sizeBytes() {
        return name.length + content.length;
    }

    /** A range of names of notes, from {@code from} inclusive to {@code to} exclusive. */
    public record Range(byte[] from, byte[] to) {
        /**
         * The range of the notes whose names begin with this prefix. Its first byte selects the kind of note, such as
         * {@link #HINT}.
         */
        public static Range of(byte... prefix) {
            int length = prefix.length;
            while (prefix[length - 1] == -1) {
                length--;
            }
            byte[] to = Arrays.copyOf(prefix, length);
            to[length - 1]++;
            return new Range(prefix, to);
        }

        /** The range of the staged writes of these slots. */
        public static Range staged(SlotRange slots) {
            return new Range(
                    new WireWriter().putByte(STAGED).putShort(slots.first()).toBytes(),
                    new WireWriter().putByte(STAGED).putShort(slots.end()).toBytes());
        }

        public Range after(Note last) {
            return new Range(Arrays.copyOf(last.name, last.name.length + 1), to);
        }
    }
}
