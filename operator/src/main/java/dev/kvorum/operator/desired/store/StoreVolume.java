package dev.kvorum.operator.desired.store;

import dev.kvorum.crds.backup.Backup;
import dev.kvorum.crds.backup.Restore;
import dev.kvorum.crds.backup.Store;
import dev.kvorum.crds.spec.KVClusterSpec;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A claim that all nodes mount for backups. Nodes find it by a variable that is named after the claim, so a pod that
 * still mounts a former claim cannot write a part of a backup there.
 */
public record StoreVolume(String claim) {

    /** The claims that the spec names, each once, because a pod that lists a claim twice does not start. */
    public static List<String> claims(KVClusterSpec spec) {
        return stores(spec)
                .flatMap(store -> Stream.ofNullable(store.claimName()))
                .distinct()
                .sorted()
                .toList();
    }

    public static Stream<Store> stores(KVClusterSpec spec) {
        return Stream.concat(
                Optional.ofNullable(spec.backup()).map(Backup::store).stream(),
                Optional.ofNullable(spec.restore()).map(Restore::store).stream());
    }

    public EnvVar variable() {
        return new EnvVarBuilder()
                .withName("KV_NODE_STORE_" + mark().toUpperCase(Locale.ROOT))
                .withValue(path())
                .build();
    }

    public VolumeMount mount() {
        return new VolumeMountBuilder()
                .withName("store-" + mark())
                .withMountPath(path())
                .build();
    }

    public Volume volume() {
        return new VolumeBuilder()
                .withName("store-" + mark())
                .withNewPersistentVolumeClaim()
                .withClaimName(claim)
                .endPersistentVolumeClaim()
                .build();
    }

    private String path() {
        return "/var/lib/kvorum-backups/" + claim;
    }

    private String mark() {
        return UUID.nameUUIDFromBytes(claim.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 8);
    }
}
