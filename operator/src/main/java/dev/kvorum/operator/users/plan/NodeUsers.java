package dev.kvorum.operator.users.plan;

import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.node.UserReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The users that the nodes of a cluster have reported in this pass.
 *
 * @param stored those of the authority's leader by name, with the changes of this pass
 * @param byPod those of each live node; none for a node that did not answer
 * @param obstacle why users cannot be changed now
 */
public record NodeUsers(
        Map<String, UserReport> stored, SortedMap<String, List<UserReport>> byPod, Optional<Verdict> obstacle) {

    /** {@code answers} has an entry for each node that answered, as {@code UserAdmin.users} returns it. */
    public static NodeUsers of(ClusterSeen cluster, Session session, Map<String, Optional<List<UserReport>>> answers) {
        var byPod = new TreeMap<String, List<UserReport>>();
        cluster.live()
                .keySet()
                .forEach(pod -> byPod.put(
                        pod, answers.getOrDefault(pod, Optional.empty()).orElse(List.of())));
        var stored = new TreeMap<String, UserReport>();
        cluster.leader().stream()
                .flatMap(pod -> byPod.getOrDefault(pod, List.of()).stream())
                .forEach(user -> stored.put(user.name(), user));
        return new NodeUsers(stored, byPod, obstacle(cluster, session, answers));
    }

    private static Optional<Verdict> obstacle(
            ClusterSeen cluster, Session session, Map<String, Optional<List<UserReport>>> answers) {
        if (cluster.isPaused()) {
            return Optional.of(
                    UserReason.CLUSTER_PAUSED.because("users cannot be changed while the KVCluster is paused"));
        }
        // With users stored, an old node cannot be a member. It must not hold up a revocation.
        if (answers.containsValue(Optional.empty())
                && answers.values().stream().flatMap(Optional::stream).allMatch(List::isEmpty)) {
            return Optional.of(Verdict.TOO_OLD);
        }
        return session instanceof Session.Open
                        && cluster.leader().filter(answers::containsKey).isPresent()
                ? Optional.empty()
                : Optional.of(UserReason.CLUSTER_UNAVAILABLE.because(
                        "the metadata leader (authority) does not respond; see the status of the KVCluster"));
    }

    public NodeUsers with(UserReport user) {
        var changed = new TreeMap<>(stored);
        changed.put(user.name(), user);
        return new NodeUsers(changed, byPod, obstacle);
    }

    public NodeUsers without(String name) {
        var changed = new TreeMap<>(stored);
        changed.remove(name);
        return new NodeUsers(changed, byPod, obstacle);
    }

    /** The live pods that have not reported this revision of the user. */
    List<String> behind(UserReport user) {
        return byPod.entrySet().stream()
                .filter(pod -> pod.getValue().stream()
                        .noneMatch(known -> known.name().equals(user.name()) && known.revision() == user.revision()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
