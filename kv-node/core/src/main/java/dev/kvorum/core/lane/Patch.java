package dev.kvorum.core.lane;

import dev.kvorum.core.redis.tree.PageDiff;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * A change of a collection's page, or the {@link Renewal} of a client's key, as a journal holds it in place of the
 * whole object.
 *
 * @param base the revision of the version to which the edits apply
 * @param edits see {@link PageDiff}; for a renewal, the new expiry
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Patch(Key key, long base, long revision, byte[] edits) {

    /** Null unless both objects are versions of a page that differ little. */
    public static @Nullable Patch between(Key key, KvObject former, KvObject next) {
        byte[] edits = PageDiff.between(key, former, next);
        return edits == null ? null : new Patch(key, former.highestHlc(), next.highestHlc(), edits);
    }

    /** Null unless the next object is a renewal of a client's key. */
    public static @Nullable Patch renewing(Key key, KvObject former, KvObject next) {
        Sibling value = key.isHidden() || !Renewal.holds(former, next) ? null : next.latest();
        return value == null
                ? null
                : new Patch(
                        key,
                        former.highestHlc(),
                        value.hlc(),
                        new WireWriter().putVar(value.expiresAtMs()).toBytes());
    }

    public boolean isRenewal() {
        return !key.isHidden();
    }

    /** Leaves any version but the base as it is. A store may have a later one, or an earlier one after a loss. */
    public KvObject applyTo(KvObject object) {
        Sibling former = object.latest();
        if (former == null || former.hlc() != base) {
            return object;
        }
        if (isRenewal()) {
            return Renewal.of(former, revision, new WireReader(edits).getVar());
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
