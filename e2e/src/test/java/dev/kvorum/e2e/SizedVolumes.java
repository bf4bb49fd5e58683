package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Hosts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Volumes that enforce their sizes, for the first node of each zone. They lie in memory, which counts towards the limit
 * of the pod that writes. Closing the {@link Hosts} unmounts them.
 */
final class SizedVolumes implements AutoCloseable {

    private final Ground ground;
    private final Hosts hosts;
    private final Map<String, String> hostByClaim = new TreeMap<>();
    private final Map<String, String> sizeByClaim = new TreeMap<>();

    SizedVolumes(Ground ground, Hosts hosts) {
        this.ground = ground;
        this.hosts = hosts;
    }

    void provide(String cluster, String size) {
        for (String zone : List.of("zone-a", "zone-b", "zone-c")) {
            String claim = "data-" + cluster + "-" + zone + "-0";
            String host = hosts.inZone(zone).getFirst();
            // For another host, the scheduler would have a new volume made if the claim is not bound yet.
            hosts.inZone(zone).stream().skip(1).forEach(hosts::cordon);
            hosts.mount(host, path(claim), bytes(size));
            ground.apply("""
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %1$s}
            spec:
              capacity: {storage: %2$s}
              accessModes: [ReadWriteOnce]
              storageClassName: local
              claimRef: {namespace: default, name: %1$s}
              local: {path: %3$s}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%4$s]}]
            """.formatted(claim, size, path(claim), host));
            hostByClaim.put(claim, host);
            sizeByClaim.put(claim, size);
        }
    }

    /** Gives each file system the size of its claim, as a storage driver does. */
    void follow(ClusterObjects cluster) {
        cluster.claims("/status/capacity/storage").forEach((claim, size) -> {
            if (!size.equals(sizeByClaim.put(claim, size))) {
                hosts.resize(Objects.requireNonNull(hostByClaim.get(claim)), path(claim), bytes(size));
            }
        });
    }

    void leaveFree(String size) {
        hostByClaim.forEach((claim, host) -> hosts.occupy(host, path(claim), bytes(size)));
    }

    static long bytes(String size) {
        int power = List.of("", "Ki", "Mi", "Gi").indexOf(size.replaceAll("[0-9]", ""));
        assertThat(power).as("the unit of %s", size).isNotNegative();
        return Long.parseLong(size.replaceAll("[^0-9]", "")) << (10 * power);
    }

    private static String path(String claim) {
        return "/run/kvorum-e2e-" + claim;
    }

    @Override
    public void close() {
        hostByClaim.keySet().forEach(volume -> ground.run("delete", "pv", volume, "--wait=false"));
    }
}
