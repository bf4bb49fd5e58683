package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.Blocking;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The words of {@code XREAD} or {@code XREADGROUP}.
 *
 * @param groupAt the place of the group's name, which the consumer's follows; 0 in {@code XREAD}
 * @param isRetry whether the words have the option {@link #RETRY}
 */
record ReadOptions(
        long timeoutMs, long count, int groupAt, boolean needsAck, boolean isRetry, int keysAt, int streams) {

    /** The door adds this option once a client is blocked. If such a try finds nothing, it stores nothing. */
    static final String RETRY = "KV.RETRY";

    /** The door reads the options again for each stream, so they must not be repeated without end. */
    private static final int MAX_OPTION_WORDS = 16;

    /** Without a bound, a backlog could exceed the limits of a command, and a consumer would never get an entry. */
    private static final long DEFAULT_GROUP_COUNT = 100_000;

    static ReadOptions of(Words words) {
        boolean isOfGroup = words.is(0, "XREADGROUP");
        long timeoutMs = Blocking.NO_WAIT;
        long count = 0;
        int groupAt = 0;
        boolean needsAck = true;
        boolean isRetry = isOfGroup && words.is(1, RETRY);
        int start = isRetry ? 2 : 1;
        int at = start;
        for (; !words.is(at, "STREAMS") || at + 1 == words.size(); at++) {
            String option = words.option(at);
            if (at - start >= MAX_OPTION_WORDS) {
                throw CommandError.syntax();
            } else if (!isOfGroup && (option.equals("GROUP") || option.equals("NOACK"))) {
                throw new CommandError(
                        "ERR The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
            }
            switch (option) {
                case "BLOCK" ->
                    timeoutMs = Blocking.checkedMs(
                            Numbers.integer(words.get(++at), "ERR timeout is not an integer or out of range"));
                case "COUNT" -> count = words.integer(++at);
                case "NOACK" -> needsAck = false;
                case "GROUP" -> {
                    groupAt = at + 1;
                    at += 2;
                }
                default -> throw CommandError.syntax();
            }
        }
        if ((words.size() - at) % 2 == 0) {
            throw new CommandError("ERR Unbalanced '" + words.name().toLowerCase(Locale.ROOT)
                    + "' list of streams: for each stream key an ID or '" + (isOfGroup ? '>' : '$')
                    + "' must be specified.");
        } else if (isOfGroup && groupAt == 0) {
            throw new CommandError("ERR Missing GROUP option for XREADGROUP");
        }
        long most = count > 0 ? count : isOfGroup ? DEFAULT_GROUP_COUNT : Long.MAX_VALUE;
        return new ReadOptions(timeoutMs, most, groupAt, needsAck, isRetry, at + 1, (words.size() - at) / 2);
    }

    int idAt(int index) {
        return keysAt + streams + index;
    }

    IntStream keyPlaces() {
        return IntStream.range(keysAt, idAt(0));
    }
}
