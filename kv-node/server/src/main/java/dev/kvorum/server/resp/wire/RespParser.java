package dev.kvorum.server.resp.wire;

import dev.kvorum.core.redis.Sizes;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.memory.Budget;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntSupplier;

/**
 * Finds commands in the bytes of one connection, which arrive in pieces. The parser notes the positions of arguments in
 * the buffer. If a command is incomplete, its complete arguments move to {@link EarlyArguments}. A large argument is
 * collected there while it arrives, so that it is charged before its first byte, and copied only once. Still larger
 * ones are {@link LargeArguments}.
 *
 * <p>A command that exceeds a limit is refused as soon as that is known, and the rest of it is skipped while it
 * arrives. After a malformed command nobody can tell where the next one begins, so the connection must end.
 */
public final class RespParser {

    /** The outcome of trying to parse the next command from the bytes that a client has sent so far. */
    public enum Step {
        /** The command is not complete yet. */
        NEED_MORE,
        /** A command; its arguments are valid until the next call. */
        COMMAND,
        /** A command exceeds a limit; {@link #problem} says which. Further calls skip the rest of it. */
        REFUSED,
        /** The last bytes of a command that was reported as {@link #REFUSED} have been skipped. */
        SKIPPED,
        /** A command within the limits was skipped, because other clients had taken the memory for it. */
        NO_ROOM,
        /** A command exceeds the limits before a login. It is not skipped, so the connection must end. */
        NEEDS_LOGIN,
        /** The bytes do not follow the protocol; {@link #problem} says why. */
        MALFORMED
    }

    /** Chooses the limits of a command. */
    public enum Stage {
        BEFORE_LOGIN,
        ADMITTED
    }

    /** Whether the bytes of the present command are being discarded, and why. */
    private enum Skip {
        NONE,
        REFUSED,
        /** Reported only at the end of the command, because it may yet turn out that it can never fit. */
        NO_ROOM
    }

    /** The longest argument, unless a bucket allows larger pairs or scripts. */
    public static final int MAX_ARGUMENT_BYTES = 10_240;

    /** The longest inline command, with room for escaped characters. */
    static final int MAX_INLINE_BYTES = 16_384;

    private static final int ELEMENTS_BEFORE_LOGIN = 10;
    private static final int BYTES_BEFORE_LOGIN = 4_096;
    private static final int MAX_SKIPPED_ELEMENTS = 1_048_576;
    private static final long MAX_SKIPPED_BYTES = 512L * 1_024 * 1_024;
    private static final int MAX_LENGTH_DIGITS = 9;
    private static final int SPANS_KEPT = 256;
    private static final int INCOMPLETE = -2;
    private static final int INVALID = -3;

    private final int elementsMost;
    private final EarlyArguments early;
    private final LargeArguments large;
    private final IntSupplier argumentMostBytes;
    private int[] spans = new int[16];
    private int count;
    private int expected = -1;
    private int cursor;
    private int lineEnd;
    private int consumed;
    private long argumentBytes;

    /** How much of the last early argument has arrived; -1 unless a large one is arriving. */
    private int filled = -1;

    private Skip skipping = Skip.NONE;
    private Stage stage = Stage.ADMITTED;
    private long skipBytes;
    private String problem = "";
    private String skippedName = "";
    private byte[] bytes = {};
    private int start;

    public RespParser(int elementsMost, EarlyArguments early, LargeArguments large, IntSupplier argumentMostBytes) {
        this.large = large;
        this.argumentMostBytes = argumentMostBytes;
        this.elementsMost = elementsMost;
        this.early = early;
    }

    public LargeArguments large() {
        return large;
    }

    public void limitTo(Stage now) {
        stage = now;
    }

    /**
     * Parses the next command from the received bytes.
     *
     * @param source holds the bytes that were not consumed so far. After {@link Step#NEED_MORE} the caller passes them
     *     again, followed by new ones; they may have moved to another offset
     * @param from the index of the first of these bytes
     * @param to the index after the last
     */
    public Step next(byte[] source, int from, int to) {
        bytes = source;
        start = from;
        consumed = 0;
        if (skipping != Skip.NONE) {
            return skip(from, to);
        }
        if (expected < 0) {
            count = 0;
            argumentBytes = 0;
            forget();
            if (from == to) {
                return Step.NEED_MORE;
            }
            if (source[from] != '*') {
                return inline(to);
            }
            Step header = header(to);
            if (header != Step.COMMAND) {
                return header;
            }
        }
        return elements(to);
    }

