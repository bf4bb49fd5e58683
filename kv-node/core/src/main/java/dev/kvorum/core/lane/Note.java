package dev.kvorum.core.lane;

import java.util.Arrays;

/**
 * A small record that a machine keeps on its node's disk beside the objects: a hint, or the time up to which a shard's
 * tombstones may be removed (its horizon). Notes are sorted by name, as unsigned bytes. The first byte of the name says
 * which kind it is.
 *
 * @param content empty to delete the note
 */
@SuppressWarnings("ArrayRecordComponent") // nobody compares these records
public record Note(byte[] name, byte[] content) {
    public static final byte HORIZON = 1;
    public static final byte HINT = 2;

    public Note deleted() {
        return new Note(name, new byte[0]);
    }

    public int sizeBytes() {
        return name.length + content.length;
    }

    /** The names from {@code from} to {@code to}, exclusive. */
    public record Range(byte[] from, byte[] to) {
        /** All names that begin with these bytes, of which the first is the kind. */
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
