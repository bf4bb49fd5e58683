package dev.kvorum.benchmarks.busy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts requests that failed, by kind. A closed connection is counted apart, since libraries survive it. */
final class Failures {

    private final Map<String, Long> errors = new TreeMap<>();
    private long closed;

    /** The first two words of an error reply. The rest names keys, shards and nodes. */
    static String kindOf(String reply) {
        return Stream.of(reply.split("[ :]+", -1)).limit(2).collect(Collectors.joining(" "));
    }

    synchronized void addError(String kind) {
        errors.merge(kind, 1L, Long::sum);
    }

    synchronized void addClosed() {
        closed++;
    }

    synchronized long errors() {
        return errors.values().stream().mapToLong(count -> count).sum();
    }

    synchronized long closed() {
        return closed;
    }

    /** A line for each kind of error. */
    synchronized List<String> lines() {
        return errors.entrySet().stream()
                .map(kind -> "  " + kind.getValue() + " x " + kind.getKey())
                .toList();
    }
}
