package dev.kvorum.local.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Keeps the latest changes of Kubernetes objects, so that a watch can resume from an earlier revision. Both their
 * number and their total size are limited. A limit on the number alone would let the heap fill up: each JSON value
 * takes some 180 bytes, and a pod has hundreds.
 */
final class History {

    static final int MAX_CHANGES = 5_000;
    static final int MAX_VALUES = 150_000;

    private record Remembered(Change change, int values) {}

    private final Deque<Remembered> latest = new ArrayDeque<>();
    private int values;
    private long forgotten;

    /**
     * Creates an empty history.
     *
     * @param forgotten the store's revision at startup; changes up to it are not available to watches
     */
    History(long forgotten) {
        this.forgotten = forgotten;
    }

    void add(Change change) {
        Remembered added = new Remembered(change, valuesOf(change.object()));
        latest.addLast(added);
        values += added.values;
        while (latest.size() > 1 && (latest.size() > MAX_CHANGES || values > MAX_VALUES)) {
            Remembered first = latest.removeFirst();
            values -= first.values;
            forgotten = first.change.revision();
        }
    }

    /**
     * All changes with a higher revision than this one, in order.
     *
     * @throws ExpiredException if some of these changes are no longer kept
     */
    List<Change> after(long revision) throws ExpiredException {
        if (revision < forgotten) {
            throw new ExpiredException(revision, forgotten);
        }
        return latest.reversed().stream()
                .map(Remembered::change)
                .takeWhile(change -> change.revision() > revision)
                .toList()
                .reversed();
    }

    private static int valuesOf(JsonNode tree) {
        int values = 1;
        for (JsonNode child : tree) {
            values += valuesOf(child);
        }
        return values;
    }
}
