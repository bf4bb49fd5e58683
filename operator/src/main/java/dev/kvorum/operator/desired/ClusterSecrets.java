package dev.kvorum.operator.desired;

import dev.kvorum.crds.spec.Storage;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The Secrets of a KVCluster. Their content is random, so the desired objects have none: it is added when a Secret is
 * created, and changed by patches of its own.
 */
public final class ClusterSecrets {

    /** Key of the certificates by which a client verifies a door. */
    public static final String CA_BUNDLE = "ca.crt";

    private ClusterSecrets() {}

    public static List<String> names(ClusterRef cluster) {
        return List.of(cluster.caSecret(), cluster.keysSecret(), cluster.adminSecret());
    }

    /** The Secret of this name, without content. */
    public static Secret named(ClusterRef cluster, String name) {
        return Stamp.on(new SecretBuilder()
                .withMetadata(cluster.metadata(name).build())
                .withType("Opaque")
                .build());
    }

    /** The same, but the CA outlives the KVCluster if the volumes do: the applications of their data trust it. */
    public static Secret desired(ClusterRef cluster, String name, Storage.Policy whenDeleted) {
        if (!name.equals(cluster.caSecret()) || whenDeleted == Storage.Policy.DELETE) {
            return named(cluster, name);
        }
        return Stamp.on(new SecretBuilder()
                .withMetadata(cluster.metadata(name)
                        .withLabels(cluster.labelsOfClaims())
                        .withOwnerReferences(List.of())
                        .build())
                .withType("Opaque")
                .build());
    }

    /** Lets the patch also free its Secret from the KVCluster. An apply would not remove what a create has set. */
    public static Secret releasing(Secret patch) {
        var labels = new TreeMap<String, @Nullable String>();
        labels.put(ClusterRef.INSTANCE, null);
        patch.getMetadata().setLabels(labels);
        return withoutOwner(patch);
    }

    /** Lets the patch also remove the owners of its Secret. */
    public static Secret withoutOwner(Secret patch) {
        // Fabric8 leaves the field itself out when it is empty.
        patch.getMetadata().setAdditionalProperty("ownerReferences", List.of());
        return patch;
    }

    public static SortedMap<String, byte[]> files(Secret secret) {
        var files = new TreeMap<String, byte[]>();
        secret.getData()
                .forEach((name, text) ->
                        files.put(name, Base64.getDecoder().decode(Objects.requireNonNullElse(text, ""))));
        return files;
    }

    public static Map<String, String> encoded(Map<String, byte[]> files) {
        var texts = new TreeMap<String, String>();
        files.forEach((name, bytes) -> texts.put(name, Base64.getEncoder().encodeToString(bytes)));
        return texts;
    }

    /**
     * The merge patch after which the Secret holds exactly this content. The server refuses it if the Secret has
     * changed since it was read, so that an outdated copy never brings back former keys.
     */
    public static Secret patch(Secret live, Map<String, String> content) {
        var changes = new TreeMap<String, @Nullable String>();
        live.getData().keySet().forEach(name -> changes.put(name, null));
        content.forEach(changes::put);
        Secret patch = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(live.getMetadata().getNamespace())
                .withName(live.getMetadata().getName())
                .withUid(live.getMetadata().getUid())
                .withResourceVersion(live.getMetadata().getResourceVersion())
                .endMetadata()
                .build();
        patch.setData(changes);
        return patch;
    }
}
