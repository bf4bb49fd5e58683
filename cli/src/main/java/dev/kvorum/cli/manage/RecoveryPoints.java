package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Words the answer to {@code GET points}: what can be restored, and where a mistake may have happened. */
final class RecoveryPoints {

    private RecoveryPoints() {}

    static String describe(JsonNode points) {
        List<List<String>> spans = new ArrayList<>();
        List<JsonNode> ranges = Json.items(points, "ranges");
        boolean hasSeveralClusters = ranges.stream()
                        .map(range -> Json.text(range, "cluster"))
                        .distinct()
                        .count()
                > 1;
        for (JsonNode range : ranges) {
            spans.add(span(range, hasSeveralClusters ? "yes, from cluster " + Json.text(range, "cluster") : "yes"));
        }
        Json.items(points, "gaps").forEach(gap -> spans.add(span(gap, "no: " + why(Json.text(gap, "reason")))));
        spans.sort(Comparator.<List<String>, String>comparing(List::getFirst).thenComparing(span -> span.get(1)));

        List<String> parts = new ArrayList<>();
        if (!spans.isEmpty()) {
            parts.add(Text.table(List.of("FROM", "TO", "RESTORABLE"), spans, span -> span));
        }
        if (ranges.isEmpty()) {
            parts.add("No point in time can be restored. Points need spec.backup.continuous and a backup after it;"
                    + " kvorum backup list shows the backups.");
        }
        List<JsonNode> events = Json.items(points, "events");
        if (!events.isEmpty()) {
            parts.add(Text.table(List.of("TIME", "BUCKET", "EVENT", "TO UNDO IT"), events, RecoveryPoints::event));
        }
        return String.join("\n\n", parts.stream().map(String::stripTrailing).toList());
    }

    private static List<String> span(JsonNode span, String verdict) {
        return List.of(Json.text(span, "from"), Json.text(span, "to"), verdict);
    }

    private static String why(String reason) {
        return switch (reason) {
            case "gap" -> "the log was off or broken";
            case "no_points" -> "no point was written, as in an outage";
            case "file_missing" -> "a file of the log is missing";
            case "no_backup" -> "there is no backup to start from";
            default -> reason;
        };
    }

    private static List<String> event(JsonNode event) {
        String database = event.hasNonNull("database") ? " of database " + Json.text(event, "database") : "";
        String only = event.hasNonNull("database") ? " --database " + Json.text(event, "database") : "";
        String kind = Json.text(event, "kind");
        return List.of(
                Json.text(event, "time"),
                Json.text(event, "bucket"),
                kind.equals("deletions") ? Json.text(event, "deletions") + " deletions" : kind + database,
                (event.hasNonNull("before") ? "--at " + Json.text(event, "before") : "no earlier point; use --before")
                        + only);
    }
}
