package dev.kvorum.core.command;

import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Uploaded;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The plain writes that make or change a {@link ChunkedString}, which {@link WriteRules} cannot do alone. */
final class ChunkedWrites {

    private ChunkedWrites() {}

    /** Like {@link WriteRules#of}, and writes the chunks too. */
    static @Nullable Edit of(Draft draft, Operation.Write write, Key key, KvObject before) {
        Sibling current = before.newest(draft.nowMs);
        if (current != null && current.kind() == Kind.CHUNKED && write instanceof Operation.Append(byte[] tail)) {
            return appended(draft, key, current, tail);
        }
        Edit edit = WriteRules.of(write, key, before, draft.nowMs, draft.host);
        if (edit == null) {
            return null;
        }
        Uploaded upload = Uploaded.of(write);
        if (upload != null) {
            takeOver(draft, Orphans.anchor(key, upload.id()));
            return holding(ChunkedString.of(upload), edit);
        }
        boolean isTooLarge = edit.kind().isString() && edit.value().length > BucketTraits.MAX_PIECE_BYTES;
        return isTooLarge ? holding(ChunkedString.EMPTY.written(draft.pages(key), 0, edit.value()), edit) : edit;
    }

    private static @Nullable Edit appended(Draft draft, Key key, Sibling current, byte[] tail) {
        try {
            ChunkedString string = ChunkedString.open(current.value());
            long length = (long) string.length() + tail.length;
            if (key.bytes().length + length > draft.host.settings(key).maxPairBytes()) {
                return null;
            }
            byte[] value =
                    string.written(draft.pages(key), string.length(), tail).toValue();
            return new Edit(
                    Kind.CHUNKED, current.contentType(), value, current.expiresAtMs(), Edit.Basis.VALUE, length);
        } catch (CommandError damaged) {
            throw new ProgramAborted(Failed.notApplied(ErrorCode.WRONG_KIND, damaged.line()));
        }
    }

    /** The chunks are whole only as long as their anchor lives. Its links move to the key in the same round. */
    private static void takeOver(Draft draft, Key anchor) {
        if (!draft.keys.load(List.of(anchor))) {
            throw new NotLoaded();
        }
        if (draft.object(anchor).newest(draft.nowMs) == null) {
            throw new ProgramAborted(Upload.LOST);
        }
        draft.change(anchor, Edit.DELETION);
    }

    private static Edit holding(ChunkedString string, Edit like) {
        return new Edit(
                Kind.CHUNKED, like.contentType(), string.toValue(), like.expiresAtMs(), like.basis(), like.number());
    }
}
