package dev.kvorum.core.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Numbers as Redis reads and writes them. */
public final class Numbers {

    public static final String NO_INTEGER = "ERR value is not an integer or out of range";
    public static final String NO_FLOAT = "ERR value is not a valid float";

    private static final int MAX_CHARS = 5120;
    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");
    private static final Pattern ZERO = Pattern.compile("[+-]?[0.]++([eE].*)?");
    private static final Pattern INFINITE = Pattern.compile("(?i)[+-]?inf(inity)?");

    private Numbers() {}

    /** Reads an integer that has no plus sign, space or leading zero, or fails with the line {@code error}. */
    public static long integer(byte[] word, String error) {
        return integer(word, 0, word.length, error);
    }

    /** The same for a part of an array. Allocates nothing. */
    public static long integer(byte[] bytes, int from, int to, String error) {
        boolean negative = from < to && bytes[from] == '-';
        int at = negative ? from + 1 : from;
        if (at == to || (bytes[at] == '0' && to - from > 1)) {
            throw new CommandError(error);
        }
        // The sum is negative, because the lowest number has no positive counterpart.
        long number = 0;
        for (; at < to; at++) {
            int digit = bytes[at] - '0';
            if (digit < 0 || digit > 9 || number < (Long.MIN_VALUE + digit) / 10) {
                throw new CommandError(error);
            }
            number = number * 10 - digit;
        }
        if (!negative && number == Long.MIN_VALUE) {
            throw new CommandError(error);
        }
        return negative ? number : -number;
    }

    /** The sum of an increment. Fails if it does not fit into 64 bits. */
    public static long sum(long one, long other) {
        try {
            return Math.addExact(one, other);
        } catch (ArithmeticException _) {
            throw new CommandError("ERR increment or decrement would overflow");
        }
    }

    /** Reads a decimal or an infinity, or fails with the line {@code error}. */
    public static double real(byte[] word, String error) {
        String text = word.length > MAX_CHARS ? "" : new String(word, ISO_8859_1);
        if (DECIMAL.matcher(text).matches()) {
            double value = Double.parseDouble(text);
            if (Double.isFinite(value) && (value != 0 || ZERO.matcher(text).matches())) {
                return value;
            }
        } else if (INFINITE.matcher(text).matches()) {
            return word[0] == '-' ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        throw new CommandError(error);
    }

    public static byte[] bytes(long value) {
        return Long.toString(value).getBytes(ISO_8859_1);
    }

    /** The shortest text that reads back as the same double, as Redis writes it since 7.2. */
    public static String format(double value) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "nan" : value > 0 ? "inf" : "-inf";
        }
        if (value == Math.rint(value) && Math.abs(value) <= 0x1p62) {
            return Double.compare(value, -0.0) == 0 ? "-0" : Long.toString((long) value);
        }
        BigDecimal decimal = BigDecimal.valueOf(value).stripTrailingZeros();
        int exponent = decimal.precision() - decimal.scale() - 1;
        if (decimal.scale() <= 0 ? decimal.scale() > -8 : (decimal.scale() < 7 || Math.abs(exponent) < 4)) {
            return decimal.toPlainString();
        }
        return decimal.scaleByPowerOfTen(-exponent).toPlainString() + (exponent < 0 ? "e" : "e+") + exponent;
    }
}
