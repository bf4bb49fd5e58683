package dev.kvorum.core.redis;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of a command.
 *
 * @param name in upper case
 * @param arity the number of words with the name; if negative, the least number
 * @param feature what all nodes must know before the command runs
 */
public record Spec(
        String name,
        int arity,
        Group group,
        Use use,
        KeyPlaces places,
        String summary,
        Body body,
        @Nullable Blocking blocking,
        Feature feature) {

    /** What a command does, given words of the right arity. */
    @FunctionalInterface
    public interface Body {
        Answer run(Keyspace keyspace, Words words);
    }

    /** The rights that a command needs on its keys. */
    public enum Use {
        READ,
        WRITE,
        /** It writes, and shows or copies what was stored. */
        BOTH
    }

    /** Redis's groups of commands. Their methods declare a command whose only key is word 1. */
    public enum Group {
        STRING,
        BITMAP,
        GENERIC,
        HASH,
        SET,
        LIST,
        SORTED_SET,
        STREAM,
        HYPERLOGLOG,
        GEO,
        SCRIPTING,
        PUBSUB,
        CONNECTION,
        SERVER;

        public Spec read(String name, int arity, String summary, Body body) {
            return new Spec(name, arity, this, Use.READ, KeyPlaces.ONE, summary, body, null, Feature.REDIS);
        }

        public Spec write(String name, int arity, String summary, Body body) {
            return new Spec(name, arity, this, Use.WRITE, KeyPlaces.ONE, summary, body, null, Feature.REDIS);
        }

        public Spec both(String name, int arity, String summary, Body body) {
            return new Spec(name, arity, this, Use.BOTH, KeyPlaces.ONE, summary, body, null, Feature.REDIS);
        }
    }

    public Spec on(KeyPlaces keys) {
        return new Spec(name, arity, group, use, keys, summary, body, blocking, feature);
    }

    public Spec waiting(Blocking how) {
        return new Spec(name, arity, group, use, places, summary, body, how, feature);
    }

    public Spec needing(Feature later) {
        return new Spec(name, arity, group, use, places, summary, body, blocking, later);
    }

    public boolean onlyReads() {
        return use == Use.READ;
    }

    public boolean accepts(Words words) {
        return arity < 0 ? words.size() >= -arity : words.size() == arity;
    }

    public List<byte[]> keys(Words words) {
        int[] at = places.in(words);
        // A stream for the one key of most commands would take 4 % of a read's time.
        return at.length == 1
                ? List.of(words.get(at[0]))
                : IntStream.of(at).mapToObj(words::get).toList();
    }
}
