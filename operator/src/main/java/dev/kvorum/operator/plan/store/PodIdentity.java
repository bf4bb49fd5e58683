package dev.kvorum.operator.plan.store;

import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.desired.store.StoreVolume;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.spec.FollowedSpec;
import java.util.stream.Stream;

/**
 * Restarts the nodes when a store begins to use {@code workloadIdentity}, because EKS gives an identity only to new
 * pods. A cluster that used it under an older operator gets no annotation, so that an upgrade restarts no node.
 */
public final class PodIdentity {

    private static final String ANNOTATION = "kvorum.dev/workload-identity";

    private PodIdentity() {}

    public static ZoneSettings added(Observed seen, ZoneSettings wanted) {
        return isUsed(seen.spec()) && (hasAnnotation(seen) || !wasUsed(seen))
                ? wanted.withPodAnnotation(ANNOTATION, "true")
                : wanted;
    }

    private static boolean isUsed(KVClusterSpec spec) {
        return StoreVolume.stores(spec)
                .anyMatch(store -> store.s3() != null && store.s3().workloadIdentity());
    }

    private static boolean hasAnnotation(Observed seen) {
        return seen.spec().zones().stream()
                .flatMap(zone -> seen.zoneSettings(zone.name()).stream())
                .anyMatch(stored -> stored.pod().annotations().containsKey(ANNOTATION));
    }

    private static boolean wasUsed(Observed seen) {
        return seen.acceptedSpec()
                .flatMap(FollowedSpec::read)
                .filter(former -> Stream.of("backup", "restore")
                        .anyMatch(use -> former.at("/" + use + "/store/s3/workloadIdentity")
                                .asBoolean()))
                .isPresent();
    }
}
