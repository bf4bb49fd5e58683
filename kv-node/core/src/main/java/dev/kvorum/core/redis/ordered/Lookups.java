package dev.kvorum.core.redis.ordered;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Sizes;
import dev.kvorum.core.version.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds what the patterns of {@code SORT} name for its elements. It collects their keys, and loads them in batches. */
final class Lookups {

    private static final int MAX_BATCH = 4_096;
    private static final int MAX_BATCH_BYTES = 256 << 10;
    private static final int STEPS_OF_LOOKUP = 128;

    /** Gets the values in the order of the lookups. A value is null if it is absent or of another type. */
    @FunctionalInterface
    interface Sink {
        void accept(byte[] element, byte @Nullable [] value);
    }

    /**
     * A key whose first star stands for the element, and optionally {@code ->} and a field of its hash.
     *
     * @param star -1 if there is none. Then {@code #} is the element itself, and any other pattern is nothing
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Pattern(byte[] word, int star, int keyEnd) {

        static final Pattern ELEMENT = of(new byte[] {'#'});

        static Pattern of(byte[] word) {
            String text = new String(word, ISO_8859_1);
            int star = text.indexOf('*');
            int arrow = text.indexOf("->", star + 1);
            return new Pattern(word, star, arrow < 0 || arrow + 2 == word.length ? word.length : arrow);
        }

        boolean namesKeys() {
            return star >= 0;
        }

        /** Null if there can be no such key. */
        private byte @Nullable [] key(byte[] element) {
            int length = keyEnd - 1 + element.length;
            return !namesKeys() || Sizes.keyError(length) != null
                    ? null
                    : ByteBuffer.allocate(length)
                            .put(word, 0, star)
                            .put(element)
                            .put(word, star + 1, keyEnd - star - 1)
                            .array();
        }

        private byte @Nullable [] value(Keyspace keyspace, byte[] element, byte @Nullable [] key) {
            if (key == null) {
                return word.length == 1 && word[0] == '#' ? element : null;
            }
            Kind kind = keyspace.kind(key);
            if (keyEnd == word.length) {
                return kind.isAnyString() ? keyspace.get(key) : null;
            }
            byte[] field = Arrays.copyOfRange(word, keyEnd + 2, word.length);
            return kind == Kind.MAP ? keyspace.hash(key).get(field) : null;
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Lookup(Pattern pattern, byte[] element, byte @Nullable [] key) {}

    private final Keyspace keyspace;
    private final Sink sink;
    private final List<Lookup> batch = new ArrayList<>();
    private long batchBytes;

    Lookups(Keyspace keyspace, Sink sink) {
        this.keyspace = keyspace;
        this.sink = sink;
    }

    void add(Pattern pattern, byte[] element) {
        int bytes = pattern.word.length + element.length;
        keyspace.spendInPassing(STEPS_OF_LOOKUP + bytes / 8L);
        Lookup lookup = new Lookup(pattern, element, pattern.key(element));
        if (lookup.key == null && batch.isEmpty()) {
            answer(lookup);
            return;
        }
        batch.add(lookup);
        batchBytes += bytes;
        if (batch.size() == MAX_BATCH || batchBytes > MAX_BATCH_BYTES) {
            flush();
        }
    }

    /** Answers the lookups that still wait. */
    void flush() {
        keyspace.visit(batch, Lookup::key, this::answer);
        batch.clear();
        batchBytes = 0;
    }

    private void answer(Lookup lookup) {
        sink.accept(lookup.element, lookup.pattern.value(keyspace, lookup.element, lookup.key));
    }
}
