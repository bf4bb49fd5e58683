package dev.kvorum.core.request;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An idempotency key: a write and its retries have the same, and count once. Its <b>series</b> is a 128-bit hash that
 * includes the user's name, so that nobody can fetch the reply to another user's request.
 *
 * <p>A client that numbers its requests sends {@code kv1:<client>:<number>:<lowest unanswered>}, and all its ids are of
 * one series. Any other text is a series of its own, with the number 0.
 *
 * @param lowestOpen the client waits for no request of this series with a lower number. A retry may name a higher one
 */
public record RequestId(long seriesHigh, long seriesLow, long number, long lowestOpen) {

    /** The length of the longest id, in bytes. */
    public static final int MAX_BYTES = 128;

    private static final Pattern NUMBERED = Pattern.compile("kv1:([0-9a-f]{16}):([0-9]{1,18}):([0-9]{1,18})");

    /**
     * The id that a client has sent; null unless it has 1 to {@link #MAX_BYTES} bytes.
     *
     * @param user empty for an anonymous client
     */
    public static @Nullable RequestId parse(String user, byte[] text) {
        if (text.length == 0 || text.length > MAX_BYTES) {
            return null;
        }
        WireWriter series = new WireWriter().putText(user);
        Matcher parts = NUMBERED.matcher(new String(text, StandardCharsets.ISO_8859_1));
        if (!parts.matches()) {
            return of(series.putByte(0).putRaw(text), 0, 0);
        }
        long number = Long.parseLong(parts.group(2));
        return of(series.putByte(1).putText(parts.group(1)), number, Math.min(number, Long.parseLong(parts.group(3))));
    }

    private static RequestId of(WireWriter series, long number, long lowestOpen) {
        WireReader hash = hash(series);
        long high = hash.getLong();
        return new RequestId(high, hash.getLong(), number, lowestOpen);
    }

    static WireReader hash(WireWriter content) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(content.array(), 0, content.size());
            return new WireReader(digest.digest());
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JDK has SHA-256", missing);
        }
    }

    public boolean isOfSeries(RequestId other) {
        return seriesHigh == other.seriesHigh && seriesLow == other.seriesLow;
    }

    /** The bytes that a write and all its retries have in common. */
    public byte[] identity() {
        return new WireWriter(32)
                .putLong(seriesHigh)
                .putLong(seriesLow)
                .putVar(number)
                .toBytes();
    }

    public void write(WireWriter out) {
        out.putLong(seriesHigh).putLong(seriesLow).putVar(number).putVar(number - lowestOpen);
    }

    public static RequestId read(WireReader in) {
        long high = in.getLong();
        long low = in.getLong();
        long number = in.getVar();
        return new RequestId(high, low, number, number - in.getVar());
    }
}
