package dev.kvorum.server.http;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.core.node.scan.Recheck;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.RecheckShell;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Guard;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Answers one {@code GET /v1/buckets/{bucket}/keys}: a page of the keys of the whole cluster. */
record KeyListing(HttpServerRequest request, CurrentRing.Bucket bucket, Requests requests) {
    private static final int LIMIT_BY_DEFAULT = 100;
    private static final int READ_MS = 2_000;

    void answer(Query query, ClusterKeys cluster) {
        byte[] prefix = Objects.requireNonNullElse(query.bytes("prefix"), new byte[0]);
        var wanted = new ScanMessage.Wanted(
                bucket.number(), prefix, position(query.text("cursor")), limit(query.text("limit")));
        query.end("use prefix, cursor or limit");
        if (prefix.length > Key.MAX_BYTES) {
            throw Refused.badRequest(
                    "parameter prefix is longer than any key; use at most " + Key.MAX_BYTES + " bytes");
        }
        Context loop = Objects.requireNonNull(Vertx.currentContext());
        Guard guard = new Guard(request);
        cluster.page(wanted)
                .onSuccess(listing -> loop.runOnContext(here -> guard.run(() -> onListing(listing))))
                .onFailure(bug -> loop.runOnContext(here -> guard.fail(bug)));
    }

    private void onListing(Listing listing) {
        switch (listing) {
            case Listing.Found found -> recheck(found);
            case Listing.Unavailable(var failed) -> Answers.problem(request, Problem.of(failed));
        }
    }

    private static int limit(@Nullable String text) {
        if (text == null) {
            return LIMIT_BY_DEFAULT;
        }
        if (!text.matches("[1-9][0-9]{0,3}") || Integer.parseInt(text) > ScanMessage.MOST_KEYS) {
            throw Refused.badRequest("parameter limit is \"" + text + "\"; use 1 to " + ScanMessage.MOST_KEYS);
        }
        return Integer.parseInt(text);
    }

    private static ScanPosition position(@Nullable String cursor) {
        if (cursor == null || cursor.isEmpty()) {
            return ScanPosition.before(0);
        }
        try {
            WireReader in = new WireReader(Base64.getUrlDecoder().decode(cursor));
            ScanPosition position = ScanPosition.read(in);
            in.end();
            return position;
        } catch (IllegalArgumentException | MalformedException invalid) {
            throw Refused.badRequest("parameter cursor is invalid; send what the last page has answered");
        }
    }

    private void recheck(Listing.Found found) {
        Guard guard = new Guard(request);
        Recheck recheck = Recheck.bySiblings(found.disputed(), bucket.levels(), READ_MS);
        RecheckShell.run(recheck, requests, failed -> new Refused(Problem.of(failed)))
                .map(dropped -> found.keys().stream()
                        .filter(key -> !dropped.contains(key))
                        .toList())
                .onSuccess(guard.handler(keys -> Answers.json(request, document(keys, found.reached()))))
                .onFailure(guard.handler(failure -> Answers.problem(request, ((Refused) failure).problem())));
    }

    private static byte[] document(List<Key> keys, ScanPosition reached) {
        JsonText json = new JsonText().beginObject().name("keys").beginArray();
        List<String> binary = new ArrayList<>();
        for (Key key : keys) {
            String text = new String(key.bytes(), StandardCharsets.UTF_8);
            if (Arrays.equals(JsonText.utf8(text), key.bytes())) {
                json.value(text);
            } else {
                binary.add(Base64.getEncoder().encodeToString(key.bytes()));
            }
        }
        if (!binary.isEmpty()) {
            json.endArray().name("keysBase64").beginArray();
            binary.forEach(json::value);
        }
        WireWriter position = new WireWriter();
        reached.write(position);
        String cursor = Base64.getUrlEncoder().withoutPadding().encodeToString(position.toBytes());
        return json.endArray()
                .field("cursor", reached.isEnd() ? null : cursor)
                .endObject()
                .toBytes();
    }
}
