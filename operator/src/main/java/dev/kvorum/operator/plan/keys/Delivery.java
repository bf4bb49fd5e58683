package dev.kvorum.operator.plan.keys;

import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import java.util.List;
import java.util.stream.Stream;

/** Tells from the nodes' reports whether the stored keys have reached them. */
final class Delivery {

    private Delivery() {}

    /** Whether the members are known, and none of them is {@link #awaited}. */
    static boolean isComplete(Observed seen) {
        return seen.ring().isPresent() && awaited(seen).isEmpty();
    }

    /** The members that are silent, and the nodes that have other keys than the stored ones, or links with such. */
    static List<String> awaited(Observed seen) {
        String hash = seen.keys().stored().map(KeySet::hash).orElse("");
        Stream<String> behind = seen.pods().stream()
                .filter(pod -> pod.answer()
                        .heard()
                        .map(NodeReport::keys)
                        .filter(keys -> !keys.hash().equals(hash) || keys.linksBehind() > 0)
                        .isPresent())
                .map(PodSeen::name);
        return Stream.concat(silent(seen).stream(), behind).sorted().toList();
    }

    static List<String> silent(Observed seen) {
        return seen.ring().stream()
                .flatMap(ring -> ring.nodes().stream())
                .map(BootstrapDocument.Node::name)
                .filter(name ->
                        seen.pod(name).flatMap(pod -> pod.answer().heard()).isEmpty())
                .toList();
    }

    /** The pods whose nodes run without keys. */
    static List<String> keyless(Observed seen) {
        return seen.pods().stream()
                .filter(pod -> pod.answer().lacksKeys())
                .map(PodSeen::name)
                .toList();
    }
}
