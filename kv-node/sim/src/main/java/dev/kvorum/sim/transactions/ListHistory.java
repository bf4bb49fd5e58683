package dev.kvorum.sim.transactions;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.linear.StrictSerializability;
import dev.kvorum.sim.load.LeaderRequests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Some lists, and all requests on them (X1). New keys replace old ones, so that lists stay short and requests often
 * meet absent keys. Nothing is promised across an accepted loss, so that ends the history.
 */
final class ListHistory {
    final long begunUs;

    /** The keys in use. */
    final List<String> current = new ArrayList<>();

    final Map<String, Key> keys = new LinkedHashMap<>();
    private final LeaderRequests requests;
    private final List<String> tags;
    private final List<ListRequest> asked = new ArrayList<>();

    /** @param tags the hash tag of each key in use */
    ListHistory(LeaderRequests requests, List<String> tags, long nowUs) {
        this.requests = requests;
        this.tags = tags;
        this.begunUs = nowUs;
        tags.forEach(tag -> current.add(fresh(tag)));
    }

    private String fresh(String tag) {
        String name = tag + begunUs / 1_000 + "-" + keys.size();
        keys.put(name, requests.key(name));
        return name;
    }

    void replaceKey(int place) {
        current.set(place, fresh(tags.get(place)));
    }

    ListRequest add(long nowUs) {
        asked.add(new ListRequest(asked.size(), nowUs));
        return asked.getLast();
    }

    /** Requests that are still open have an unknown outcome. */
    void check() {
        StrictSerializability.violation(asked.stream()
                        .map(one -> one.asTransaction(keys.keySet()))
                        .toList())
                .ifPresent(violation -> {
                    throw new Violation("X1: " + violation);
                });
    }

    void requireWhole(String what, long beganUs, Map<Key, KvObject> backup) {
        Map<Integer, Set<String>> holders = new HashMap<>();
        keys.forEach((name, key) -> ListRequest.list(backup.getOrDefault(key, KvObject.ABSENT))
                .forEach(number ->
                        holders.computeIfAbsent(number, _ -> new TreeSet<>()).add(name)));
        for (ListRequest one : asked) {
            Set<String> found = holders.getOrDefault(one.number, Collections.emptySet());
            boolean isOwed = !found.isEmpty() || (one.hasCommitted() && one.endedUs < beganUs);
            Violation.unless(!isOwed || found.containsAll(one.appends), "%s has %s only in %s", what, one, found);
        }
    }

    void requireReads(Map<Key, KvObject> point) {
        Map<String, List<Integer>> lists = new HashMap<>();
        Set<Integer> present = new HashSet<>();
        keys.forEach((name, key) -> lists.put(name, ListRequest.list(point.getOrDefault(key, KvObject.ABSENT))));
        lists.values().forEach(present::addAll);
        for (ListRequest one : asked) {
            if (one.hasCommitted() && present.contains(one.number)) {
                one.reads.forEach((name, read) -> Violation.unless(
                        lists.getOrDefault(name, List.of()).containsAll(read),
                        "R3: a point has %s, but not the %s that it has read in %s",
                        one,
                        read,
                        name));
            }
        }
    }
}
