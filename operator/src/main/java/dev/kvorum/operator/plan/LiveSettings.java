package dev.kvorum.operator.plan;

import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.spec.Founding;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Step;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that running nodes accept without a restart, such as timeouts and {@code replication.durability}. Nodes
 * of older versions accept none, so a changed timeout restarts them like any other change.
 *
 * @param wanted the values that the spec asks for; null means the default
 * @param accepted the values for the settings files, which nodes read at their start. They change to the wanted values
 *     only when a running node has accepted these, so a bad value keeps no node from starting
 */
record LiveSettings(Map<String, @Nullable String> wanted, Map<String, @Nullable String> accepted) {

    private static final String DURABILITY = "durability";

    static LiveSettings of(Observed seen, Optional<BootstrapDocument> document) {
        Map<String, @Nullable String> former = seen.liveSettings();
        var wanted = new TreeMap<String, @Nullable String>();
        names(seen, former).forEach(name -> wanted.put(name, asked(seen, document, name)));
        boolean isTaken = founded(seen).anyMatch(pod -> !differs(pod, wanted));
        return new LiveSettings(wanted, isTaken ? wanted : former);
    }

    /**
     * The names of the settings that all answering nodes can change without a restart. While no node answers, the names
     * that were stored in the ConfigMap ({@code former}) are used.
     */
    private static Set<String> names(Observed seen, Map<String, @Nullable String> former) {
        List<Set<String>> known =
                founded(seen).map(pod -> settings(pod).keySet()).toList();
        if (known.isEmpty()) {
            return former.keySet();
        }
        var names = new TreeSet<>(known.getFirst());
        known.forEach(names::retainAll);
        return names;
    }

    private static @Nullable String asked(Observed seen, Optional<BootstrapDocument> document, String name) {
        IntOrString given = seen.spec().config().get(name);
        if (given != null) {
            return String.valueOf(given.getValue());
        }
        String durability = Founding.word(seen.spec().replication().durability());
        return name.equals(DURABILITY)
                        && document.filter(founding -> !founding.durability().equals(durability))
                                .isPresent()
                ? durability
                : null;
    }

    Set<String> names() {
        return wanted.keySet();
    }

    boolean hasDurability() {
        return wanted.containsKey(DURABILITY);
    }

    /** Sends the spec's values of the settings that need no restart to each node that has other values. */
    static Step change(Observed seen, DesiredState desired) {
        Map<String, @Nullable String> wanted = desired.live().wanted();
        return Step.proceed(
                "change settings",
                founded(seen)
                        .filter(pod -> pod.address() != null && differs(pod, wanted))
                        .map(pod ->
                                new Action.ChangeSettings(pod.name(), Objects.requireNonNull(pod.address()), wanted))
                        .toList());
    }

    /**
     * Text for the KVCluster's status that names each node whose running settings differ from the spec, and the
     * settings that differ. Empty if there is no such node.
     */
    String missing(Observed seen) {
        return founded(seen)
                .filter(pod -> differs(pod, wanted))
                .map(pod -> pod.name() + " ("
                        + wanted.entrySet().stream()
                                .filter(each -> !Objects.equals(settings(pod).get(each.getKey()), each.getValue()))
                                .map(each -> each.getKey() + " "
                                        + Objects.requireNonNullElse(each.getValue(), "at its default"))
                                .collect(Collectors.joining(", "))
                        + ")")
                .collect(Collectors.joining("; "));
    }

    private static boolean differs(PodSeen pod, Map<String, @Nullable String> wanted) {
        Map<String, @Nullable String> held = settings(pod);
        return wanted.entrySet().stream().anyMatch(each -> !Objects.equals(held.get(each.getKey()), each.getValue()));
    }

    private static Stream<PodSeen> founded(Observed seen) {
        return seen.pods().stream()
                .filter(pod -> pod.answer().heard().map(NodeReport::clusterId).isPresent());
    }

    private static Map<String, @Nullable String> settings(PodSeen pod) {
        return pod.answer().heard().map(NodeReport::settings).orElseThrow();
    }
}
