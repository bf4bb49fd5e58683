package dev.kvorum.server.http;

import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Guard;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Answers one {@code GET /v1/buckets/{bucket}/keys}: a page of the keys of the whole cluster. */
record KeyListing(HttpServerRequest request, CurrentRing.Bucket bucket, Requests requests) {
    private static final int LIMIT_BY_DEFAULT = 100;
    private static final int READS_AT_ONCE = 32;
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

    private void onListing(ClusterKeys.Listing listing) {
        switch (listing) {
            case ClusterKeys.Found found -> readDisputed(found, 0, new LinkedHashSet<>(found.keys()));
            case ClusterKeys.Unavailable(var failed) -> Answers.problem(request, Problem.of(failed));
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

    /**
     * Reads the keys that only some replicas have listed, a batch at a time, and drops those that turn out to have no
     * value. Then sends the page to the client.
     */
    private void readDisputed(ClusterKeys.Found found, int from, Set<Key> live) {
        if (from >= found.disputed().size()) {
            Answers.json(request, document(live, found.reached()));
            return;
        }
        Future.all(found.disputed().stream()
                        .skip(from)
                        .limit(READS_AT_ONCE)
                        .map(key -> check(key, live))
                        .toList())
                .onSuccess(read -> readDisputed(found, from + READS_AT_ONCE, live))
                .onFailure(failure -> Answers.problem(request, ((Refused) failure).problem()));
    }

    private Future<Void> check(Key key, Set<Key> live) {
        Promise<Void> read = Promise.promise();
        var asked = new ClientRequest(key, new Operation.Read(), bucket.levels(), null, 0, READ_MS);
        requests.submit(asked, new Guard(request).sink(reply -> {
                    if (reply instanceof ClientReply.Failed failed) {
                        read.fail(new Refused(Problem.of(failed)));
                        return;
                    }
                    if (reply instanceof ClientReply.Value value
                            && value.object().live(value.nowHlcMs()).isEmpty()) {
                        live.remove(key);
                    }
                    read.complete();
                }));
        return read.future();
    }

    private static byte[] document(Set<Key> keys, ScanPosition reached) {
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
