package dev.kvorum.operator.observe;

import dev.kvorum.operator.desired.ClusterRef;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The operator's last request to enlarge a claim, kept in an annotation of the claim.
 *
 * @param formerBytes the size of the file system that the node reported before; 0 if it is unknown
 * @param refusal why the API server refused the request; empty if it did not
 */
public record GrowthNote(Instant at, long wantedBytes, long formerBytes, String refusal) {

    public static final String ANNOTATION = "kvorum.dev/growth";

    static Optional<GrowthNote> of(PersistentVolumeClaim claim) {
        try {
            return Optional.ofNullable(claim.getMetadata().getAnnotations())
                    .map(annotations -> annotations.get(ANNOTATION))
                    .map(text -> (text + " ").split(" ", 4))
                    .filter(words -> words.length == 4)
                    .map(words -> new GrowthNote(
                            Instant.parse(words[0]),
                            Long.parseLong(words[1]),
                            Long.parseLong(words[2]),
                            words[3].strip()));
        } catch (DateTimeException | NumberFormatException editedByHand) {
            return Optional.empty();
        }
    }

    public GrowthNote refused(String why) {
        return new GrowthNote(at, wantedBytes, formerBytes, why);
    }

    /** The merge patch that stores this note and, unless it tells of a refusal, asks for the size. */
    public PersistentVolumeClaim patch(ClusterRef cluster, ClaimSeen claim) {
        String text = at.truncatedTo(ChronoUnit.SECONDS) + " " + wantedBytes + " " + formerBytes + " " + refusal;
        var patch = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(cluster.namespace())
                .withName(claim.name())
                .withUid(claim.uid())
                .addToAnnotations(ANNOTATION, text.strip())
                .endMetadata();
        if (refusal.isEmpty()) {
            patch.withNewSpec()
                    .withNewResources()
                    .addToRequests("storage", new Quantity(ClaimSize.text(wantedBytes)))
                    .endResources()
                    .endSpec();
        }
        return patch.build();
    }
}
