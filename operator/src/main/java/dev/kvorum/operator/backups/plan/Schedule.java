package dev.kvorum.operator.backups.plan;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The times that five fields of cron name, in UTC. */
final class Schedule {

    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

    /** By this much the clocks of two operators may differ without causing a backup. */
    private static final Duration SKEW = Duration.ofMinutes(5);

    private static final List<Integer> FIRST = List.of(0, 0, 1, 1, 0);
    private static final List<Integer> LAST = List.of(59, 23, 31, 12, 7);
    private static final Pattern STEP = Pattern.compile("([*]|\\w+)(?:-\\w+)?/(\\d+)");

    private final ExecutionTime times;

    private Schedule(ExecutionTime times) {
        this.times = times;
    }

    /** Empty if the text is no schedule, or names no time, as with the 30th of February. */
    static Optional<Schedule> read(String text, Instant now) {
        try {
            ExecutionTime times = ExecutionTime.forCron(PARSER.parse(normalized(text)));
            return times.nextExecution(now.atZone(ZoneOffset.UTC)).map(_ -> new Schedule(times));
        } catch (RuntimeException invalid) {
            return Optional.empty();
        }
    }

    /** Rewrites what CronJobs take and cron-utils refuses: ranges from SUN, and steps beyond a field's last value. */
    private static String normalized(String text) {
        String[] fields = text.strip()
                .replaceAll("(?i)sun-sun", "0-0")
                .replaceAll("(?i)sun-", "0-")
                .split(" +", -1);
        for (int i = 0; i < fields.length; i++) {
            int first = FIRST.get(i);
            int span = LAST.get(i) - first;
            fields[i] = STEP.matcher(fields[i])
                    .replaceAll(step -> Long.parseLong(step.group(2)) > span
                            ? step.group(1).replace("*", Integer.toString(first))
                            : "$0");
        }
        return String.join(" ", fields);
    }

    Instant after(Instant time) {
        return times.nextExecution(time.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC))
                .map(ZonedDateTime::toInstant)
                .orElse(time);
    }

    /**
     * Whether one of the times has come since {@code until}. A new schedule is due at once. So is one whose note lies
     * in the future, because a clock that was a year ahead would otherwise stop it for a year.
     */
    boolean isDue(@Nullable String until, Instant now) {
        return until == null
                || Instant.parse(until).isAfter(now.plus(SKEW))
                || !after(Instant.parse(until)).isAfter(now);
    }
}
