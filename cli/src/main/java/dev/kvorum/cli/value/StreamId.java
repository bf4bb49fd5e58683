package dev.kvorum.cli.value;

/** The id of a stream's entry. Both numbers are unsigned. */
public record StreamId(long ms, long sequence) implements Comparable<StreamId> {

    public static final StreamId LOWEST = new StreamId(0, 0);

    /** Throws {@link NumberFormatException} unless the text looks like {@code 5-0}. */
    public static StreamId parse(String text) {
        int dash = text.indexOf('-');
        if (dash < 0) {
            throw new NumberFormatException("an id has two numbers");
        }
        return new StreamId(
                Long.parseUnsignedLong(text.substring(0, dash)), Long.parseUnsignedLong(text.substring(dash + 1)));
    }

    public StreamId next() {
        return new StreamId(sequence == -1 ? ms + 1 : ms, sequence + 1);
    }

    public boolean isAfter(StreamId other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(StreamId other) {
        return ms != other.ms ? Long.compareUnsigned(ms, other.ms) : Long.compareUnsigned(sequence, other.sequence);
    }

    @Override
    public String toString() {
        return Long.toUnsignedString(ms) + "-" + Long.toUnsignedString(sequence);
    }
}
