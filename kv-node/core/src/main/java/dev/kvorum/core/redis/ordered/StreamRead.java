package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.Blocking;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** {@code XREAD}, and how the door waits for it. */
final class StreamRead implements Blocking {

    /** The door reads the options again for each stream, so they must not be repeated without end. */
    private static final int MAX_OPTION_WORDS = 16;

    private record Asked(long timeoutMs, long count, int keysAt, int streams) {

        static Asked of(Words words) {
            long timeoutMs = NO_WAIT;
            long count = 0;
            int at = 1;
            for (; !words.is(at, "STREAMS") || at + 1 == words.size(); at += 2) {
                if (at > MAX_OPTION_WORDS) {
                    throw CommandError.syntax();
                }
                switch (words.option(at)) {
                    case "BLOCK" ->
                        timeoutMs = PopWait.checkedMs(
                                Numbers.integer(words.get(at + 1), "ERR timeout is not an integer or out of range"));
                    case "COUNT" -> count = words.integer(at + 1);
                    default -> throw CommandError.syntax();
                }
            }
            if ((words.size() - at) % 2 == 0) {
                throw new CommandError(
                        "ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be specified.");
            }
            return new Asked(timeoutMs, count > 0 ? count : Long.MAX_VALUE, at + 1, (words.size() - at) / 2);
        }

        int idAt(int index) {
            return keysAt + streams + index;
        }
    }

    private StreamRead() {}

    static Spec spec() {
        return Spec.Group.STREAM
                .read("XREAD", -4, "Lists the entries after an id, or waits for some.", StreamRead::run)
                .on(KeyPlaces.NONE.and(StreamRead::places))
                .waiting(new StreamRead());
    }

    private static IntStream places(Words words) {
        Asked asked = Asked.of(words);
        return IntStream.range(asked.keysAt, asked.idAt(0));
    }

    private static Answer run(Keyspace keyspace, Words words) {
        Asked asked = Asked.of(words);
        List<Answer> found = new ArrayList<>();
        for (int i = 0; i < asked.streams; i++) {
            byte[] key = words.get(asked.keysAt + i);
            StreamLog log = StreamLog.of(keyspace, key);
            Ranks newer = new Ranks(
                    log.rankAfter(seen(words.text(asked.idAt(i)))), log.ranks().to());
            if (newer.size() > 0) {
                Answer entries = log.shown(keyspace, newer.take(End.FIRST, asked.count), End.FIRST);
                List<Answer> pair = List.of(Answer.bulk(key), entries);
                found.addAll(words.protocol() == 3 ? pair : List.of(Answer.array(pair)));
            }
        }
        if (found.isEmpty()) {
            return Answer.NIL_ARRAY;
        }
        return words.protocol() == 3 ? new Answer.Pairs(found) : Answer.array(found);
    }

    private static StreamId seen(String id) {
        if (id.equals(">")) {
            throw new CommandError("ERR The > ID can be specified only when calling XREADGROUP using the GROUP"
                    + " <group> <consumer> option.");
        }
        return id.equals("$") ? StreamId.HIGHEST : StreamId.parse(id);
    }

    @Override
    public long timeoutMs(Words words) {
        return Asked.of(words).timeoutMs;
    }

    @Override
    public List<byte[]> keys(Words words) {
        return places(words).mapToObj(words::get).toList();
    }

    @Override
    public Words alone(Words words, int index) {
        Asked asked = Asked.of(words);
        List<byte[]> alone = new ArrayList<>(words.all().subList(0, asked.keysAt));
        Collections.addAll(alone, words.get(asked.keysAt + index), words.get(asked.idAt(index)));
        return new Words(alone, words.protocol());
    }

    /** Asks for the last entry. Every entry that is added later has a higher id. */
    @Override
    public @Nullable Words pinning(Words words, int index) {
        Asked asked = Asked.of(words);
        return words.is(asked.idAt(index), "$")
                ? with(Words.of("XREVRANGE", "", "+", "-", "COUNT", "1"), 1, words.get(asked.keysAt + index))
                : null;
    }

    @Override
    public Words pinned(Words words, int index, Answer answer) {
        Answer first = answer;
        while (first instanceof Answer.Array(List<Answer> elements) && !elements.isEmpty()) {
            first = elements.getFirst();
        }
        return with(
                words, Asked.of(words).idAt(index), first instanceof Answer.Bulk(byte[] id) ? id : Numbers.bytes(0));
    }

    private static Words with(Words words, int at, byte[] word) {
        List<byte[]> all = new ArrayList<>(words.all());
        all.set(at, word);
        return new Words(all, words.protocol());
    }
}
