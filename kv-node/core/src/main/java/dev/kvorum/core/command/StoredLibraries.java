package dev.kvorum.core.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The libraries of a bucket, which are the value of one hidden key. A program that runs in another slot, or on another
 * key of a quorum bucket, cannot read it. The door then reads it first, and sends the needed libraries along.
 */
public final class StoredLibraries {

    /** In a quorum bucket, a take-over can leave two siblings, and both must fit into one object. */
    private static final int MAX_BYTES = 192 << 10;

    /** Shorter than the name of any page or receipt. */
    private static final byte[] NAME = "functions".getBytes(UTF_8);

    private final Cells cells;
    private @Nullable List<Library> known;

    StoredLibraries(Cells cells) {
        this.cells = cells;
    }

    /** The hidden key, given a key in the slot of the one that is named like the bucket. */
    public static Key keyBeside(Key key) {
        return key.hidden(NAME);
    }

    public static boolean isKey(Key key) {
        return key.isHidden() && Arrays.equals(key.bytes(), NAME);
    }

    public static List<Library> in(KvObject object, long nowMs) {
        Sibling value = object.newest(nowMs);
        return value == null ? List.of() : Library.readAll(new WireReader(value.value()));
    }

    void onCall(Operation.Call call) {
        if (!call.libraries().isEmpty()) {
            known = call.libraries();
        }
    }

    List<Library> get() {
        if (known == null) {
            known = isInReach() ? in(cells.draft.object(loadedKey()), cells.draft.nowMs) : List.of();
        }
        return known;
    }

    void set(List<Library> all) {
        if (!isInReach()) {
            throw new ProgramAborted(Programs.CROSS_SLOT);
        } else if (cells.isReadOnly) {
            throw new CommandError(Cells.READ_ONLY);
        }
        var out = new WireWriter();
        Library.writeAll(all, out);
        cells.spend(out.size());
        if (out.size() > MAX_BYTES) {
            throw new CommandError(
                    "ERR value_too_large the libraries of a bucket have at most " + MAX_BYTES + " bytes together");
        }
        var edit = new Edit(Kind.BYTES, Library.CONTENT_TYPE, out.toBytes(), 0, Edit.Basis.VALUE, 0);
        cells.draft.change(loadedKey(), all.isEmpty() ? Edit.deletion(Edit.Basis.VALUE, 0) : edit);
        known = all;
    }

    private boolean isInReach() {
        return cells.bucket.oneSlot() || cells.first.isHidden();
    }

    private Key loadedKey() {
        Key key = keyBeside(cells.first);
        if (!cells.draft.keys.load(List.of(key))) {
            throw new NotLoaded();
        }
        return key;
    }
}
