package dev.kvorum.core.version;

import dev.kvorum.core.wire.Checksum;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Base64;

/**
 * The opaque text that a client gets with each answer and sends back with its next request. It says which writes to one
 * key the client has seen.
 *
 * <p>The text is base64url without padding of: format number (1 byte), timestamp (8 bytes), version, CRC32C of bucket
 * and key (4 bytes), CRC32C of all before (4 bytes). A token is valid for one key only, because a process numbers its
 * writes to all keys in one sequence. Used with another key, it would mark values as seen that its client never read,
 * and a write would delete them.
 *
 * @param version the dots of the writes that the client has seen
 * @param hlc the highest timestamp that the client has seen, see {@link Hlc}; 0 for none
 */
public record ContextToken(Version version, long hlc) {

    /**
     * The token of a client that has not read the key. A write with it replaces nothing: the new value is kept beside
     * the existing ones, as their sibling.
     */
    public static final ContextToken EMPTY = new ContextToken(Version.EMPTY, 0);

    private static final int FORM = 1;
    private static final int CHECKSUM_BYTES = Integer.BYTES;
    private static final int MAX_BYTES = Limits.MAX_CONTEXT_CHARACTERS / 4 * 3;

    /**
     * Encodes this token as text for the client. If the text would exceed {@link Limits#MAX_CONTEXT_CHARACTERS}, the
     * oldest dots are left out. The client's next write may then keep values that it could have replaced, but never
     * deletes one that the client has not seen.
     */
    public String encode(String bucket, byte[] key) {
        int scope = scope(bucket, key);
        Version shown = version;
        byte[] bytes = bytes(shown, scope);
        while (bytes.length > MAX_BYTES) {
            int claims = shown.vectorSize() + shown.dotCount();
            shown = VersionTrim.withoutOldest(shown, 1 + claims / 16);
            bytes = bytes(shown, scope);
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /**
     * Reads a token that {@link #encode} made for the same bucket and key.
     *
     * @throws IllegalArgumentException if the text is no such token; the message says what is wrong with the context
     */
    public static ContextToken parse(String text, String bucket, byte[] key) {
        byte[] bytes = bytesOf(text);
        int end = bytes.length - CHECKSUM_BYTES;
        if (end < CHECKSUM_BYTES || Checksum.of(bytes, 0, end) != intAt(bytes, end)) {
            throw refused("is damaged: use it exactly as it was received");
        }
        if (intAt(bytes, end - CHECKSUM_BYTES) != scope(bucket, key)) {
            throw refused("was given for another key: use the one of this key, or none");
        }
        return read(new WireReader(bytes, 0, end - CHECKSUM_BYTES));
    }

    private static ContextToken read(WireReader in) {
        try {
            int form = in.getByte();
            if (form != FORM) {
                throw refused("has form " + form + ", this node reads form " + FORM + ": read the key again");
            }
            long hlc = in.getLong();
            Version version = Version.read(in);
            in.end();
            return new ContextToken(version, hlc);
        } catch (MalformedException e) {
            throw new IllegalArgumentException("context is malformed: " + e.getMessage(), e);
        }
    }

    private byte[] bytes(Version shown, int scope) {
        WireWriter out = new WireWriter();
        out.putByte(FORM).putLong(hlc);
        shown.write(out);
        out.putInt(scope);
        return out.putInt(Checksum.of(out.array(), 0, out.size())).toBytes();
    }

    private static byte[] bytesOf(String text) {
        if (text.length() > Limits.MAX_CONTEXT_CHARACTERS) {
            throw refused("has " + text.length() + " characters, at most " + Limits.MAX_CONTEXT_CHARACTERS);
        }
        try {
            return Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("context is not base64url: " + e.getMessage(), e);
        }
    }

    private static IllegalArgumentException refused(String why) {
        return new IllegalArgumentException("context " + why);
    }

    private static int scope(String bucket, byte[] key) {
        WireWriter out = new WireWriter(key.length + 64).putText(bucket).putRaw(key);
        return Checksum.of(out.array(), 0, out.size());
    }

    private static int intAt(byte[] bytes, int offset) {
        return new WireReader(bytes, offset, Integer.BYTES).getInt();
    }
}