    /**
     * How many input bytes the last call of {@link #next} has used up: a whole command, or a part that it has moved
     * to the early arguments or skipped.
     */
    public int consumed() {
        return consumed;
    }

    /** The number of words in the parsed command: its name plus its arguments; 0 for an empty line. */
    public int count() {
        return count;
    }

    /** Whether the beginning of a command has been consumed and is kept in memory. */
    public boolean isInCommand() {
        return early.count() > 0;
    }

    /** Whether a command is being skipped that gets its error only at its end. */
    public boolean isSkippingUnrefused() {
        return skipping == Skip.NO_ROOM;
    }

    /** Frees the memory of the present command. Its arguments cannot be read afterwards. */
    public void forget() {
        early.clear();
        large.clear();
        filled = -1;
        spans = spans.length > SPANS_KEPT ? new int[16] : spans;
    }

    /** For a request that keeps the present command's arguments, and is charged for them from now on. */
    public void releaseCharge() {
        early.releaseCharge();
    }

    /** The array that holds the argument, from {@link #offset}. */
    public byte[] bytes(int argument) {
        return argument < early.count() ? early.get(argument) : bytes;
    }

    public int offset(int argument) {
        return argument < early.count() ? 0 : start + spans[2 * argument];
    }

    /** The argument in an array of its own, which stays valid when the input buffer is reused. */
    public byte[] owned(int argument) {
        int offset = offset(argument);
        return argument < early.count()
                ? early.get(argument)
                : Arrays.copyOfRange(bytes, offset, offset + length(argument));
    }

    public int length(int argument) {
        return spans[2 * argument + 1];
    }

    public String problem() {
        return problem;
    }

    /**
     * The parser skips a command that exceeds a size limit, and reports {@link Step#REFUSED}. This is that command's
     * name; empty if the name itself was too long.
     */
    public String skippedName() {
        return skippedName;
    }

    private Step header(int to) {
        int elements = length(start + 1, to);
        if (elements == INCOMPLETE) {
            return Step.NEED_MORE;
        }
        if (elements == INVALID || elements > MAX_SKIPPED_ELEMENTS) {
            return malformed("invalid multibulk length");
        }
        cursor = lineEnd - start;
        expected = Math.max(0, elements);
        return Step.COMMAND;
    }

    private Step elements(int to) {
        if (needsLogin(expected, 0)) {
            return Step.NEEDS_LOGIN;
        }
        while (count < expected || filled >= 0) {
            if (filled < 0 && count == 1 && expected > elementsMost) {
                problem = "bad_request array of " + expected + " elements; a command has at most " + elementsMost;
                return refuse(start + cursor);
            }
            Step step = filled < 0 ? argument(to) : fill(to);
            if (step != Step.COMMAND) {
                return step;
            }
        }
        expected = -1;
        consumed = cursor;
        cursor = 0;
        return Step.COMMAND;
    }

    /** Moves the complete arguments of an incomplete command out of the buffer, if the node has memory for them. */
    private Step keepEarly(int to) {
        if (count == early.count()) {
            return Step.NEED_MORE;
        }
        if (!early.makeRoom(count, argumentBytes)) {
            beginToSkip(Skip.NO_ROOM);
            return skip(start + cursor, to);
        }
        moveEarly();
        consumed = cursor;
        cursor = 0;
        return Step.NEED_MORE;
    }

    private void moveEarly() {
        for (int argument = early.count(); argument < count; argument++) {
            early.add(owned(argument));
        }
    }

    /** How much memory an argument takes. */
    private static int keptBytes(int length) {
        return length > BucketTraits.MAX_PIECE_BYTES ? 0 : length;
    }

