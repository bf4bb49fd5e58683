package dev.kvorum.core.node;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ConfigurationChange;
import dev.kvorum.core.consensus.log.ReplicaId;
import java.util.Collection;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the next configuration change that leads from the Raft group's present members to the wanted ones. Raft allows
 * only one change at a time.
 */
final class MemberSteps {

    private MemberSteps() {}

    /**
     * The next change to the Raft group's members. First the future voters are added as learners. Then members whose
     * node has a new volume are removed, because their Raft log is gone, and the missing learners are added. Then the
     * future voters are promoted, unwanted nodes are removed, and last the voters that should become learners. Such a
     * voter leaves and joins again, because there is no change that demotes it.
     *
     * <p>A promotion waits for as long as its node is down. A learner that came after it would get no ring meanwhile.
     *
     * <p>Unwanted nodes may be dead. They are removed before live voters, because otherwise the remaining voters could
     * lose their majority. For the same reason, the future learner that has been silent longest leaves first.
     *
     * @param heardMs when the leader last heard a member
     * @return null when the group has the wanted members
     */
    static @Nullable ConfigurationChange next(
            Configuration now,
            SortedSet<ReplicaId> voters,
            SortedSet<ReplicaId> learners,
            ToLongFunction<ReplicaId> heardMs) {
        TreeSet<ReplicaId> all = new TreeSet<>(voters);
        all.addAll(learners);
        ConfigurationChange step = join(now, voters);
        step = step != null ? step : leave(now, id -> isReplaced(id, all));
        step = step != null ? step : join(now, learners);
        step = step != null ? step : promote(now, voters);
        step = step != null ? step : leave(now, id -> !all.contains(id));
        return step != null ? step : demote(now, voters, heardMs);
    }

    private static @Nullable ConfigurationChange demote(
            Configuration now, SortedSet<ReplicaId> voters, ToLongFunction<ReplicaId> heardMs) {
        return now.voters().stream()
                .filter(id -> !voters.contains(id) && now.voters().size() > 1)
                .min(Comparator.comparingLong(heardMs))
                .map(ConfigurationChange.Remove::new)
                .orElse(null);
    }

    private static @Nullable ConfigurationChange join(Configuration now, SortedSet<ReplicaId> wanted) {
        for (ReplicaId id : wanted) {
            if (!now.contains(id)) {
                return new ConfigurationChange.AddLearner(id);
            }
        }
        return null;
    }

    private static @Nullable ConfigurationChange promote(Configuration now, SortedSet<ReplicaId> voters) {
        for (ReplicaId id : voters) {
            if (!now.isVoter(id)) {
                return new ConfigurationChange.Promote(id);
            }
        }
        return null;
    }

    private static @Nullable ConfigurationChange leave(Configuration now, Predicate<ReplicaId> goes) {
        for (ReplicaId id : now.all()) {
            boolean isLast = now.isVoter(id) && now.voters().size() == 1;
            if (goes.test(id) && !isLast) {
                return new ConfigurationChange.Remove(id);
            }
        }
        return null;
    }

    /**
     * Whether the Raft replica {@code id} is obsolete because its node has a new volume. That is so if {@code all}, the
     * wanted Raft members, lists the same node with another volume.
     */
    private static boolean isReplaced(ReplicaId id, SortedSet<ReplicaId> all) {
        return all.stream().anyMatch(other -> other.node().equals(id.node()) && !other.equals(id));
    }

    static SortedSet<Seat> seats(Collection<ReplicaId> replicas) {
        TreeSet<Seat> seats = new TreeSet<>();
        replicas.forEach(id -> seats.add(new Seat(id.node(), new VolumeId(id.volumeHigh(), id.volumeLow()))));
        return seats;
    }

    static SortedSet<ReplicaId> replicas(Collection<Seat> seats) {
        TreeSet<ReplicaId> replicas = new TreeSet<>();
        seats.forEach(seat -> replicas.add(replica(seat)));
        return replicas;
    }

    static ReplicaId replica(Seat seat) {
        return new ReplicaId(seat.node(), seat.volume().high(), seat.volume().low());
    }
}
