package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.Blocking;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.ordered.End;
import dev.kvorum.core.redis.ordered.Ranks;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** {@code XREAD}, and how the door waits for it and for {@code XREADGROUP}. */
final class StreamRead implements Blocking {

    private StreamRead() {}

    /** Adds the keys and the waiting to a command that takes {@link ReadOptions}. */
    static Spec reading(Spec spec) {
        return spec.on(KeyPlaces.NONE.and(words -> ReadOptions.of(words).keyPlaces()))
                .waiting(new StreamRead());
    }

    static Answer xread(Keyspace keyspace, Words words) {
        ReadOptions options = ReadOptions.of(words);
        List<Answer> found = new ArrayList<>();
        for (int i = 0; i < options.streams(); i++) {
            byte[] key = words.get(options.keysAt() + i);
            StreamLog log = StreamLog.of(keyspace, key);
            Ranks wanted = wanted(keyspace, log, words.text(options.idAt(i))).take(End.FIRST, options.count());
            if (wanted.size() > 0) {
                Collections.addAll(found, Answer.bulk(key), log.shown(keyspace, wanted, End.FIRST));
            }
        }
        return answer(words, found);
    }

    private static Ranks wanted(Keyspace keyspace, StreamLog log, String id) {
        return switch (id) {
            case ">" ->
                throw new CommandError("ERR The > ID can be specified only when calling XREADGROUP using the GROUP"
                        + " <group> <consumer> option.");
            case "+" -> {
                keyspace.require(Feature.EXTENDED_COMMANDS, "XREAD with +");
                yield log.ranks().take(End.LAST, 1);
            }
            case "$" -> log.after(StreamId.HIGHEST);
            default -> log.after(StreamId.parse(id));
        };
    }

    /** The answer of a read, given each key followed by its entries. */
    static Answer answer(Words words, List<Answer> found) {
        if (found.isEmpty()) {
            return Answer.NIL_ARRAY;
        } else if (words.protocol() == 3) {
            return new Answer.Pairs(found);
        }
        return Answer.array(IntStream.range(0, found.size() / 2)
                .mapToObj(i -> Answer.array(found.get(2 * i), found.get(2 * i + 1)))
                .toList());
    }

    /** The door reads a group's streams one by one, so a wrong id must be refused before the first has delivered. */
    @Override
    public long timeoutMs(Words words) {
        ReadOptions options = ReadOptions.of(words);
        if (options.groupAt() > 0 && options.timeoutMs() != NO_WAIT) {
            IntStream.range(options.idAt(0), words.size()).forEach(at -> GroupRead.after(words.text(at)));
        }
        return options.timeoutMs();
    }

    @Override
    public List<byte[]> keys(Words words) {
        return ReadOptions.of(words).keyPlaces().mapToObj(words::get).toList();
    }

    @Override
    public byte @Nullable [] group(Words words) {
        int at = ReadOptions.of(words).groupAt();
        return at == 0 ? null : ConsumerGroup.checkedName(words.get(at));
    }

    @Override
    public Words alone(Words words, int index) {
        ReadOptions options = ReadOptions.of(words);
        List<byte[]> alone = new ArrayList<>(words.all().subList(0, options.keysAt()));
        Collections.addAll(alone, words.get(options.keysAt() + index), words.get(options.idAt(index)));
        return new Words(alone, words.protocol());
    }

    @Override
    public Words retried(Words words) {
        ReadOptions options = ReadOptions.of(words);
        if (options.groupAt() == 0 || options.isRetry()) {
            return words;
        }
        List<byte[]> all = new ArrayList<>(words.all());
        all.addAll(1, Words.of(ReadOptions.RETRY).all());
        return new Words(all, words.protocol());
    }

    /** Asks for the last entry. Every entry that is added later has a higher id. */
    @Override
    public @Nullable Words pinning(Words words, int index) {
        ReadOptions options = ReadOptions.of(words);
        return words.is(options.idAt(index), "$")
                ? with(Words.of("XREVRANGE", "", "+", "-", "COUNT", "1"), 1, words.get(options.keysAt() + index))
                : null;
    }

    @Override
    public Words pinned(Words words, int index, Answer answer) {
        Answer first = answer;
        while (first instanceof Answer.Array(List<Answer> elements) && !elements.isEmpty()) {
            first = elements.getFirst();
        }
        byte[] last = first instanceof Answer.Bulk(byte[] id) ? id : Numbers.bytes(0);
        return with(words, ReadOptions.of(words).idAt(index), last);
    }

    private static Words with(Words words, int at, byte[] word) {
        List<byte[]> all = new ArrayList<>(words.all());
        all.set(at, word);
        return new Words(all, words.protocol());
    }
}
