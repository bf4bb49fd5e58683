package dev.kvorum.server.resp.scan;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * What one loop remembers of scans or counts, apart for principals that see different keys. Only the most recently used
 * values are kept.
 */
public final class ByVisibleKeys<T> {

    private final int most;
    private final Function<VisibleKeys, T> create;
    private final SequencedMap<VisibleKeys, T> values = new LinkedHashMap<>();

    public ByVisibleKeys(int most, Function<VisibleKeys, T> create) {
        this.most = most;
        this.create = create;
    }

    public T of(VisibleKeys visible) {
        T value = values.computeIfAbsent(visible, create);
        values.putLast(visible, value);
        if (values.size() > most) {
            values.pollFirstEntry();
        }
        return value;
    }
}
