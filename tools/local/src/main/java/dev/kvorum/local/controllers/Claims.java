package dev.kvorum.local.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.Agent;
import dev.kvorum.local.objects.DeleteOptions;
import dev.kvorum.local.objects.Meta;
import dev.kvorum.local.objects.Objects;
import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Binds each PersistentVolumeClaim at once to a new PersistentVolume, which is a directory on this computer. A deleted
 * claim stays until no pod uses it; then its volume and the directory are deleted too.
 */
final class Claims implements Controller {

    private static final String CLAIMS = "persistentvolumeclaims";
    private static final String VOLUMES = "persistentvolumes";
    private static final String IN_USE = "kubernetes.io/pvc-protection";

    private final Agent agent;
    private final Path directory;

    Claims(Objects objects, Path directory) {
        this.agent = new Agent(objects, "persistentvolume-controller");
        this.directory = directory;
    }

    @Override
    public void reconcile() {
        for (ObjectNode claim : agent.list(CLAIMS)) {
            if (Meta.isDeleting(claim)) {
                release(claim);
            } else if (!Json.text(claim, "status", "phase").equals("Bound")) {
                bind(claim);
            } else {
                grow(claim);
            }
        }
        agent.list(VOLUMES).forEach(this::reclaim);
    }

    private void bind(ObjectNode claim) {
        String name = "pvc-" + Meta.uid(claim);
        if (agent.find(VOLUMES, "", name).isEmpty()) {
            createDirectory(directory.resolve(name));
            agent.create(VOLUMES, volume(claim, name));
        }
        agent.edit(CLAIMS, claim, now -> {
            Json.child(now, "spec").put("volumeName", name);
            if (!Meta.finalizers(now).contains(IN_USE)) {
                Meta.metadata(now).withArray("finalizers").add(IN_USE);
            }
        });
        agent.editStatus(CLAIMS, claim, now -> {
            ObjectNode status = Json.child(now, "status").put("phase", "Bound");
            status.set("accessModes", claim.at("/spec/accessModes"));
            Json.child(status, "capacity").set("storage", requested(claim));
        });
        agent.reportNormal(claim, "ProvisioningSucceeded", "Successfully provisioned volume " + name);
    }

    private ObjectNode volume(ObjectNode claim, String name) {
        ObjectNode volume = Json.object();
        volume.putObject("metadata").put("name", name);
        ObjectNode spec = volume.putObject("spec");
        spec.putObject("capacity").set("storage", requested(claim));
        spec.set("accessModes", claim.at("/spec/accessModes"));
        spec.put("persistentVolumeReclaimPolicy", "Delete");
        spec.put("storageClassName", Json.text(claim, "spec", "storageClassName"));
        spec.putObject("hostPath").put("path", directory.resolve(name).toString());
        spec.putObject("claimRef")
                .put("apiVersion", "v1")
                .put("kind", "PersistentVolumeClaim")
                .put("namespace", Meta.namespace(claim))
                .put("name", Meta.name(claim))
                .put("uid", Meta.uid(claim));
        return volume;
    }

    private void grow(ObjectNode claim) {
        if (!claim.at("/status/capacity/storage").equals(requested(claim))) {
            agent.editStatus(
                    CLAIMS, claim, now -> Json.child(now, "status", "capacity").set("storage", requested(claim)));
        }
    }

    private void release(ObjectNode claim) {
        boolean used = agent.list("pods", Meta.namespace(claim)).stream()
                .flatMap(pod -> Json.items(pod, "spec", "volumes").stream())
                .anyMatch(volume ->
                        Json.text(volume, "persistentVolumeClaim", "claimName").equals(Meta.name(claim)));
        if (!used) {
            agent.removeFinalizer(CLAIMS, claim, IN_USE);
        }
    }

    private void reclaim(ObjectNode volume) {
        JsonNode reference = volume.at("/spec/claimRef");
        Optional<ObjectNode> claim =
                agent.find(CLAIMS, Json.text(reference, "namespace"), Json.text(reference, "name"));
        boolean isClaimed = claim.filter(found -> Meta.uid(found).equals(Json.text(reference, "uid")))
                .isPresent();
        if (isClaimed && !Json.text(volume, "status", "phase").equals("Bound")) {
            agent.editStatus(VOLUMES, volume, now -> Json.child(now, "status").put("phase", "Bound"));
        } else if (!isClaimed) {
            Directories.delete(directory.resolve(Meta.name(volume)));
            agent.delete(VOLUMES, volume, DeleteOptions.plain());
        }
    }

    private static JsonNode requested(JsonNode claim) {
        return claim.at("/spec/resources/requests/storage");
    }

    private static void createDirectory(Path path) {
        try {
            Files.createDirectories(path);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make the volume " + path, e);
        }
    }
}
