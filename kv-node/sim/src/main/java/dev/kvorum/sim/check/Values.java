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
     * The numbers of the put and of the appends that built this value, in order. Empty if the value is damaged or was
     * not built from the output of {@link #of}.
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

    /** The value as it was before its last append or increment; empty if there was none. */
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
