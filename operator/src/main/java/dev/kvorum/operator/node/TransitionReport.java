package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes are to hold the shards, and how far the moves have come ({@code GET /admin/v1/transitions}).
 *
 * @param owners the nodes among which the shards are divided, or are being divided by the running change
 * @param change null while no ring change runs
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record TransitionReport(
        long epoch,
        List<Owner> owners,
        RingOrder.Throttle settings,
        @Nullable Change change) {
    public TransitionReport {
        owners = List.copyOf(Objects.requireNonNullElse(owners, List.of()));
    }

    public Optional<Owner> owner(String name) {
        return owners.stream().filter(owner -> owner.name().equals(name)).findFirst();
    }

    public @Nullable String changeId() {
        return change == null ? null : change.id();
    }

    /** Whether the two reports differ at most in the progress of the same change. */
    public boolean isLike(TransitionReport other) {
        return owners.equals(other.owners)
                && settings.equals(other.settings)
                && Objects.equals(changeId(), other.changeId());
    }

    /** A node that holds its share of the shards, or is to. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Owner(String id, String name, String zone, int weight) {}

    /** The running ring change. Bytes and seconds are estimates. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Change(
            String id,
            int moves,
            int movesLeft,
            long bytesLeft,
            @Nullable Long secondsLeft) {}
}
