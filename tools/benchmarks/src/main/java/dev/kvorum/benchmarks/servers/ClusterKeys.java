package dev.kvorum.benchmarks.servers;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Policy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** The keys directory that the nodes of a closed cluster share. */
record ClusterKeys(Path directory, Keys keys, Entrance entrance) {

    /** Writes keys with which peers use TLS from the start, while the doors are still open. */
    static ClusterKeys issue(Path directory, List<String> hosts) {
        Instant now = Instant.now();
        Credential ca = Issuer.ca("bench", now);
        Keys keys = new Keys(
                new Policy(List.of(1), 1, Policy.Tls.OPTIONAL, true),
                new TreeMap<>(Map.of(1, Issuer.peer(hosts))),
                Issuer.signed(ca, hosts, now, Duration.ofDays(30)),
                List.of());
        KeyFiles.write(directory, keys.files());
        return new ClusterKeys(
                directory, keys, new Entrance(ca.chainPem(), UUID.randomUUID().toString()));
    }

    void closeDoors() {
        KeyFiles.write(
                directory,
                keys.with(new Policy(List.of(1), 1, Policy.Tls.REQUIRED, false)).files());
    }
}
