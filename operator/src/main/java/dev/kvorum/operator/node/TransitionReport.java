package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's report on which nodes are to hold the shards, and on the progress of moving shards there ({@code GET
 * /admin/v1/transitions}).
 *
 * @param owners the nodes that hold the shards; during a ring change, those that will hold them at its end
 * @param change the running ring change; null if none runs
 * @param moves the moves that have begun and not ended
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record TransitionReport(
        long epoch,
        List<Owner> owners,
        RingOrder.Throttle settings,
        @Nullable Change change,
        List<Move> moves) {
    public TransitionReport {
        owners = List.copyOf(Objects.requireNonNullElse(owners, List.of()));
        moves = List.copyOf(Objects.requireNonNullElse(moves, List.of()));
    }

    public Optional<Owner> owner(String name) {
        return owners.stream().filter(owner -> owner.name().equals(name)).findFirst();
    }

    public @Nullable String changeId() {
        return change == null ? null : change.id();
    }

    /**
     * Whether both reports name the same owners, settings and running ring change. The progress of that change and the
     * epoch may differ.
     */
    public boolean isLike(TransitionReport other) {
        return owners.equals(other.owners)
                && settings.equals(other.settings)
                && Objects.equals(changeId(), other.changeId());
    }

    /** A node that holds a share of the shards, or will hold one when the running moves have ended. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Owner(String id, String name, String zone, int weight) {}

    /**
     * A running ring change, with its progress. Bytes and seconds are estimates.
     *
     * @param yielding the ids of the nodes whose clients slow it down; null from an older build
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Change(
            String id,
            int moves,
            int movesLeft,
            long bytesLeft,
            @Nullable Long secondsLeft,
            @Nullable List<String> yielding) {

        public boolean yieldsToClients() {
            return yielding != null && !yielding.isEmpty();
        }
    }

    /**
     * The move of one replica between two nodes, which are named by id.
     *
     * @param stage {@code copying}, {@code switching}, {@code cleaning} or {@code cancelling}
     * @param awaited the replicas for which the barrier of this stage waits
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Move(String from, String to, String stage, List<String> awaited) {

        public Move {
            awaited = List.copyOf(Objects.requireNonNullElse(awaited, List.of()));
        }

        public boolean isCopying() {
            return stage.equals("copying");
        }

        /** The nodes whose report the authority needs before the stage can end. */
        public Stream<String> reporters() {
            Stream<String> worker = switch (stage) {
                case "copying", "cancelling" -> Stream.of(to);
                case "cleaning" -> Stream.of(from);
                default -> Stream.empty();
            };
            return Stream.concat(awaited.stream(), worker);
        }

        /** The nodes without which the stage cannot end: those that must report, and the source of a copy. */
        public Stream<String> needs() {
            return isCopying() ? Stream.concat(reporters(), Stream.of(from)) : reporters();
        }
    }
}
