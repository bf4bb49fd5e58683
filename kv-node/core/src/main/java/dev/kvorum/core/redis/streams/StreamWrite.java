package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.ordered.End;
import dev.kvorum.core.redis.ordered.Ranks;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One call of {@code XADD} or {@code XTRIM}. Trimming with {@code ~} is exact too, but stops at its limit. */
final class StreamWrite {

    /** Low enough for one program to drop so many entries, even if each fills a page. */
    private static final long DEFAULT_LIMIT = 500;

    private final Words words;
    private int at = 2;
    private boolean mayCreate = true;
    private boolean isApproximate;
    private long limit = -1;
    private @Nullable Function<StreamLog, Ranks> excess;

    private StreamWrite(Words words) {
        this.words = words;
        for (; at < words.size(); at++) {
            boolean hasMore = at + 1 < words.size();
            if (hasMore && (words.is(at, "MAXLEN") || words.is(at, "MINID"))) {
                readThreshold();
            } else if (hasMore && words.is(at, "LIMIT")) {
                limit = readCount("LIMIT");
            } else if (words.is(0, "XTRIM")) {
                throw CommandError.syntax();
            } else if (words.is(at, "NOMKSTREAM")) {
                mayCreate = false;
            } else {
                break;
            }
        }
    }

    static Answer xadd(Keyspace keyspace, Words words) {
        return new StreamWrite(words).add(keyspace);
    }

    static Answer xtrim(Keyspace keyspace, Words words) {
        StreamWrite write = new StreamWrite(words);
        write.checkOptions();
        return Answer.integer(write.trim(keyspace, StreamLog.of(keyspace, words.get(1))));
    }

    private void readThreshold() {
        if (excess != null) {
            throw new CommandError("ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
        }
        boolean isLength = words.is(at, "MAXLEN");
        if (at + 2 < words.size() && (words.is(at + 1, "~") || words.is(at + 1, "="))) {
            isApproximate = words.is(++at, "~");
        }
        if (isLength) {
            long length = readCount("MAXLEN");
            excess = log -> log.ranks().skip(End.LAST, length);
        } else {
            StreamId lowest = StreamId.parse(words.text(++at));
            excess = log -> new Ranks(log.ranks().from(), log.rank(lowest));
        }
    }

    private long readCount(String option) {
        long count = words.integer(++at);
        if (count < 0) {
            throw new CommandError("ERR The " + option + " argument must be >= 0.");
        }
        return count;
    }

    private void checkOptions() {
        if (excess == null && limit > 0) {
            throw new CommandError("ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
        }
        if (excess == null && words.is(0, "XTRIM")) {
            throw new CommandError("ERR syntax error, XTRIM must be called with a trimming strategy");
        }
        if (limit >= 0 && !isApproximate) {
            throw new CommandError("ERR syntax error, LIMIT cannot be used without the special ~ option");
        }
    }

    private Answer add(Keyspace keyspace) {
        String asked = at < words.size() ? words.text(at) : "*";
        StreamId least = asked.equals("*")
                ? new StreamId(keyspace.nowMs(), 0)
                : StreamId.parse(asked.endsWith("-*") ? asked.replace("-*", "-0") : asked);
        checkOptions();
        if (words.size() - at < 3 || (words.size() - at) % 2 == 0) {
            throw CommandError.arity("xadd");
        }
        if (least.equals(StreamId.LOWEST) && !asked.endsWith("*")) {
            throw new CommandError("ERR The ID specified in XADD must be greater than 0-0");
        }
        StreamLog log = StreamLog.of(keyspace, words.get(1));
        if (!log.exists() && !mayCreate) {
            return Answer.NIL;
        }
        StreamId id = newId(asked, least, log.header().last());
        log.append(id, words.from(at + 1));
        keyspace.notify('t', "xadd", words.get(1));
        trim(keyspace, log);
        keyspace.wake(words.get(1));
        return id.answer();
    }

    private static StreamId newId(String asked, StreamId least, StreamId last) {
        if (last.equals(StreamId.HIGHEST)) {
            throw new CommandError("ERR The stream has exhausted the last possible ID, unable to add more items");
        }
        if (least.isAfter(last)) {
            return least;
        }
        if (asked.equals("*") || (asked.endsWith("*") && last.next().ms() == least.ms())) {
            return last.next();
        }
        throw new CommandError("ERR The ID specified in XADD is equal or smaller than the target stream top item");
    }

    private long trim(Keyspace keyspace, StreamLog log) {
        if (excess == null) {
            return 0;
        }
        Ranks dropped = excess.apply(log);
        if (isApproximate && limit != 0) {
            dropped = dropped.take(End.FIRST, limit < 0 ? DEFAULT_LIMIT : limit);
        }
        if (dropped.size() > 0) {
            log.remove(dropped);
            keyspace.notify('t', "xtrim", words.get(1));
        }
        return dropped.size();
    }
}
