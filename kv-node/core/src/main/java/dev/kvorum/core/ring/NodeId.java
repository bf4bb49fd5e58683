package dev.kvorum.core.ring;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a node for as long as its data directory exists: 160 bits, written as 40 hex digits. Never an address and
 * never a pod's name, because another node may get either.
 */
public record NodeId(long high, long middle, int low) implements Comparable<NodeId> {

    private static final HexFormat HEX = HexFormat.of();

    /** The size of the binary form, in bytes. */
    public static final int BYTES = 20;

    /**
     * Reads a node id from its 40 hex digits.
     *
     * @throws IllegalArgumentException naming the text when it is anything else
     */
    public static NodeId parse(String hex) {
        if (hex.length() != 2 * BYTES) {
            throw new IllegalArgumentException("a node id has 40 hex digits, not \"" + hex + '"');
        }
        try {
            return new NodeId(
                    HexFormat.fromHexDigitsToLong(hex, 0, 16),
                    HexFormat.fromHexDigitsToLong(hex, 16, 32),
                    HexFormat.fromHexDigits(hex, 32, 40));
        } catch (NumberFormatException notHex) {
            throw new IllegalArgumentException("a node id has 40 hex digits, not \"" + hex + '"', notHex);
        }
    }

    public static NodeId read(WireReader in) {
        return new NodeId(in.getLong(), in.getLong(), in.getInt());
    }

    public void write(WireWriter out) {
        out.putLong(high).putLong(middle).putInt(low);
    }

    /** The first eight hex digits, which are enough for people who read a log. */
    public String shortName() {
        return HEX.toHexDigits(high).substring(0, 8);
    }

    @Override
    public int compareTo(NodeId that) {
        int byHigh = Long.compareUnsigned(high, that.high);
        if (byHigh != 0) {
            return byHigh;
        }
        int byMiddle = Long.compareUnsigned(middle, that.middle);
        return byMiddle != 0 ? byMiddle : Integer.compareUnsigned(low, that.low);
    }

    /** A record's own methods are slow until the JIT has optimised them, and a new node compares ids all the time. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeId that && high == that.high && middle == that.middle && low == that.low;
    }

    @Override
    public int hashCode() {
        return (Long.hashCode(high) * 31 + Long.hashCode(middle)) * 31 + low;
    }

    @Override
    public String toString() {
        return HEX.toHexDigits(high) + HEX.toHexDigits(middle) + HEX.toHexDigits(low);
    }
}
