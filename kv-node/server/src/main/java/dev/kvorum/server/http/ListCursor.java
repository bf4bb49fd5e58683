package dev.kvorum.server.http;

import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.request.KeyLimit;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.web.Refused;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Where a listing goes on. For a user with rights on several prefixes, these are listed one after another. Filtering
 * one scan of all keys would not do: where its pages end would tell the user about the other keys.
 *
 * @param prefix the one that is being listed; empty if it is the one that the client asks for
 */
@SuppressWarnings("ArrayRecordComponent") // equals() would compare the array by identity, but is never called
record ListCursor(ScanPosition position, byte[] prefix) {

    static ListCursor parse(@Nullable String text, CurrentRing.Bucket bucket, KeyLimit limit) {
        if (text == null || text.isEmpty()) {
            return new ListCursor(ScanPosition.before(0), new byte[0]);
        }
        try {
            WireReader in = new WireReader(Base64.getUrlDecoder().decode(text));
            var cursor = new ListCursor(ScanPosition.read(in), in.remaining() == 0 ? new byte[0] : in.getBytes());
            in.end();
            byte[] key = cursor.position.key();
            if (key != null
                    && (limit.refusal(key.length) != null || bucket.key(key).slot() != cursor.position.slot())) {
                throw new MalformedException("the key is not of the slot");
            }
            return cursor;
        } catch (IllegalArgumentException | MalformedException invalid) {
            throw Refused.badRequest("parameter cursor is invalid; send the cursor of the previous page");
        }
    }

    String text() {
        WireWriter out = new WireWriter();
        position.write(out);
        if (prefix.length > 0) {
            out.putBytes(prefix);
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toBytes());
    }
}
