package dev.kvorum.core.lane;

import dev.kvorum.core.redis.tree.PageDiff;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * A change of a collection's page, as a journal holds it in place of the whole page.
 *
 * @param base the revision of the version to which the edits apply
 * @param edits see {@link PageDiff}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Patch(Key key, long base, long revision, byte[] edits) {

    /** Null unless both objects are versions of a page that differ little. */
    public static @Nullable Patch between(Key key, KvObject former, KvObject next) {
        byte[] edits = PageDiff.between(key, former, next);
        return edits == null ? null : new Patch(key, former.highestHlc(), next.highestHlc(), edits);
    }

    /** Leaves any version but the base as it is. A store may have a later one, or an earlier one after a loss. */
    public KvObject applyTo(KvObject object) {
        Sibling former = object.latest();
        if (former == null || former.hlc() != base) {
            return object;
        }
        byte[] page = PageDiff.apply(former.value(), edits);
        return KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(0, revision), Kind.LIST, "", 0, revision, new byte[0], page));
    }

    /** At least the bytes that {@link #write} takes. */
    public int sizeBytes() {
        return key.bytes().length + edits.length + 28;
    }

    static Patch read(WireReader in) {
        Key key = Key.read(in);
        long base = in.getLong();
        return new Patch(key, base, base + in.getVar(), in.getBytes());
    }

    void write(WireWriter out) {
        key.write(out);
        out.putLong(base).putVar(revision - base).putBytes(edits);
    }
}
