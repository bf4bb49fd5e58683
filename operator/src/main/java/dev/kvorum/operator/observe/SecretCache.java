package dev.kvorum.operator.observe;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.backup.Store;
import dev.kvorum.crds.spec.Security;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.desired.store.StoreVolume;
import dev.kvorum.operator.observe.KeysSeen.Supplied;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Secrets of KVClusters by name, and keeps them for a short time. An informer would need the right to list
 * all Secrets. Safe for use by many threads.
 */
final class SecretCache {

    /** Passes are at most 30 s apart too, so a changed Secret is seen within a minute. */
    private static final Duration FRESH = Duration.ofSeconds(30);

    /** A reading of this age belongs to a KVCluster that was deleted. */
    private static final Duration ABANDONED = Duration.ofMinutes(2);

    private final Map<ClusterRef, Reading> readings = new ConcurrentHashMap<>();

    Reading of(KVCluster resource, ClusterView view, Instant now) {
        ClusterRef cluster = ClusterRef.of(resource);
        Reading reading = readings.get(cluster);
        readings.values().removeIf(old -> old.hasAge(ABANDONED, now));
        if (reading == null || reading.hasAge(FRESH, now) || !reading.serves(resource)) {
            reading = read(resource, view, now, reading);
            readings.put(cluster, reading);
        }
        return reading;
    }

    void forget(ClusterRef cluster) {
        readings.remove(cluster);
    }

    private static Reading read(KVCluster resource, ClusterView view, Instant now, @Nullable Reading former) {
        ClusterRef cluster = ClusterRef.of(resource);
        List<Secret> secrets = ClusterSecrets.names(cluster).stream()
                .flatMap(name -> get(cluster, name, view).stream())
                .toList();
        // Parsing is expensive, because it tests each private key with a signature.
        Optional<KeySet> stored = former != null && former.secrets().equals(secrets)
                ? former.keys().stored()
                : keys(cluster, secrets, cluster.caSecret()).or(() -> keys(cluster, secrets, cluster.keysSecret()));
        Security security = Security.of(resource.getSpec());
        var supplied = new TreeMap<String, Supplied>();
        Stream.concat(Stream.ofNullable(security.certificateSecret()), Stream.ofNullable(security.clientCaSecret()))
                .distinct()
                .forEach(name -> supplied.put(name, supplied(cluster, name, view)));
        StoreVolume.stores(resource.getSpec())
                .flatMap(Store::secrets)
                .forEach(name -> supplied.computeIfAbsent(name, _ -> supplied(cluster, name, view)));
        var keys = new KeysSeen(stored, supplied, annotations(resource));
        return new Reading(secrets, keys, resource.getMetadata().getGeneration(), now);
    }

    private static Optional<KeySet> keys(ClusterRef cluster, List<Secret> secrets, String name) {
        return secrets.stream()
                .filter(secret -> secret.getMetadata().getName().equals(name) && cluster.owns(secret))
                .findFirst()
                .flatMap(secret -> KeySet.read(ClusterSecrets.files(secret)));
    }

    private static Supplied supplied(ClusterRef cluster, String name, ClusterView view) {
        try {
            return get(cluster, name, view)
                    .<Supplied>map(secret -> new Supplied.Read(ClusterSecrets.files(secret)))
                    .orElseGet(() -> new Supplied.Unread("it does not exist"));
        } catch (KubernetesClientException e) {
            return new Supplied.Unread("the operator cannot get it from the API server (status " + e.getCode() + ")");
        }
    }

    private static Optional<Secret> get(ClusterRef cluster, String name, ClusterView view) {
        return view.live(ClusterSecrets.named(cluster, name)).map(Secret.class::cast);
    }

    private static Map<String, String> annotations(KVCluster resource) {
        return Objects.requireNonNullElse(resource.getMetadata().getAnnotations(), Map.of());
    }

    /** The Secrets that had the names of a KVCluster's own at one time, and the keys in them. */
    record Reading(List<Secret> secrets, KeysSeen keys, long generation, Instant at) {

        /** A name that is free or taken is looked up in each pass, because no event says when that changes. */
        private boolean serves(KVCluster resource) {
            ClusterRef cluster = ClusterRef.of(resource);
            return generation == resource.getMetadata().getGeneration()
                    && keys.annotations().equals(annotations(resource))
                    && secrets.stream().filter(cluster::owns).count()
                            == ClusterSecrets.names(cluster).size();
        }

        private boolean hasAge(Duration age, Instant now) {
            return Duration.between(at, now).abs().compareTo(age) >= 0;
        }

        @Override
        public String toString() {
            return "Secrets as of " + at;
        }
    }
}
