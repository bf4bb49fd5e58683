package dev.kvorum.server.json;

import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.log.Events;
import dev.kvorum.core.backup.log.Overview;
import dev.kvorum.core.backup.log.Past;
import dev.kvorum.keys.backup.Times;
import java.time.Instant;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The JSON of {@code GET points}, and the times of recovery points in other requests and answers. */
public final class PointsJson {

    private PointsJson() {}

    public static byte[] of(Overview points) {
        JsonText json = new JsonText().beginObject().name("ranges").beginArray();
        for (Past.Span range : points.ranges()) {
            json.beginObject().field("from", time(range.fromMs())).field("to", time(range.toMs()));
            json.field("cluster", range.clusterId()).endObject();
        }
        json.endArray().name("gaps").beginArray();
        for (Past.Gap gap : points.gaps()) {
            json.beginObject().field("from", time(gap.fromMs())).field("to", time(gap.toMs()));
            json.field("reason", gap.reason().word()).endObject();
        }
        json.endArray().name("events").beginArray();
        points.events().forEach(event -> write(event, json));
        return json.endArray().endObject().toBytes();
    }

    private static void write(Events.Event event, JsonText json) {
        json.beginObject().field("time", time(event.timeMs()));
        if (event.before() != null) {
            json.field("before", time(event.before().timeMs()));
        }
        json.field("kind", event.isFlush() ? "flush" : "deletions");
        if (event.bucket() != null) {
            json.field("bucket", event.bucket());
        }
        event.database().ifPresent(database -> json.field("database", database));
        json.field("deletions", event.deletions()).endObject();
    }

    /** Adds the field {@code point}, unless it is null. */
    static void point(@Nullable PointRef point, JsonText json) {
        if (point != null) {
            json.field("point", time(point.timeMs()));
        }
    }

    /** The field {@code at}, with {@link JobOrder#ANY_TIME} for {@code latest}. */
    static OptionalLong at(JsonFields fields) {
        if (!fields.has("at")) {
            return OptionalLong.empty();
        } else if (fields.has("before")) {
            throw new InvalidJson("use either at or before");
        }
        return OptionalLong.of(
                fields.parsed("at", text -> text.equals(Catalogue.LATEST) ? JobOrder.ANY_TIME : parse(text)));
    }

    static long parse(String time) {
        return Times.parse(time).toEpochMilli();
    }

    private static String time(long ms) {
        return Times.format(Instant.ofEpochMilli(ms));
    }
}
