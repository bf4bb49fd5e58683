package dev.kvorum.server.http;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.core.node.scan.Recheck;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.ClusterKeys;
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
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Answers one {@code GET /v1/buckets/{bucket}/keys}: a page of the readable keys of the whole cluster. */
record KeyListing(HttpServerRequest request, Permit permit, Requests requests, ClusterKeys cluster) {
    private static final int LIMIT_BY_DEFAULT = 100;
    private static final int READ_MS = 2_000;

    /**
     * What is being listed.
     *
     * @param at the index of the part's prefix whose turn it is
     * @param isWhole whether the principal may read all that it has asked for
     */
    private record Turn(Permit.Part part, int at, boolean isWhole) {

        byte[] prefix() {
            return part.prefixes().get(at);
        }

        @Nullable
        String cursorAfter(ScanPosition reached) {
            if (!reached.isEnd()) {
                return new ListCursor(reached, isWhole ? new byte[0] : prefix()).text();
            }
            boolean isLast = at == part.prefixes().size() - 1;
            return isLast
                    ? null
                    : new ListCursor(ScanPosition.before(0), part.prefixes().get(at + 1)).text();
        }
    }

    void answer(Query query) {
        byte[] prefix = Objects.requireNonNullElse(query.bytes("prefix"), new byte[0]);
        Permit.Part part = permit.part(prefix);
        ListCursor cursor = ListCursor.parse(
                query.text("cursor"), part.bucket(), permit.founded().keyLimit());
        int limit = limit(query.text("limit"));
        query.end("use prefix, cursor or limit");
        permit.checkPrefix(prefix);
        int at = cursor.prefix().length == 0
                ? 0
                : Collections.binarySearch(part.prefixes(), cursor.prefix(), Arrays::compareUnsigned);
        if (at < 0) {
            throw Refused.badRequest(
                    "parameter cursor is invalid with the user's current permissions; start again without it");
        }
        Turn turn = new Turn(part, at, permit.allows(Access.READ, prefix));
        ask(turn, new ScanMessage.Wanted(part.bucket().keyNumber(), turn.prefix(), cursor.position(), limit));
    }

    private void ask(Turn turn, ScanMessage.Wanted wanted) {
        Context loop = Objects.requireNonNull(Vertx.currentContext());
        Guard guard = new Guard(request);
        cluster.page(wanted)
                .onSuccess(listing -> loop.runOnContext(here -> guard.run(() -> onListing(turn, wanted, listing))))
                .onFailure(bug -> loop.runOnContext(here -> guard.fail(bug)));
    }

    private void onListing(Turn turn, ScanMessage.Wanted wanted, Listing listing) {
        switch (listing) {
            case Listing.Found found -> onFound(turn, wanted, found);
            case Listing.Unavailable(var failed) -> Answers.problem(request, Problem.of(failed));
        }
    }

    /**
     * A page that runs out of time ends at any key, and a cursor holds its key. If the user may not read that one, the
     * cursor steps back to the slot's start or the last listed key. If that would be no progress, the scan goes on.
     */
    private void onFound(Turn turn, ScanMessage.Wanted wanted, Listing.Found found) {
        ScanPosition reached = found.reached();
        if (reached.key() == null || permit.allows(Access.READ, reached.key())) {
            recheck(turn, found, reached);
        } else if (!found.keys().isEmpty() && found.keys().getLast().slot() == reached.slot()) {
            recheck(turn, found, ScanPosition.behind(found.keys().getLast()));
        } else if (reached.slot() > wanted.after().slot()) {
            recheck(turn, found, ScanPosition.before(reached.slot()));
        } else if (!request.response().closed()) {
            ask(turn, wanted.rest(reached, 0));
        }
    }

    private static int limit(@Nullable String text) {
        if (text == null) {
            return LIMIT_BY_DEFAULT;
        }
        if (!text.matches("[1-9][0-9]{0,3}") || Integer.parseInt(text) > ScanMessage.MAX_KEYS) {
            throw Refused.badRequest("parameter limit is \"" + text + "\"; use 1 to " + ScanMessage.MAX_KEYS);
        }
        return Integer.parseInt(text);
    }

    private void recheck(Turn turn, Listing.Found found, ScanPosition reached) {
        Guard guard = new Guard(request);
        Recheck recheck =
                Recheck.bySiblings(found.disputed(), turn.part().bucket().levels(), READ_MS);
        RecheckShell.run(recheck, requests, failed -> new Refused(Problem.of(failed)))
                .map(dropped -> found.keys().stream()
                        .filter(key -> !dropped.contains(key))
                        .toList())
                .onSuccess(guard.handler(keys -> Answers.json(request, document(keys, turn.cursorAfter(reached)))))
                .onFailure(guard.handler(failure -> Answers.problem(request, ((Refused) failure).problem())));
    }

    private static byte[] document(List<Key> keys, @Nullable String cursor) {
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
        return json.endArray().field("cursor", cursor).endObject().toBytes();
    }
}
