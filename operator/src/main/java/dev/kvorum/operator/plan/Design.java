package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.operator.desired.Blueprint;
import dev.kvorum.operator.desired.ClusterObjects;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides from what the Kubernetes objects of a KVCluster are made. Once the nodes hold data, their number follows from
 * the ring ({@link Roster}), and a changed pod template reaches one zone after the other.
 *
 * @param wantedSettings the pod settings that the spec asks for
 * @param objects the desired objects, in the order in which they are needed
 * @param document the bootstrap document, decided now or earlier; empty until all nodes have answered, and for data
 *     that is older than the KVCluster
 * @param live the settings that nodes take without a restart
 */
record Design(
        Identity identity,
        Roster roster,
        ZoneSettings wantedSettings,
        Optional<BootstrapDocument> document,
        LiveSettings live,
        Blueprint blueprint,
        List<HasMetadata> objects) {

    static Design of(Observed seen, Site site) {
        KVClusterSpec spec = seen.spec();
        Identity identity = Identity.of(seen);
        var roster = new Roster(seen);
        Topology running = running(seen, identity, roster);
        ZoneSettings wantedSettings = ZoneSettings.of(spec, site.nodeImage(), site.users());
        Optional<BootstrapDocument> document = document(seen, identity, running, site);
        LiveSettings live = LiveSettings.of(seen, document);
        SortedMap<String, ZoneSettings> zoneSettings =
                Rollout.zoneSettings(seen, identity, running, wantedSettings, live.names());
        var blueprint = new Blueprint(
                seen.cluster(),
                spec,
                zoneSettings,
                formerFiles(seen, zoneSettings),
                running,
                factor(seen, document),
                document.map(founding -> text(seen, founding)),
                live.accepted(),
                site.site());
        return new Design(identity, roster, wantedSettings, document, live, blueprint, ClusterObjects.of(blueprint));
    }

    Topology running() {
        return blueprint.topology();
    }

    /**
     * Changes of the spec that some zone is still to take, described for the status. Zones take a changed template one
     * after the other.
     */
    List<String> rolling() {
        return differences(zoneSettings -> kept(zoneSettings).decidedAs(zoneSettings));
    }

    /**
     * Whether the pods of this zone are still made from the old template, because another zone takes the changed one
     * first.
     */
    boolean isWaiting(String zone) {
        ZoneSettings zoneSettings = blueprint.zoneSettings(zone);
        return !zoneSettings
                .mark(zone)
                .equals(kept(zoneSettings).decidedAs(zoneSettings).mark(zone));
    }

    /**
     * Differences between the running nodes and what this version of the operator would make, if the spec did not cause
     * them, described for the status. They wait for a change of the spec that restarts the nodes.
     */
    List<String> later() {
        List<String> rolling = rolling();
        return differences(this::kept).stream()
                .filter(difference -> !rolling.contains(difference))
                .toList();
    }

    private ZoneSettings kept(ZoneSettings zoneSettings) {
        return wantedSettings.keeping(zoneSettings, live.names());
    }

    /** Changes of the spec that this release cannot carry out, described for the status. */
    List<String> fixed() {
        return Stream.concat(
                        blueprint.zoneSettings().values().stream()
                                .flatMap(zoneSettings -> zoneSettings.size(wantedSettings).stream())
                                .distinct(),
                        durability().stream())
                .toList();
    }

    private List<String> differences(UnaryOperator<ZoneSettings> asked) {
        return blueprint.zoneSettings().values().stream()
                .flatMap(zoneSettings -> zoneSettings.differences(asked.apply(zoneSettings)).stream())
                .distinct()
                .toList();
    }

    /**
     * Settings files from which pods of a former template were made. They stay in the ConfigMap while such a pod
     * exists, because Kubernetes could not start the pod again without its file.
     */
    private static SortedMap<String, String> formerFiles(Observed seen, SortedMap<String, ZoneSettings> zoneSettings) {
        boolean isOver = Restarts.obsolete(seen).findAny().isEmpty()
                && seen.hasSettingsEverywhere()
                && zoneSettings.entrySet().stream()
                        .allMatch(zone -> seen.zoneSettings(zone.getKey()).equals(Optional.of(zone.getValue())));
        return isOver ? new TreeMap<>() : seen.settingsFiles();
    }

    /**
     * Describes a change of {@code replication.durability} for the status; empty if there is none. Nodes of older
     * versions keep the value of the bootstrap document.
     */
    private Optional<String> durability() {
        String asked = Founding.word(blueprint.spec().replication().durability());
        return document.map(BootstrapDocument::durability)
                .filter(held -> !held.equals(asked) && !live.hasDurability())
                .map(held -> "replication.durability " + held + " → " + asked);
    }

    /** The nodes that run or are to run. */
    private static Topology running(Observed seen, Identity identity, Roster roster) {
        return switch (identity) {
            // Keep the document's nodes until all report that they are empty: a silent node may have accepted it.
            case Identity.Fresh _ ->
                seen.document()
                        .map(document -> Roster.topology(document.nodes()))
                        .filter(founding -> emptyNodes(seen, founding).size() < founding.size())
                        .orElse(roster.wanted());
            case Identity.Mixture _ -> roster.found();
            case Identity.Known _ -> roster.running();
        };
    }

    /**
     * The bootstrap document. It is decided once, when every node of a new cluster has answered that it is empty, and
     * then kept as stored in the ConfigMap. If a volume is lost before any node accepted the document, the document
     * names a node that no longer exists. Then it is decided again.
     */
    private static Optional<BootstrapDocument> document(Observed seen, Identity identity, Topology running, Site site) {
        return switch (identity) {
            case Identity.Fresh _ -> {
                Map<String, NodeReport> empty = emptyNodes(seen, running);
                if (empty.size() < running.size()) {
                    yield seen.document();
                }
                yield seen.document()
                        .filter(document -> document.nodes().size() == empty.size()
                                && empty.values().stream().allMatch(node -> document.names(node.id())))
                        .or(() -> Optional.of(Founding.document(
                                seen.cluster(),
                                seen.spec(),
                                running,
                                empty,
                                site.site().adminPort())));
            }
            case Identity.Known _ -> seen.document();
            case Identity.Mixture _ -> seen.document();
        };
    }

    /**
     * The bootstrap document as JSON. If the ConfigMap holds an equal document, its text is used, so that the ConfigMap
     * does not change.
     */
    private static String text(Observed seen, BootstrapDocument document) {
        return seen.document().filter(document::equals).isPresent()
                ? seen.documentText().orElseThrow()
                : Serialization.asJson(document);
    }

    private static Map<String, NodeReport> emptyNodes(Observed seen, Topology running) {
        List<String> places = running.pods(seen.cluster());
        return seen.pods().stream()
                .filter(pod -> places.contains(pod.name())
                        && pod.answer().heard().filter(NodeReport::isEmpty).isPresent())
                .collect(Collectors.toUnmodifiableMap(
                        PodSeen::name, pod -> pod.answer().heard().orElseThrow()));
    }

    /**
     * The number of copies of each shard. A founded cluster keeps the number with which its ring was made, whatever the
     * spec says.
     */
    private static int factor(Observed seen, Optional<BootstrapDocument> document) {
        return document.map(BootstrapDocument::factor)
                .or(() -> seen.ring().map(ring -> ring.factor()))
                .orElse(seen.spec().replication().factor());
    }
}