    private Step beginLarge(int length, int to) {
        int keptBytes = keptBytes(length);
        if (!early.makeRoom(count + 1, argumentBytes + keptBytes, keptBytes) || (keptBytes == 0 && !large.begin())) {
            beginToSkip(Skip.NO_ROOM);
            return skip(start + cursor, to);
        }
        moveEarly();
        early.add(new byte[keptBytes]);
        add(0, length);
        argumentBytes += keptBytes;
        cursor = lineEnd - start;
        filled = 0;
        return fill(to);
    }

    /** Copies what has arrived of the large argument, and moves past its end if that is there. */
    private Step fill(int to) {
        int length = length(count - 1);
        int more = Math.min(length - filled, to - start - cursor);
        if (large.isArriving()) {
            large.append(bytes, start + cursor, more);
        } else {
            System.arraycopy(bytes, start + cursor, early.get(count - 1), filled, more);
        }
        filled += more;
        cursor += more;
        if (filled < length || to - start - cursor < 2) {
            consumed = cursor;
            cursor = 0;
            return Step.NEED_MORE;
        }
        if (large.isArriving()) {
            spans[2 * count - 1] = early.replaceLast(large.end());
        }
        filled = -1;
        return endArgument(start + cursor);
    }

    private Step endArgument(int end) {
        cursor = end + 2 - start;
        return bytes[end] == '\r' && bytes[end + 1] == '\n'
                ? Step.COMMAND
                : malformed("argument is not followed by CRLF");
    }

    /** Moves past the next argument if it is complete and not too long. */
    private Step argument(int to) {
        int at = start + cursor;
        int length = element(at, to);
        if (length < 0) {
            return length == INCOMPLETE ? keepEarly(to) : Step.MALFORMED;
        }
        if (needsLogin(expected, argumentBytes + length)) {
            return Step.NEEDS_LOGIN;
        }
        if (exceedsLimit(length)) {
            return refuse(at);
        }
        if (length > Budget.LARGE_VALUE_BYTES) {
            return beginLarge(length, to);
        }
        int end = lineEnd + length;
        if (to - end < 2) {
            return keepEarly(to);
        }
        add(lineEnd - start, length);
        argumentBytes += length;
        return endArgument(end);
    }

    /** Whether a command of this size must not be sent yet; if so, sets {@link #problem}. */
    private boolean needsLogin(int elements, long sizeBytes) {
        if (stage == Stage.ADMITTED || (elements <= ELEMENTS_BEFORE_LOGIN && sizeBytes <= BYTES_BEFORE_LOGIN)) {
            return false;
        }
        problem = "until then a command has at most " + ELEMENTS_BEFORE_LOGIN + " elements and " + BYTES_BEFORE_LOGIN
                + " bytes";
        return true;
    }

    /** Whether a next argument of this length makes the command too large; if so, sets {@link #problem}. */
    private boolean exceedsLimit(int length) {
        if (length > MAX_ARGUMENT_BYTES && length > argumentMostBytes.getAsInt()) {
            problem = "value_too_large argument of " + length + " bytes; key and value together have at most "
                    + argumentMostBytes.getAsInt() + " (maxPairBytes)" + Sizes.remedy(argumentMostBytes.getAsInt());
            return true;
        }
        String refusal = length > keptBytes(length) ? large.refusal(name()) : null;
        if (refusal != null) {
            problem = refusal;
            return true;
        }
        if (!early.canEverHold(count + 1, argumentBytes + keptBytes(length))) {
            problem = "value_too_large command does not fit into this node's memory: it may have " + early.limit()
                    + "; split it into smaller commands";
            return true;
        }
        return false;
    }

    /**
     * Parses the {@code $length} header of the argument that starts at index {@code at}. Returns the length, {@code
     * INCOMPLETE} if more bytes are needed, or {@code INVALID} after setting {@link #problem}.
     */
    private int element(int at, int to) {
        if (at == to) {
            return INCOMPLETE;
        }
        if (bytes[at] != '$') {
            malformed("expected '$', got '" + printable(bytes[at]) + "'");
            return INVALID;
        }
        int length = length(at + 1, to);
        if (length == INVALID || length == -1 || length > MAX_SKIPPED_BYTES) {
            malformed("invalid bulk length");
            return INVALID;
        }
        return length;
    }

