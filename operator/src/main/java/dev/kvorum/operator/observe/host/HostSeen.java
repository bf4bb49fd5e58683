package dev.kvorum.operator.observe.host;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One Kubernetes Node, without the bulk of its status.
 *
 * @param readySince null unless the host is ready
 * @param isClosed whether it is cordoned, or being deleted
 * @param machine its machine id and system UUID, since clones of an image may share the first; empty if it has none
 */
public record HostSeen(
        String name,
        Map<String, String> labels,
        List<Taint> taints,
        @Nullable Instant readySince,
        boolean isClosed,
        String machine) {

    public static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

    public static HostSeen of(Node node) {
        NodeSpec spec = Objects.requireNonNullElseGet(node.getSpec(), NodeSpec::new);
        Optional<Instant> ready = Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(said -> "Ready".equals(said.getType()) && "True".equals(said.getStatus()))
                .map(NodeCondition::getLastTransitionTime)
                .map(time -> time == null ? Instant.EPOCH : Instant.parse(time))
                .findFirst();
        return new HostSeen(
                node.getMetadata().getName(),
                node.getMetadata().getLabels(),
                spec.getTaints(),
                ready.orElse(null),
                Boolean.TRUE.equals(spec.getUnschedulable()) || node.isMarkedForDeletion(),
                Optional.ofNullable(node.getStatus())
                        .map(NodeStatus::getNodeInfo)
                        .map(system -> (text(system.getMachineID()) + " " + text(system.getSystemUUID())).strip())
                        .orElse(""));
    }

    public boolean isOutOfService() {
        return taints.stream().anyMatch(taint -> OUT_OF_SERVICE.equals(taint.getKey()));
    }

    /** Whether the host is ready, and its labels and taints admit this pod. Whether it has room is not judged. */
    public boolean takes(PodSpec pod) {
        return readySince != null
                && !isClosed
                && !isOutOfService()
                && labels.entrySet().containsAll(pod.getNodeSelector().entrySet())
                && taints.stream().allMatch(taint -> admits(taint, pod))
                && Optional.ofNullable(pod.getAffinity())
                        .map(Affinity::getNodeAffinity)
                        .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                        .map(this::matches)
                        .orElse(true);
    }

    private static boolean admits(Taint taint, PodSpec pod) {
        return "PreferNoSchedule".equals(taint.getEffect())
                || pod.getTolerations().stream().anyMatch(toleration -> tolerates(toleration, taint));
    }

    private static boolean tolerates(Toleration toleration, Taint taint) {
        return List.of("", text(taint.getEffect())).contains(text(toleration.getEffect()))
                && List.of("", taint.getKey()).contains(text(toleration.getKey()))
                && ("Exists".equals(toleration.getOperator())
                        || text(toleration.getValue()).equals(text(taint.getValue())));
    }

    private static String text(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }

    /** What cannot be judged counts as a match, because a volume that no host matches is deleted. */
    public boolean matches(NodeSelector selector) {
        return selector.getNodeSelectorTerms().isEmpty()
                || selector.getNodeSelectorTerms().stream().anyMatch(this::meets);
    }

    /** Whether the selector names this host and no other, as that of a local volume does. */
    public boolean isAloneIn(NodeSelector selector) {
        List<List<String>> names = List.of(List.of(name), List.of(labels.getOrDefault("kubernetes.io/hostname", name)));
        return !selector.getNodeSelectorTerms().isEmpty()
                && selector.getNodeSelectorTerms().stream()
                        .allMatch(term -> Stream.concat(
                                        term.getMatchExpressions().stream(), term.getMatchFields().stream())
                                .anyMatch(rule -> "In".equals(rule.getOperator())
                                        && !rule.getKey().endsWith("zone")
                                        && names.contains(rule.getValues())));
    }

    private boolean meets(NodeSelectorTerm term) {
        return term.getMatchExpressions().stream().allMatch(rule -> holds(rule, labels.get(rule.getKey())))
                && term.getMatchFields().stream()
                        .allMatch(rule -> !"metadata.name".equals(rule.getKey()) || holds(rule, name));
    }

    private static boolean holds(NodeSelectorRequirement rule, @Nullable String value) {
        return switch (rule.getOperator()) {
            case "In" -> value != null && rule.getValues().contains(value);
            case "NotIn" -> value == null || !rule.getValues().contains(value);
            case "Exists", "Gt", "Lt" -> value != null;
            case "DoesNotExist" -> value == null;
            default -> true;
        };
    }
}
