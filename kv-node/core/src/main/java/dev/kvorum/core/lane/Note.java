package dev.kvorum.core.lane;

import java.util.Arrays;

/**
 * A small record in the store beside the objects: a hint, a horizon or the mark of a stray. Notes are sorted by name,
 * as unsigned bytes. The first byte of the name says which kind it is.
 *
 * @param content empty to delete the note
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is never called, so arrays compared by identity do no harm
public record Note(byte[] name, byte[] content) {
    public static final byte HORIZON = 1;
    public static final byte HINT = 2;

    /** Marks slots whose objects are left from a move that a recovery by force has forgotten. */
    public static final byte STRAY = 3;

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

        public Range after(Note last) {
            return new Range(Arrays.copyOf(last.name, last.name.length + 1), to);
        }
    }
}
