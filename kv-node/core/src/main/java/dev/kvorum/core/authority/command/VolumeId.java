package dev.kvorum.core.authority.command;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.HexFormat;

/**
 * Identifies a volume, the content of one data directory: 128 bits, written as 32 hex digits. A node that starts over
 * with an empty directory gets a new id.
 */
public record VolumeId(long high, long low) {

    public static final int BYTES = 16;
    private static final int DIGITS = 2 * BYTES;

    /**
     * Reads a volume id from its 32 hex digits.
     *
     * @throws IllegalArgumentException naming the text when it is anything else
     */
    public static VolumeId parse(String hex) {
        if (hex.length() != DIGITS) {
            throw new IllegalArgumentException("a volume id has 32 hex digits, not \"" + hex + '"');
        }
        try {
            return new VolumeId(
                    HexFormat.fromHexDigitsToLong(hex, 0, 16), HexFormat.fromHexDigitsToLong(hex, 16, DIGITS));
        } catch (NumberFormatException notHex) {
            throw new IllegalArgumentException("a volume id has 32 hex digits, not \"" + hex + '"', notHex);
        }
    }

    public static VolumeId read(WireReader in) {
        return new VolumeId(in.getLong(), in.getLong());
    }

    public void write(WireWriter out) {
        out.putLong(high).putLong(low);
    }

    /** The first eight hex digits, which are enough for people to tell volumes apart. */
    public String shortName() {
        return HexFormat.of().toHexDigits(high).substring(0, 8);
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
