package dev.kvorum.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.observe.ClaimSize;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Fakes a storage driver, and the API server's rules for the sizes of claims. */
public final class FakeVolumes {

    /** What becomes of a request for a larger volume. */
    public enum Driver {
        GROWS,
        SILENT,
        /** The storage class lacks {@code allowVolumeExpansion}. */
        FIXED,
        /** The claim is not even bound. */
        UNBOUND
    }

    private final FakeCluster api;
    private final Map<String, Driver> drivers = new TreeMap<>();
    private final Set<String> unprovisioned = new HashSet<>();
    private long maxBytes = Long.MAX_VALUE;

    FakeVolumes(FakeCluster api) {
        this.api = api;
    }

    public void drive(String pod, Driver driver) {
        drivers.put("data-" + pod, driver);
    }

    /** The driver refuses larger volumes, new ones as well as enlarged ones. */
    public void limitTo(String size) {
        maxBytes = ClaimSize.parse(size);
    }

    boolean cannotProvision(String claim) {
        return unprovisioned.contains(claim);
    }

    private Driver driver(String claim) {
        return drivers.getOrDefault(claim, Driver.GROWS);
    }

    void admit(JsonNode live, JsonNode next) {
        String template = "/spec/volumeClaimTemplates/0/spec";
        if (!live.at(template).equals(next.at(template))) {
            throw FakeCluster.refused(422, "updates to statefulset spec for other fields are forbidden");
        }
        Driver driver = driver(live.at("/metadata/name").asText());
        if (!live.path("spec").equals(next.path("spec")) && (driver == Driver.FIXED || driver == Driver.UNBOUND)) {
            throw FakeCluster.refused(403, "the storageclass that provisions the pvc must support resize");
        }
        String request = "/spec/resources/requests/storage";
        if (bytes(next, request) < bytes(live, request)
                && bytes(next, request) <= bytes(live, "/status/capacity/storage")) {
            throw FakeCluster.refused(422, "field can not be less than status.capacity");
        }
    }

    private static long bytes(JsonNode claim, String pointer) {
        return ClaimSize.parse(claim.at(pointer).asText("0"));
    }

    void step() {
        unprovisioned.clear();
        api.shared(PersistentVolumeClaim.class)
                .filter(this::isDue)
                .forEach(claim -> api.edit(
                        PersistentVolumeClaim.class, claim.getMetadata().getName(), this::resize));
    }

    private void resize(PersistentVolumeClaim claim) {
        ClaimSize size = ClaimSize.of(claim);
        var status = new PersistentVolumeClaimStatusBuilder();
        if (size.askedBytes() <= maxBytes) {
            status.withCapacity(claim.getSpec().getResources().getRequests());
        } else if (size.gotBytes() == 0) {
            unprovisioned.add(claim.getMetadata().getName());
        } else {
            status.withCapacity(claim.getStatus().getCapacity())
                    .addNewCondition()
                    .withType("ControllerResizeError")
                    .withStatus("True")
                    .withMessage("the size is out of range")
                    .endCondition();
        }
        claim.setStatus(status.build());
    }

    private boolean isDue(PersistentVolumeClaim claim) {
        Driver driver = driver(claim.getMetadata().getName());
        ClaimSize size = ClaimSize.of(claim);
        return size.isGrowing() && (size.gotBytes() == 0 ? driver != Driver.UNBOUND : driver == Driver.GROWS);
    }
}
