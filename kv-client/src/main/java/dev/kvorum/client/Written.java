package dev.kvorum.client;

import dev.kvorum.client.wire.Fields;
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

    /** In a leader bucket, rises with each write of the slot, and so serves as a fencing token; else 0. */
    public long revision() {
        return Contexts.revisionIn(context);
    }

    static Written ofPut(Reply reply) {
        return reply instanceof Reply.Http answer ? ofHttp(answer) : ofResp(Fields.of(reply), true);
    }

    static Written ofDelete(Reply reply) {
        return reply instanceof Reply.Http answer ? ofHttp(answer) : ofResp(Fields.of(reply), false);
    }

    private static Written ofResp(Fields fields, boolean isPut) {
        return new Written(
                Contexts.of(fields),
                fields.text("etag"),
                isPut && fields.number("existed") == 0,
                (int) fields.number("replicas"),
                (int) fields.number("zones"),
                Durability.valueOf(fields.text("durability").toUpperCase(Locale.ROOT)),
                fields.number("sloppy") == 1);
    }

    private static Written ofHttp(Reply.Http answer) {
        return new Written(
                Contexts.of(answer),
                Objects.requireNonNullElse(answer.headers().get("etag"), ""),
                answer.status() == 201,
                Integer.parseInt(answer.header("kvorum-replicas")),
                Integer.parseInt(answer.header("kvorum-zones")),
                Durability.valueOf(answer.header("kvorum-durability").toUpperCase(Locale.ROOT)),
                Boolean.parseBoolean(answer.header("kvorum-sloppy")));
    }
}
