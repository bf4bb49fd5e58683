package dev.kvorum.core.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a command answers, in the types of RESP3. The door writes the nearest type of RESP2 for older clients. */
@SuppressWarnings("ArrayRecordComponent") // Bulk compares its bytes itself
public sealed interface Answer {

    Answer OK = new Status("OK");
    Answer NIL = new Nil();
    Answer NIL_ARRAY = new NilArray();
    Answer EMPTY = new Array(List.of());
    Answer ZERO = new Int(0);
    Answer ONE = new Int(1);

    /** How deeply answers may be nested. */
    int MAX_DEPTH = 128;

    /** A simple string. */
    record Status(String text) implements Answer {}

    /** An error. The line begins with its code, such as {@code ERR}. */
    record Failure(String line) implements Answer {}

    /** An integer. */
    record Int(long value) implements Answer {}

    /** A double; in RESP2 the bulk string of {@link Numbers#format}. */
    record Real(double value) implements Answer {}

    /** A bulk string. */
    record Bulk(byte[] bytes) implements Answer {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Bulk that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return '"' + new String(bytes, UTF_8) + '"';
        }
    }

    /** The null that stands for a string. */
    record Nil() implements Answer {}

    /** The null that stands for an array. */
    record NilArray() implements Answer {}

    /** An array. */
    record Array(List<Answer> elements) implements Answer {}

    /** A set; in RESP2 an array. */
    record Members(List<Answer> elements) implements Answer {}

    /** A map, as names and values in turn; in RESP2 an array. */
    record Pairs(List<Answer> elements) implements Answer {}

    /** A boolean; in RESP2 1 or 0. */
    record Bool(boolean value) implements Answer {}

    /** A big number; in RESP2 a bulk string. */
    record BigNumber(String digits) implements Answer {}

    /** A text with a format of three letters; in RESP2 a bulk string. */
    record Verbatim(String format, Bulk text) implements Answer {}

    /**
     * A bulk string or a list that is too large for a reply. The client's node reads it in parts from the leader, and
     * passes them on.
     *
     * @param type its first byte in RESP3
     * @param count the bytes of the string, or the elements of the list
     * @param skippedBytes how much of the first part precedes the string
     * @param bucket the bucket number of the parts, which are hidden keys; 0 until the answer is placed {@link #in} one
     * @param revision a newer part has changed since a replica other than the leader has shown the string
     */
    record Streamed(char type, long count, int skippedBytes, int bucket, long revision, List<byte[]> parts)
            implements Answer {
        public boolean isString() {
            return type == '$';
        }

        public Streamed in(int hiddenBucket) {
            return new Streamed(type, count, skippedBytes, hiddenBucket, revision, parts);
        }
    }

    static Answer integer(long value) {
        return new Int(value);
    }

    static Answer real(double value) {
        return new Real(value);
    }

    static Answer error(String line) {
        return new Failure(line);
    }

    /** A bulk string, or nil for null. */
    static Answer bulk(byte @Nullable [] bytes) {
        return bytes == null ? NIL : new Bulk(bytes);
    }

    static Answer bulk(String text) {
        return new Bulk(text.getBytes(UTF_8));
    }

    static Answer array(List<Answer> elements) {
        return new Array(elements);
    }

    static Answer array(Answer... elements) {
        return new Array(List.of(elements));
    }

    /** About the bytes that the answer takes in RESP. */
    static long sizeBytes(Answer answer) {
        return switch (answer) {
            case Status(String text) -> 3L + text.length();
            case Failure(String line) -> 3L + line.length();
            case BigNumber(String digits) -> 3L + digits.length();
            case Bulk(byte[] bytes) -> 6L + bytes.length;
            case Verbatim(String _, Bulk text) -> 4 + sizeBytes(text);
            case Array(List<Answer> elements) -> sizeOf(elements);
            case Members(List<Answer> elements) -> sizeOf(elements);
            case Pairs(List<Answer> elements) -> sizeOf(elements);
            case Streamed it -> 32L * (1 + it.parts.size());
            case Int _, Real _, Nil _, NilArray _, Bool _ -> 9;
        };
    }

    /** About the heap that the answer takes. For short elements, that is several times their bytes. */
    static long heapBytes(Answer answer) {
        List<Answer> elements = answer instanceof Array it
                ? it.elements()
                : answer instanceof Members it ? it.elements() : answer instanceof Pairs it ? it.elements() : List.of();
        long bytes = 32 + (elements.isEmpty() ? sizeBytes(answer) : 0);
        for (Answer element : elements) {
            bytes += heapBytes(element);
        }
        return bytes;
    }

    /** Appends the binary form, and returns {@code out}. */
    static WireWriter write(Answer answer, WireWriter out) {
        return switch (answer) {
            case Status(String text) -> out.putByte('+').putText(text);
            case Failure(String line) -> out.putByte('-').putText(line);
            case Int(long value) -> out.putByte(':').putVar(value);
            case Real(double value) -> out.putByte(',').putLong(Double.doubleToLongBits(value));
            case Bulk(byte[] bytes) -> out.putByte('$').putBytes(bytes);
            case Nil() -> out.putByte('_');
            case NilArray() -> out.putByte('.');
            case Array(List<Answer> elements) -> writeAll(elements, out.putByte('*'));
            case Members(List<Answer> elements) -> writeAll(elements, out.putByte('~'));
            case Pairs(List<Answer> elements) -> writeAll(elements, out.putByte('%'));
            case Bool(boolean value) -> out.putByte('#').putByte(value ? 1 : 0);
            case BigNumber(String digits) -> out.putByte('(').putText(digits);
            case Verbatim(String format, Bulk text) ->
                out.putByte('=').putText(format).putBytes(text.bytes());
            case Streamed it ->
                out.putByte('>')
                        .putByte(it.type)
                        .putVar(it.count)
                        .putVar(it.skippedBytes)
                        .putVar(it.bucket)
                        .putLong(it.revision)
                        .putList(it.parts, out::putBytes);
        };
    }

    static Answer read(WireReader in) {
        return read(in, 0);
    }

    private static Answer read(WireReader in, int depth) {
        int type = in.getByte();
        return switch (type) {
            case '+' -> new Status(in.getText());
            case '-' -> new Failure(in.getText());
            case ':' -> new Int(in.getVar());
            case ',' -> new Real(Double.longBitsToDouble(in.getLong()));
            case '$' -> new Bulk(in.getBytes());
            case '_' -> NIL;
            case '.' -> NIL_ARRAY;
            case '*' -> new Array(readAll(in, depth));
            case '~' -> new Members(readAll(in, depth));
            case '%' -> new Pairs(readAll(in, depth));
            case '#' -> new Bool(in.getByte() != 0);
            case '(' -> new BigNumber(in.getText());
            case '=' -> new Verbatim(in.getText(), new Bulk(in.getBytes()));
            case '>' ->
                new Streamed(
                        (char) in.getByte(),
                        in.getVar(),
                        (int) in.getVar(),
                        (int) in.getVar(),
                        in.getLong(),
                        in.getList(1, WireReader::getBytes));
            default -> throw new MalformedException("unknown type of answer " + type);
        };
    }

    private static List<Answer> readAll(WireReader in, int depth) {
        if (depth > MAX_DEPTH) {
            throw new MalformedException("an answer is nested more than " + MAX_DEPTH + " deep");
        }
        List<Answer> elements = new ArrayList<>();
        for (int left = in.getCount(1); left > 0; left--) {
            elements.add(read(in, depth + 1));
        }
        return elements;
    }

    private static WireWriter writeAll(List<Answer> elements, WireWriter out) {
        return out.putList(elements, element -> write(element, out));
    }

    private static long sizeOf(List<Answer> elements) {
        long bytes = 4;
        for (Answer element : elements) {
            bytes += sizeBytes(element);
        }
        return bytes;
    }
}
