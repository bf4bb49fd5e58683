package dev.kvorum.core.version;

import dev.kvorum.core.wire.Checksum;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The binary form of a {@link KvObject}: format number (1 byte), version, number of siblings, each sibling, CRC32C of
 * all before (4 bytes).
 *
 * <p>Each sibling is written as: actor (8 bytes), sequence, kind (1 byte), content type, expiry, timestamp (8 bytes),
 * receipts, content. A common content type is written as its index in {@link #USUAL_TYPES}, any other as 0 and its
 * text. Numbers for which no size is given are variable-length.
 *
 * <p>An object with receipts has form 2, which nodes below feature level 9 cannot read. Any other has form 1.
 */
final class KvObjectCodec {

    private static final int FORM = 1;
    private static final int FORM_WITH_RECEIPTS = 2;
    private static final int CHECKSUM_BYTES = Integer.BYTES;
    private static final int LEAST_BYTES_PER_SIBLING = 2 * Long.BYTES + 6;
    private static final int USUAL_OVERHEAD_BYTES = 80;

    /**
     * Common content types, which are stored as their index in this list. Objects on disk hold these indexes, so new
     * types must go to the end. Index 0 means that the type follows as text.
     */
    private static final List<String> USUAL_TYPES = List.of(
            "spelled out",
            "",
            "application/octet-stream",
            "application/json",
            "text/plain",
            "text/plain; charset=utf-8",
            "text/plain;charset=utf-8",
            "application/x-www-form-urlencoded");

    private KvObjectCodec() {}

    /** The last value is copied only once, because it may have megabytes. */
    static byte[] encode(Sibling[] siblings, Version version) {
        WireWriter head = head(siblings, version);
        byte[] last = lastValue(siblings);
        int covered = head.size() + last.length;
        ByteBuffer out = ByteBuffer.allocate(covered + CHECKSUM_BYTES)
                .put(head.array(), 0, head.size())
                .put(last);
        return out.putInt(Checksum.of(out.array(), 0, covered)).array();
    }

    static int sizeBytes(Sibling[] siblings, Version version) {
        return head(siblings, version).size() + lastValue(siblings).length + CHECKSUM_BYTES;
    }

    /** All that precedes the bytes of the last value. */
    private static WireWriter head(Sibling[] siblings, Version version) {
        WireWriter out = new WireWriter(capacity(siblings) - lastValue(siblings).length);
        out.putByte(hasReceipts(siblings) ? FORM_WITH_RECEIPTS : FORM);
        version.write(out);
        out.putVar(siblings.length);
        for (int i = 0; i < siblings.length; i++) {
            writeHead(siblings[i], out);
            if (i < siblings.length - 1) {
                out.putRaw(siblings[i].value());
            }
        }
        return out;
    }

    private static byte[] lastValue(Sibling[] siblings) {
        return siblings.length == 0 ? new byte[0] : siblings[siblings.length - 1].value();
    }

    static boolean hasReceipts(Sibling[] siblings) {
        for (Sibling sibling : siblings) {
            if (sibling.receipts().length > 0) {
                return true;
            }
        }
        return false;
    }

    static boolean isIntact(byte[] bytes, int offset, int length) {
        int covered = length - CHECKSUM_BYTES;
        return covered >= 0
                && Checksum.of(bytes, offset, covered)
                        == new WireReader(bytes, offset + covered, CHECKSUM_BYTES).getInt();
    }

    static KvObject decode(byte[] bytes) {
        int end = bytes.length - CHECKSUM_BYTES;
        if (!isIntact(bytes, 0, bytes.length)) {
            throw new MalformedException("object of " + bytes.length + " bytes is damaged: its checksum differs");
        }
        WireReader in = new WireReader(bytes, 0, end);
        int form = in.getByte();
        if (form != FORM && form != FORM_WITH_RECEIPTS) {
            throw new MalformedException("object in form " + form + ", this node reads forms 1 and 2");
        }
        Version version = Version.read(in);
        Sibling[] siblings = new Sibling[in.getCount(LEAST_BYTES_PER_SIBLING)];
        for (int i = 0; i < siblings.length; i++) {
            siblings[i] = read(in);
            checkPlace(siblings, i, version);
        }
        in.end();
        return siblings.length == 0 && version.isEmpty() ? KvObject.ABSENT : new KvObject(siblings, version);
    }

    private static void writeHead(Sibling sibling, WireWriter out) {
        Dot dot = sibling.dot();
        out.putLong(dot.actor()).putVar(dot.sequence()).putByte(sibling.kind().code());
        int type = USUAL_TYPES.lastIndexOf(sibling.contentType());
        out.putByte(Math.max(0, type));
        if (type <= 0) {
            out.putText(sibling.contentType());
        }
        out.putVar(sibling.expiresAtMs()).putLong(sibling.hlc());
        out.putBytes(sibling.receipts()).putVar(sibling.value().length);
    }

    private static Sibling read(WireReader in) {
        long actor = in.getLong();
        long sequence = in.getVar();
        Kind kind = Kind.of(in.getByte());
        String contentType = readType(in);
        long expiresAtMs = in.getVar();
        long hlc = in.getLong();
        byte[] receipts = in.getBytes();
        byte[] value = in.getBytes();
        expect(sequence > 0, "a sequence above 2^63", in);
        expect(expiresAtMs >= 0, "an expiry above 2^63", in);

        expect(contentType.length() <= Limits.MAX_CONTENT_TYPE_CHARACTERS, "a content type above its limit", in);
        expect(kind != Kind.TOMBSTONE || value.length == 0, "a value in a tombstone", in);
        return new Sibling(new Dot(actor, sequence), kind, contentType, expiresAtMs, hlc, receipts, value);
    }

    private static String readType(WireReader in) {
        int type = in.getByte();
        expect(type < USUAL_TYPES.size(), "an unknown content type number", in);
        return type == 0 ? in.getText() : USUAL_TYPES.get(type);
    }

    /**
     * Checks what a merge relies on: the siblings are sorted by dot, and the object's version covers each of these
     * dots. A sibling whose dot is missing from the version would come back after every write that replaced it.
     */
    private static void checkPlace(Sibling[] siblings, int i, Version version) {
        Dot dot = siblings[i].dot();
        if (i > 0 && siblings[i - 1].dot().compareTo(dot) >= 0) {
            throw new MalformedException("object with sibling " + dot + " out of order");
        }
        if (!version.covers(dot)) {
            throw new MalformedException("object at " + version + " that does not cover its sibling " + dot);
        }
    }

    private static void expect(boolean holds, String what, WireReader in) {
        if (!holds) {
            throw new MalformedException("object with " + what + " before offset " + in.position());
        }
    }

    private static int capacity(Sibling[] siblings) {
        int capacity = USUAL_OVERHEAD_BYTES;
        for (Sibling sibling : siblings) {
            capacity += USUAL_OVERHEAD_BYTES + sibling.value().length + sibling.receipts().length;
        }
        return capacity;
    }
}
