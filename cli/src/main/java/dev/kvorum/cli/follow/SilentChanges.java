package dev.kvorum.cli.follow;

import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.source.RedisSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the changes of which a {@link Feed} does not hear, by the counts of the commands that make them. Reading,
 * acknowledging and claiming in a group change a stream without an invalidation or event, as do {@code XGROUP} and
 * {@code XSETID} without an invalidation. {@code SWAPDB} sends neither, and a flush sends no event.
 *
 * @param inGroups the counts of the commands that change only streams that have groups
 * @param inStreams those that can change any stream
 * @param inDatabases those that change whole databases
 */
record SilentChanges(String inGroups, String inStreams, String inDatabases) {

    private static final String IN_GROUPS = "xreadgroup|xack|xackdel|xdelex|xclaim|xautoclaim|xnack";
    private static final String IN_STREAMS = "xgroup[|\\w]*|xsetid";
    private static final String IN_DATABASES = "swapdb|flushdb|flushall";

    /** These may count as a change although no key changes, as {@code EXEC} does in old releases, or are a module's. */
    private static final String IN_NO_KEY = "pfcount|exec|function[|\\w]*|script[|\\w]*|\\w+\\.[\\w.]+";

    static SilentChanges of(RedisSource redis) {
        List<String> statistics =
                redis.masters().stream().map(SilentChanges::statistics).toList();
        // A server that shows no counts may have changed any stream at any time.
        boolean isCounting = statistics.stream().allMatch(text -> text.contains("cmdstat_"));
        return new SilentChanges(
                counts(statistics, IN_GROUPS),
                isCounting ? counts(statistics, IN_STREAMS) : Long.toString(System.nanoTime()),
                counts(statistics, IN_DATABASES));
    }

    /** Changes whenever this master may have counted a change for which it sends no event. */
    static String withoutEvent(Session master) {
        String statistics = statistics(master);
        return statistics.contains("cmdstat_")
                ? counts(List.of(statistics), String.join("|", IN_GROUPS, IN_STREAMS, IN_DATABASES, IN_NO_KEY))
                : Long.toString(System.nanoTime());
    }

    /** A note for the user, if this server hides the counts that would show a swap or a flush. */
    static Optional<String> blindSpot(RedisSource redis) {
        return Optional.of("Redis does not show commandstats, so the cut-over compares all keys, which takes as long as"
                        + " --verify")
                .filter(_ -> redis.masters().stream()
                        .anyMatch(master -> !statistics(master).contains("cmdstat_")));
    }

    private static String statistics(Session master) {
        return master.ask("INFO", "commandstats").text();
    }

    private static String counts(List<String> statistics, String commands) {
        Pattern line = Pattern.compile("cmdstat_(" + commands + "):calls=\\d+");
        return statistics.stream()
                .flatMap(text -> line.matcher(text).results())
                .map(MatchResult::group)
                .sorted()
                .collect(Collectors.joining(" "));
    }
}
