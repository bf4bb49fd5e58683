package dev.kvorum.server.http;

import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.RequestLevels;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;

/** Parses the query parameters of a request for a key, or of a batch. */
final class KeyQuery {

    private KeyQuery() {}

    static Options of(Query query, CurrentRing founded, CurrentRing.Bucket bucket) {
        int factor = founded.ring().factor();
        RequestLevels chosen = RequestLevels.NOTHING
                .with("r", query.text("r"), factor)
                .with("w", query.text("w"), factor)
                .with("durability", query.text("durability"), factor)
                .with("zones", query.text("zones"), factor);
        String timeout = query.text("timeout");
        if (timeout != null) {
            chosen = chosen.withTimeoutMs(
                    (int) Duration.parseMs(timeout, "parameter timeout", RequestLevels.MAX_TIMEOUT_MS));
        }
        chosen.check(bucket);
        Options options = explained(query).with(chosen);
        query.end("use r, w, durability, zones, timeout or explain");
        return options;
    }

    /** Takes the parameter {@code explain}. */
    static Options explained(Query query) {
        String text = query.text("explain");
        return switch (text) {
            case null -> Options.NONE;
            case "false" -> Options.NONE;
            case "true" -> Options.NONE.explained();
            default -> throw Refused.badRequest("parameter explain is \"" + text + "\"; use true or false");
        };
    }
}
