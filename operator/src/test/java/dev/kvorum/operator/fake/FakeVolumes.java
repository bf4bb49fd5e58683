package dev.kvorum.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.observe.ClaimSize;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import java.util.Map;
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

    FakeVolumes(FakeCluster api) {
        this.api = api;
    }

    public void drive(String pod, Driver driver) {
        drivers.put("data-" + pod, driver);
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
    }

    void step() {
        api.shared(PersistentVolumeClaim.class)
                .filter(this::isDue)
                .forEach(claim -> api.edit(
                        PersistentVolumeClaim.class,
                        claim.getMetadata().getName(),
                        live -> live.setStatus(new PersistentVolumeClaimStatusBuilder()
                                .withCapacity(claim.getSpec().getResources().getRequests())
                                .build())));
    }

    private boolean isDue(PersistentVolumeClaim claim) {
        Driver driver = driver(claim.getMetadata().getName());
        ClaimSize size = ClaimSize.of(claim);
        return size.isGrowing() && (size.gotBytes() == 0 ? driver != Driver.UNBOUND : driver == Driver.GROWS);
    }
}
