package dev.kvorum.operator.observe;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeResourceRequirements;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The size of a volume claim, and how far Kubernetes is with a change of it.
 *
 * @param gotBytes 0 until the claim is bound
 * @param pendingSince since when the volume is larger, but its file system is not
 * @param error why the driver fails to enlarge the volume
 */
public record ClaimSize(
        long askedBytes,
        long gotBytes,
        Optional<Instant> pendingSince,
        Optional<String> error,
        Optional<GrowthNote> note) {

    private static final BigDecimal MAX_BYTES = BigDecimal.valueOf(1L << 60);

    public static ClaimSize of(PersistentVolumeClaim claim) {
        var status = Objects.requireNonNullElseGet(claim.getStatus(), PersistentVolumeClaimStatus::new);
        return new ClaimSize(
                storageBytes(Optional.ofNullable(claim.getSpec())
                        .map(PersistentVolumeClaimSpec::getResources)
                        .map(VolumeResourceRequirements::getRequests)),
                storageBytes(Optional.ofNullable(status.getCapacity())),
                condition(status, "FileSystemResizePending")
                        .map(PersistentVolumeClaimCondition::getLastTransitionTime)
                        .map(Instant::parse),
                condition(status, "ControllerResizeError")
                        .or(() -> condition(status, "NodeResizeError"))
                        .map(error -> Objects.requireNonNullElse(error.getMessage(), error.getType())),
                GrowthNote.of(claim));
    }

    /** What the claim asks for or has got, whichever is more. */
    public long bytes() {
        return Math.max(askedBytes, gotBytes);
    }

    public boolean isGrowing() {
        return gotBytes < askedBytes;
    }

    /** The bytes of a quantity such as {@code 10Gi}. */
    public static long parse(String size) {
        return new Quantity(size).getNumericalAmount().min(MAX_BYTES).longValue();
    }

    /** The bytes as a quantity with the largest unit that divides them. */
    public static String text(long bytes) {
        return Stream.of("Ti", "T", "Gi", "G", "Mi", "M")
                .filter(unit -> bytes % parse("1" + unit) == 0)
                .map(unit -> (bytes / parse("1" + unit)) + unit)
                .findFirst()
                .orElse(Long.toString(bytes));
    }

    private static Optional<PersistentVolumeClaimCondition> condition(PersistentVolumeClaimStatus status, String type) {
        return status.getConditions().stream()
                .filter(condition -> type.equals(condition.getType()) && "True".equals(condition.getStatus()))
                .findFirst();
    }

    private static long storageBytes(Optional<Map<String, Quantity>> amounts) {
        return amounts.map(each -> each.get("storage"))
                .map(size -> parse(size.toString()))
                .orElse(0L);
    }
}
