package dev.kvorum.operator.plan.health;

import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.NodeAnswer.Answered;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that all other nodes are healthy before the operator restarts a node. Each must report that it is ready, and
 * must see all others alive and replicate with them.
 */
public final class Others {

    private Others() {}

    /** The first of these pods whose node is not healthy, and why, as text for the status; empty if all are healthy. */
    public static Optional<String> trouble(Observed seen, List<String> pods) {
        return pods.stream()
                .flatMap(pod -> trouble(seen, pod, pods).map(why -> pod + " " + why).stream())
                .findFirst();
    }

    private static Optional<String> trouble(Observed seen, String name, List<String> pods) {
        Optional<PodSeen> pod = seen.pod(name);
        if (pod.isEmpty()) {
            return Optional.of(seen.absence(name));
        }
        if (pod.get().terminating()) {
            return Optional.of("is about to stop");
        }
        boolean isApart = Links.isApartByRelease(seen, pod.get());
        if (!(pod.get().ready() || isApart) || !(pod.get().answer() instanceof Answered answered)) {
            return Optional.of(pod.get().trouble());
        }
        if (answered.report().state() != NodeReport.State.READY) {
            return Optional.of(pod.get().trouble());
        }
        if (!answered.report().isSteady() && !isApart) {
            return Optional.of(Objects.requireNonNullElse(answered.report().reason(), "has only just started"));
        }
        return unseen(answered, pods)
                .findFirst()
                .map(peer -> "does not see " + peer + " alive")
                .or(() -> unlinked(seen, pod.get(), pods).map(peer -> "cannot replicate with " + peer));
    }

    private static Optional<String> unlinked(Observed seen, PodSeen pod, List<String> pods) {
        return seen.pods().stream()
                .filter(peer -> Links.isBroken(pod, peer) && pods.contains(peer.name()))
                .map(PodSeen::name)
                .findFirst();
    }

    private static Stream<String> unseen(Answered answered, List<String> pods) {
        Set<String> alive = answered.members().stream()
                .filter(MemberReport::isAlive)
                .map(MemberReport::name)
                .collect(Collectors.toSet());
        return pods.stream().filter(pod -> !alive.contains(pod));
    }
}
