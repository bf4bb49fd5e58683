package dev.kvorum.core.redis.strings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/** The arithmetic of {@code INCRBYFLOAT}, for strings and for fields. */
public final class Sums {

    private static final int DECIMALS = 17;
    private static final int STEPS_OF_DIGIT = 128;

    private Sums() {}

    /**
     * Adds in decimal, and keeps 17 places like Redis. Redis adds with C's {@code long double}, so its last digits
     * depend on the processor.
     *
     * @param error the line for a stored value that is no number
     */
    public static byte[] ofDecimals(Keyspace keyspace, byte @Nullable [] stored, byte[] added, String error) {
        byte[] before = stored == null ? Numbers.bytes(0) : stored;
        double one = Numbers.real(before, error);
        double other = Numbers.real(added, Numbers.NO_FLOAT);
        if (!Double.isFinite(one + other)) {
            throw new CommandError("ERR increment would produce NaN or Infinity");
        }
        keyspace.spend(STEPS_OF_DIGIT * ((long) before.length + added.length));
        BigDecimal sum = exact(before, one).add(exact(added, other)).setScale(DECIMALS, RoundingMode.HALF_EVEN);
        return sum.stripTrailingZeros().toPlainString().getBytes(ISO_8859_1);
    }

    /** A zero is not parsed, because its exponent may be of any size. */
    private static BigDecimal exact(byte[] digits, double value) {
        return value == 0 ? BigDecimal.ZERO : new BigDecimal(new String(digits, ISO_8859_1), MathContext.DECIMAL128);
    }
}
