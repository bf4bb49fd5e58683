package dev.kvorum.core.authority.command;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Reads texts and small numbers. A text that is too long or not UTF-8 is rejected as malformed. */
public final class Texts {

    public static final int MAX_NAME_BYTES = 253;
    static final int MAX_DETAIL_BYTES = 1_024;

    private Texts() {}

    public static String read(WireReader in, int mostBytes) {
        int length = in.getCount(1);
        if (length > mostBytes) {
            throw new MalformedException("a text of " + length + " bytes, at most " + mostBytes + " are read");
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(in.getRaw(length)))
                    .toString();
        } catch (CharacterCodingException notText) {
            throw new MalformedException("a text that is not UTF-8: " + notText.getMessage());
        }
    }

    public static int smallNumber(WireReader in) {
        long value = in.getVar();
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw new MalformedException("number " + value + " is out of range at offset " + in.position());
        }
        return (int) value;
    }

    /**
     * Shortens a text to {@link #MAX_DETAIL_BYTES} bytes of UTF-8. The text may contain names that are not ASCII, so
     * its length in characters says too little.
     */
    static String cut(String detail) {
        String kept = detail;
        while (kept.getBytes(StandardCharsets.UTF_8).length > MAX_DETAIL_BYTES) {
            kept = kept.substring(0, kept.length() - 1 - kept.length() / 16);
        }
        return kept;
    }
}
