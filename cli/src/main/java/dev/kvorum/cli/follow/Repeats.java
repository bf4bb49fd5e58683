package dev.kvorum.cli.follow;

import dev.kvorum.cli.value.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/** How often a feed has announced each of its latest keys since the cut-over began. Any thread may call. */
final class Repeats {

    /** Redis compares each key to be watched with all that the connection watches already. */
    private static final int MAX_KEYS = 1_000;

    private final SequencedMap<Bytes, Integer> counts = new LinkedHashMap<>();
    private boolean hasBegun;

    synchronized void begin() {
        hasBegun = true;
        counts.clear();
    }

    synchronized void add(byte[] key) {
        if (hasBegun) {
            Bytes name = new Bytes(key);
            counts.put(name, Objects.requireNonNullElse(counts.remove(name), 0) + 1);
            if (counts.size() > MAX_KEYS) {
                counts.pollFirstEntry();
            }
        }
    }

    synchronized List<byte[]> moreOftenThan(int times) {
        return counts.entrySet().stream()
                .filter(count -> count.getValue() > times)
                .map(count -> count.getKey().array())
                .toList();
    }
}
