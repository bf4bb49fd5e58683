package dev.kvorum.sim.check;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Makes test values that show which writes made them and whether they are damaged. A value consists of pieces: a put
 * writes the first, and each append adds one of the shortest length. Each piece contains the unique number of the
 * request that wrote it. Counters are decimal numbers.
 */
public final class Values {

    /**
     * The fewest bytes that a test client puts or appends: just enough for the number of its request and the length.
     */
    public static final int LEAST_BYTES = 12;

    private Values() {}

    /**
     * The bytes that the request with this number puts or appends. They all follow from the number and the length, so
     * that damage can be detected.
     */
    public static byte[] of(long number, int sizeBytes) {
        WireWriter out = new WireWriter(sizeBytes);
        out.putLong(number).putInt(sizeBytes);
        byte[] value = Arrays.copyOf(out.array(), sizeBytes);
        for (int i = LEAST_BYTES; i < sizeBytes; i++) {
            value[i] = (byte) (number * 31 + i);
        }
        return value;
    }

    /**
     * The numbers of the client requests, a put and then appends, that built this test value. Each request writes a
     * piece that contains its own unique number. Empty if the value is damaged or does not consist of such pieces.
     */
    static List<Long> numbersOf(byte[] value) {
        List<Long> numbers = new ArrayList<>(1);
        int from = 0;
        while (value.length - from >= LEAST_BYTES) {
            WireReader in = new WireReader(Arrays.copyOfRange(value, from, from + LEAST_BYTES));
            long number = in.getLong();
            int to = from + in.getInt();
            if (to < from + LEAST_BYTES
                    || to > value.length
                    || !Arrays.equals(Arrays.copyOfRange(value, from, to), of(number, to - from))) {
                return List.of();
            }
            numbers.add(number);
            from = to;
        }
        return from == value.length ? numbers : List.of();
    }

    /**
     * Undoes the append or increment that produced this test value. That is possible because test clients always append
     * {@link #LEAST_BYTES} bytes and count up by 1. The result is empty if the change began from an absent key.
     */
    static byte[] before(byte[] value) {
        if (isCount(value)) {
            long count = countOf(value);
            return count == 1 ? new byte[0] : Long.toString(count - 1).getBytes(StandardCharsets.US_ASCII);
        }
        return Arrays.copyOf(value, value.length - LEAST_BYTES);
    }

    /** Whether the value belongs to a counter. */
    static boolean isCount(byte[] value) {
        return value.length > 0 && value[0] >= '0' && value[0] <= '9';
    }

    static long countOf(byte[] value) {
        return Long.parseLong(new String(value, StandardCharsets.US_ASCII));
    }
}
