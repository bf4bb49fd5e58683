package dev.kvorum.operator.desired;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Remembers the results of a pure function, because nearly every reconcile has the inputs of the one before. Nobody
 * may change an argument or a result afterwards. Safe for use by many threads.
 */
public final class Memo<K, V> {

    private static final int MAX_RESULTS = 64;

    private final Map<K, V> results = new ConcurrentHashMap<>();
    private final Function<K, V> function;

    public Memo(Function<K, V> function) {
        this.function = function;
    }

    public V get(K argument) {
        if (results.size() > MAX_RESULTS) {
            results.clear();
        }
        return results.computeIfAbsent(argument, function);
    }
}