    /** Refuses the present command, whose next argument starts at index {@code at}. */
    private Step refuse(int at) {
        beginToSkip(Skip.REFUSED);
        consumed = at - start;
        return Step.REFUSED;
    }

    private void beginToSkip(Skip why) {
        skippedName = name();
        skipping = why;
        forget();
    }

    private String name() {
        return skipping != Skip.NONE
                ? skippedName
                : count == 0 ? "" : new String(bytes(0), offset(0), length(0), StandardCharsets.UTF_8);
    }

    private Step skip(int from, int to) {
        int at = from;
        while (true) {
            long skipped = Math.min(skipBytes, to - at);
            at += (int) skipped;
            skipBytes -= skipped;
            consumed = at - start;
            if (skipBytes > 0 || count == expected) {
                return skipBytes > 0 ? Step.NEED_MORE : endSkip();
            }
            int length = element(at, to);
            if (length < 0) {
                return length == INCOMPLETE ? Step.NEED_MORE : Step.MALFORMED;
            }
            if (skipping == Skip.NO_ROOM && exceedsLimit(length)) {
                return refuse(at);
            }
            count++;
            argumentBytes += keptBytes(length);
            at = lineEnd;
            skipBytes = length + 2L;
        }
    }

    private Step endSkip() {
        Step step = skipping == Skip.NO_ROOM ? Step.NO_ROOM : Step.SKIPPED;
        skipping = Skip.NONE;
        expected = -1;
        cursor = 0;
        return step;
    }

    /**
     * Reads a decimal length up to CRLF, and moves {@link #lineEnd} past that line.
     *
     * @return the length, or -1 for any negative one; {@code INCOMPLETE} if more bytes are needed; {@code INVALID}
     *     for anything else
     */
    private int length(int from, int to) {
        boolean negative = from < to && bytes[from] == '-';
        int first = negative ? from + 1 : from;
        int at = first;
        int number = 0;
        while (at < to && bytes[at] >= '0' && bytes[at] <= '9') {
            number = number * 10 + bytes[at++] - '0';
            if (at - first > MAX_LENGTH_DIGITS) {
                return INVALID;
            }
        }
        if (at == to) {
            return INCOMPLETE;
        }
        if (at == first || bytes[at] != '\r' || (negative && number == 0)) {
            return INVALID;
        }
        if (at + 1 == to) {
            return INCOMPLETE;
        }
        lineEnd = at + 2;
        return bytes[at + 1] != '\n' ? INVALID : negative ? -1 : number;
    }

    private Step inline(int to) {
        int newline = start + cursor;
        while (newline < to && bytes[newline] != '\n') {
            newline++;
        }
        if (needsLogin(0, newline - start)) {
            return Step.NEEDS_LOGIN;
        }
        if (newline - start > MAX_INLINE_BYTES) {
            return malformed("too big inline request");
        }
        cursor = newline - start;
        if (newline == to) {
            return Step.NEED_MORE;
        }
        consumed = cursor + 1;
        cursor = 0;
        int end = newline > start && bytes[newline - 1] == '\r' ? newline - 1 : newline;
        return words(end);
    }

    private Step words(int end) {
        InlineWords words = new InlineWords(bytes, start, end);
        while (words.next()) {
            if (count == elementsMost) {
                return malformed("an inline command has at most " + elementsMost + " words");
            }
            add(words.offset() - start, words.length());
        }
        if (needsLogin(count, 0)) {
            return Step.NEEDS_LOGIN;
        }
        return words.isUnbalanced() ? malformed("unbalanced quotes in request") : Step.COMMAND;
    }

    private void add(int offset, int length) {
        if (2 * count == spans.length) {
            spans = Arrays.copyOf(spans, spans.length * 2);
        }
        spans[2 * count] = offset;
        spans[2 * count + 1] = length;
        count++;
    }

    private Step malformed(String what) {
        problem = "Protocol error: " + what;
        return Step.MALFORMED;
    }

    private static String printable(byte value) {
        return value > ' ' && value < 127 ? String.valueOf((char) value) : "0x" + Integer.toHexString(value & 0xFF);
    }
}
