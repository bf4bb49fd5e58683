package dev.kvorum.client;

import dev.kvorum.client.wire.Reply;
import java.util.Locale;
import java.util.Objects;

/**
 * The result of an acknowledged write.
 *
 * @param context covers this write; pass it to the next write of the key, or to a read that must see this one
 * @param etag the new version; empty after a deletion
 * @param created whether a value was put where there was none
 * @param replicas how many replicas held the write when it was acknowledged
 * @param zones in how many zones those replicas are
 * @param sloppy whether fallbacks took the write in place of unreachable replicas
 */
public record Written(
        String context, String etag, boolean created, int replicas, int zones, Durability durability, boolean sloppy) {

    static Written of(Reply.Http answer) {
        return new Written(
                answer.header("kvorum-context"),
                Objects.requireNonNullElse(answer.headers().get("etag"), ""),
                answer.status() == 201,
                Integer.parseInt(answer.header("kvorum-replicas")),
                Integer.parseInt(answer.header("kvorum-zones")),
                Durability.valueOf(answer.header("kvorum-durability").toUpperCase(Locale.ROOT)),
                Boolean.parseBoolean(answer.header("kvorum-sloppy")));
    }
}
