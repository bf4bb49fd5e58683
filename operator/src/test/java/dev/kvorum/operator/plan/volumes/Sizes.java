package dev.kvorum.operator.plan.volumes;

import dev.kvorum.operator.fake.Ground;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;

/** Reads what the tests of growth compare, each sorted by the names of the objects. */
final class Sizes {

    private Sizes() {}

    static List<String> ofClaims(Ground ground) {
        return ground.api.all(PersistentVolumeClaim.class).map(Sizes::asked).toList();
    }

    static List<String> ofTemplates(Ground ground) {
        return ground.api
                .all(StatefulSet.class)
                .map(set -> asked(set.getSpec().getVolumeClaimTemplates().getFirst()))
                .toList();
    }

    private static String asked(PersistentVolumeClaim claim) {
        return String.valueOf(claim.getSpec().getResources().getRequests().get("storage"));
    }
}
