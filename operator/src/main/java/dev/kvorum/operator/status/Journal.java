package dev.kvorum.operator.status;

import dev.kvorum.crds.status.Condition;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.act.News;
import dev.kvorum.operator.act.Outcome.Deed;
import dev.kvorum.operator.plan.step.Reason;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The journal in the status of a KVCluster: the last 20 actions of the operator and changes of a condition's status or
 * reason. Changes that have the same message share a line.
 */
public final class Journal {

    private static final int MAX_LINES = 20;
    private static final int MAX_BYTES = 256;

    private Journal() {}

    static List<String> next(
            @Nullable KVClusterStatus before, List<Condition> conditions, List<Deed> deeds, Instant now) {
        var lines = new ArrayList<>(before == null ? List.of() : before.journal());
        deeds.forEach(deed -> lines.add(line(deed.reason().word(), deed.text(), now)));
        var byMessage = new LinkedHashMap<String, List<Condition>>();
        conditions.stream()
                .filter(condition -> isNews(before, condition))
                .filter(condition ->
                        deeds.stream().noneMatch(deed -> deed.text().equals(condition.message())))
                .forEach(condition -> byMessage
                        .computeIfAbsent(condition.message(), _ -> new ArrayList<>())
                        .add(condition));
        byMessage.forEach((message, same) -> lines.add(line(reason(same), states(same) + ": " + message, now)));
        return lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size());
    }

    /**
     * What to report as Kubernetes Events: first what the operator did in this pass, then the
     * conditions that changed since the last status.
     */
    public static List<News> news(@Nullable KVClusterStatus before, List<Condition> conditions, List<Deed> deeds) {
        Stream<News> done = deeds.stream()
                .map(deed -> new News(
                        deed.reason().word(),
                        deed.text(),
                        deed.reason() == Reason.CA_REPLACED ? News.Tone.WARNING : News.Tone.NORMAL));
        Stream<News> changed = conditions.stream()
                .filter(condition -> isNews(before, condition))
                .map(condition -> new News(
                        condition.reason(), states(List.of(condition)) + ": " + condition.message(), tone(condition)));
        return Stream.concat(done, changed).toList();
    }

    private static boolean isNews(@Nullable KVClusterStatus before, Condition condition) {
        if (before == null || before.conditions().isEmpty()) {
            // A new KVCluster has no earlier conditions. All its conditions are new, but only those that are True are
            // worth an event.
            return condition.status().equals("True");
        }
        return before.conditions().stream()
                .noneMatch(old -> old.type().equals(condition.type())
                        && old.status().equals(condition.status())
                        && old.reason().equals(condition.reason()));
    }

    private static News.Tone tone(Condition condition) {
        boolean bad = switch (condition.type()) {
            case "Ready", "Available", "RingStable", "Restored" ->
                condition.status().equals("False");
            case "Degraded", "ScalingLimited", "ShardTooLarge", "BackupPrefixShared" ->
                condition.status().equals("True");
            case "Secure" -> condition.reason().equals(Reason.CERTIFICATE_INVALID.word());
            case "BackedUp" ->
                condition.status().equals("False") && !condition.reason().equals(Reason.NO_BACKUP.word());
            case "Archiving" ->
                condition.status().equals("False") && !condition.reason().equals(Reason.CHANGE_LOG_STARTING.word());
            default -> false;
        };
        return bad && !condition.reason().equals(Reason.ASLEEP.word()) ? News.Tone.WARNING : News.Tone.NORMAL;
    }

    /** The reason of Ready says the least about the cause. */
    private static String reason(List<Condition> same) {
        return same.stream()
                .filter(condition -> !condition.type().equals("Ready"))
                .findFirst()
                .orElse(same.getFirst())
                .reason();
    }

    private static String states(List<Condition> conditions) {
        return conditions.stream()
                .map(condition -> condition.type() + " is " + condition.status())
                .collect(Collectors.joining(", "));
    }

    private static String line(String reason, String text, Instant now) {
        return limited(now.truncatedTo(ChronoUnit.SECONDS) + " " + reason + ": " + text);
    }

    /** Cuts a line of the journal to the limit in bytes, without splitting a character. */
    private static String limited(String text) {
        String line = text;
        while (line.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            line = line.substring(0, line.offsetByCodePoints(line.length(), -1));
        }
        return line;
    }
}
