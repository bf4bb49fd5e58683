package dev.kvorum.server.http;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.node.watch.WatchCursor;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.value.ValueText;
import dev.kvorum.server.watch.Watches;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Reads what {@code GET /v1/buckets/{bucket}/watch} asks for, and checks the right to it. */
final class WatchQuery {
    private WatchQuery() {}

    static Watches.Wish of(HttpServerRequest request, Permit permit, Query query, NodeView node) {
        Selection selection = selection(permit, query.bytes("key"), query.bytes("prefix"));
        ValueText.Form values = ValueText.Form.of(query);
        String inQuery = Objects.requireNonNullElse(query.text("cursor"), "");
        query.end("use key, prefix, cursor or values");
        // A browser that reconnects repeats its first URL, and adds the newer cursor as a header.
        String text = Objects.requireNonNullElse(request.getHeader("Last-Event-ID"), inQuery);
        WatchCursor cursor = WatchCursor.parse(text, permit.founded().clusterId(), selection);
        if (cursor == null && !text.isEmpty()) {
            throw Refused.badRequest("the cursor is not from a watch of these keys in this cluster; begin without one");
        }
        String bucket = permit.bucketName();
        BooleanSupplier isAllowed =
                permit.principal().visitor().keeps(rights -> rights.allows(Access.READ, bucket, selection.bytes()));
        int number = permit.anyPart().number();
        BooleanSupplier staysOpen = () -> isAllowed.getAsBoolean()
                && !Objects.requireNonNull(node.founded()).isPrivate(number);
        return new Watches.Wish(selection, cursor, values, permit.principal().user() == null ? staysOpen : isAllowed);
    }

    /** Unlike a listing, a watch needs the right to its whole prefix: a cursor could not follow changing parts. */
    private static Selection selection(Permit permit, byte @Nullable [] key, byte @Nullable [] prefix) {
        byte[] bytes = key != null ? key : Objects.requireNonNullElse(prefix, new byte[0]);
        CurrentRing.Bucket bucket = permit.whole(bytes);
        if (!bucket.isLed()) {
            throw Refused.badRequest("bucket " + bucket.name() + " cannot be watched; use one with mode: leader");
        }
        if (key != null && prefix != null) {
            throw Refused.badRequest("parameters key and prefix exclude each other");
        }
        if (key == null) {
            permit.checkPrefix(bytes);
        } else {
            permit.checkKey(key);
        }
        return key == null ? Selection.ofPrefix(bucket.keyNumber(), bytes) : Selection.ofKey(bucket.key(key));
    }
}
