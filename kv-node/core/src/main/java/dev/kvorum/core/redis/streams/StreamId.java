package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.ordered.End;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/** The id of a stream's entry. Both numbers are unsigned. */
record StreamId(long ms, long sequence) {

    static final int BYTES = 2 * Long.BYTES;
    static final StreamId LOWEST = new StreamId(0, 0);
    static final StreamId HIGHEST = new StreamId(-1, -1);

    private static final int MAX_CHARS = 127;

    static StreamId parse(String text) {
        return parse(text, 0);
    }

    static StreamId parse(String text, long missingSequence) {
        int dash = text.indexOf('-');
        if (text.length() > MAX_CHARS || text.chars().anyMatch(c -> c > '9')) {
            throw invalid();
        }
        try {
            long ms = Long.parseUnsignedLong(dash < 0 ? text : text.substring(0, dash));
            return new StreamId(ms, dash < 0 ? missingSequence : Long.parseUnsignedLong(text.substring(dash + 1)));
        } catch (NumberFormatException _) {
            throw invalid();
        }
    }

    /** The ids from this word to the last. */
    static List<StreamId> parseAll(Words words, int from) {
        return IntStream.range(from, words.size())
                .mapToObj(at -> parse(words.text(at)))
                .toList();
    }

    /** Reads one end of a range, as the first or last id that lies within it. */
    static StreamId bound(String text, End side) {
        if (text.equals("-") || text.equals("+")) {
            return text.equals("-") ? LOWEST : HIGHEST;
        }
        long missingSequence = side == End.FIRST ? 0 : -1;
        if (!text.startsWith("(")) {
            return parse(text, missingSequence);
        }
        StreamId outside = parse(text.substring(1), missingSequence);
        if (outside.equals(side == End.FIRST ? HIGHEST : LOWEST)) {
            throw new CommandError("ERR invalid " + (side == End.FIRST ? "start" : "end") + " ID for the interval");
        }
        return side == End.FIRST ? outside.next() : outside.previous();
    }

    static StreamId read(ByteBuffer bytes) {
        return new StreamId(bytes.getLong(), bytes.getLong());
    }

    byte[] bytes() {
        return ByteBuffer.allocate(BYTES).putLong(ms).putLong(sequence).array();
    }

    boolean isAfter(StreamId other) {
        return (ms == other.ms ? Long.compareUnsigned(sequence, other.sequence) : Long.compareUnsigned(ms, other.ms))
                > 0;
    }

    StreamId next() {
        return new StreamId(sequence == -1 ? ms + 1 : ms, sequence + 1);
    }

    private StreamId previous() {
        return new StreamId(sequence == 0 ? ms - 1 : ms, sequence - 1);
    }

    Answer answer() {
        return Answer.bulk(Long.toUnsignedString(ms) + "-" + Long.toUnsignedString(sequence));
    }

    private static CommandError invalid() {
        return new CommandError("ERR Invalid stream ID specified as stream command argument");
    }
}
