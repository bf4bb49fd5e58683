package dev.kvorum.server.json;

import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.restore.BackupChoice;
import dev.kvorum.core.ring.Bootstrap;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.OptionalLong;

/** The JSON with which an empty node finds and loads a backup. The readers throw {@link InvalidJson}. */
public final class RestoreJson {

    private static final int MAX_NAME_CHARS = 320;

    /** A request, with the name by which its sender knows it. */
    public record Named<T>(String name, T request) {}

    private RestoreJson() {}

    public static Named<BackupChoice> search(byte[] json) {
        return CommandJson.read(json, fields -> new Named<>(name(fields), choice(fields)));
    }

    private static BackupChoice choice(JsonFields fields) {
        OptionalLong atMs = PointsJson.at(fields);
        // The latest backup includes its log anyway.
        boolean isAnyTime = atMs.equals(OptionalLong.of(JobOrder.ANY_TIME));
        var choice = new BackupChoice(
                fields.has("backup") ? fields.text("backup") : Catalogue.LATEST,
                fields.has("before") ? fields.parsed("before", RestoreJson::time) : OptionalLong.empty(),
                fields.has("ifNone") ? fields.parsed("ifNone", RestoreJson::ifNone) : BackupChoice.IfNone.FAIL,
                atMs,
                fields.has("clusterId") ? fields.text("clusterId") : null,
                fields.has("acceptLoss") && fields.bool("acceptLoss"));
        return isAnyTime
                ? new BackupChoice(
                        choice.backup(),
                        choice.beforeMs(),
                        choice.ifNone(),
                        OptionalLong.empty(),
                        choice.clusterId(),
                        choice.acceptsLoss())
                : choice;
    }

    public static Named<Bootstrap> load(byte[] json) {
        Named<Bootstrap> load = CommandJson.read(
                json, fields -> new Named<>(name(fields), BootstrapJson.document(fields.object("founding"))));
        if (load.request.origin() == null) {
            throw new InvalidJson("founding.origin is missing; POST /admin/v1/cluster/search returns it");
        }
        return load;
    }

    private static String name(JsonFields fields) {
        String name = fields.has("name") ? fields.text("name") : "";
        if (name.length() > MAX_NAME_CHARS) {
            throw new InvalidJson("name has over " + MAX_NAME_CHARS + " characters");
        }
        return name;
    }

    private static OptionalLong time(String text) {
        try {
            return OptionalLong.of(Instant.parse(text).toEpochMilli());
        } catch (DateTimeException | ArithmeticException invalid) {
            throw new IllegalArgumentException("use a time like 2027-01-05T09:00:00Z", invalid);
        }
    }

    private static BackupChoice.IfNone ifNone(String word) {
        return switch (word) {
            case "fail" -> BackupChoice.IfNone.FAIL;
            case "empty" -> BackupChoice.IfNone.EMPTY;
            default -> throw new IllegalArgumentException("use fail or empty");
        };
    }
}
