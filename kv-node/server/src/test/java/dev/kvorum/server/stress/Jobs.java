package dev.kvorum.server.stress;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A collection that only pops change. Each of its elements must reach exactly one client, or still be stored.
 *
 * @param group {@code list}, {@code set} or {@code sorted_set}
 * @param small the number of small elements, which the {@code large} ones follow
 */
record Jobs(Bucket bucket, String group, String key, int small, int large) {

    /** An element begins with its id, which begins with this and ends before a blank. */
    static final String MARK = "job/";

    static final int SMALL_BYTES = 100;
    private static final int LARGE_BYTES = 1_000_000;

    /** What the pops of this group of commands take from in a wave. */
    static Jobs of(Bucket bucket, String group) {
        return new Jobs(bucket, group, "jobs:" + group, Math.min(bucket.elements / 2, 10_000), 0);
    }

    /** Adds the elements that are missing. */
    void fill(String host) throws IOException {
        Set<String> stored = new HashSet<>(stored(host));
        List<String> missing = ids(0, small).filter(id -> !stored.contains(id)).toList();
        try (Client client = Client.of(host, bucket)) {
            for (List<String> portion :
                    missing.stream().gather(Gatherers.windowFixed(2_000)).toList()) {
                client.require(adding(portion, SMALL_BYTES));
            }
            for (String id : ids(small, small + large)
                    .filter(each -> !stored.contains(each))
                    .toList()) {
                client.require(adding(List.of(id), LARGE_BYTES));
            }
        }
    }

    /** Returns what is wrong, given the ids that all clients have received since the collection was filled. */
    Optional<String> audit(String host, List<String> received) throws IOException {
        List<String> found = new ArrayList<>(stored(host));
        received.stream().filter(id -> id.startsWith(prefix())).forEach(found::add);
        Set<String> distinct = new HashSet<>(found);
        long lost = ids(0, small + large).filter(id -> !distinct.contains(id)).count();
        int doubled = found.size() - distinct.size();
        return Optional.of("%s in %s: %d elements are lost, and %d are doubled".formatted(key, bucket, lost, doubled))
                .filter(_ -> lost + doubled > 0);
    }

    private List<String> adding(List<String> ids, int sizeBytes) {
        Bucket.Filling kind = Bucket.COLLECTIONS.stream()
                .filter(each -> each.key().equals(group))
                .findAny()
                .orElseThrow();
        List<String> words = new ArrayList<>(List.of(kind.add(), key));
        for (String id : ids) {
            kind.each().forEach(word -> words.add(word.equals("m") ? id + " ".repeat(sizeBytes - id.length()) : "0"));
        }
        return words;
    }

    private List<String> stored(String host) throws IOException {
        try (Client client = Client.of(host, bucket)) {
            client.require(
                    switch (group) {
                        case "list" -> List.of("LRANGE", key, "0", "-1");
                        case "set" -> List.of("SMEMBERS", key);
                        default -> List.of("ZRANGE", key, "0", "-1");
                    });
            return client.jobs;
        }
    }

    private Stream<String> ids(int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> prefix() + number);
    }

    private String prefix() {
        return MARK + bucket + "/" + key + "/";
    }
}
