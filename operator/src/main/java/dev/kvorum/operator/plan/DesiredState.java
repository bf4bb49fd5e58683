package dev.kvorum.operator.plan;

import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.operator.desired.Blueprint;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.keys.KeysPlan;
import dev.kvorum.operator.plan.reach.Reach;
import dev.kvorum.operator.plan.restore.Restoring;
import dev.kvorum.operator.plan.sleep.Sleep;
import dev.kvorum.operator.plan.spec.ClientPolicy;
import dev.kvorum.operator.plan.spec.Founding;
import dev.kvorum.operator.plan.spec.Identity;
import dev.kvorum.operator.plan.step.Step;
import dev.kvorum.operator.plan.store.PodIdentity;
import dev.kvorum.operator.plan.volumes.Remake;
import dev.kvorum.operator.plan.volumes.VolumeGrowth;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of a KVCluster for one pass: its Kubernetes objects, and the decisions from which they are built.
 * Once the nodes hold data, the spec is not applied directly. Every member of the cluster keeps its pod until it has
 * left, and a changed pod template reaches one zone after the other.
 *
 * @param wantedSettings the pod settings that the spec asks for
 * @param objects the desired objects, in the order in which they must be created
 * @param document the document that tells the first nodes to form the cluster; empty until all of them have answered
 *     and loaded any backup, and if the data is older than the KVCluster
 * @param live the settings that nodes accept without a restart
 */
record DesiredState(
        Identity identity,
        Roster roster,
        ZoneSettings wantedSettings,
        Optional<BootstrapDocument> document,
        LiveSettings live,
        Blueprint blueprint,
        List<HasMetadata> objects) {

    static DesiredState of(Observed seen, Site site) {
        KVClusterSpec spec = ClientPolicy.spelledOut(seen);
        Identity identity = Identity.of(seen);
        var roster = new Roster(seen);
        Topology running = running(seen, identity, roster);
        ZoneSettings wantedSettings = wantedSettings(seen, site);
        Optional<BootstrapDocument> document = document(seen, identity, running, site);
        LiveSettings live = LiveSettings.of(seen, document);
        SortedMap<String, ZoneSettings> zoneSettings = new VolumeGrowth(seen, running)
                .sized(Rollout.zoneSettings(seen, identity, running, wantedSettings, live.names()));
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
        return new DesiredState(identity, roster, wantedSettings, document, live, blueprint, objects(seen, blueprint));
    }

    private static ZoneSettings wantedSettings(Observed seen, Site site) {
        ZoneSettings wanted = KeysPlan.goesWithoutKeys(seen)
                ? ZoneSettings.withoutKeys(seen.spec(), site.nodeImage(), site.users())
                : ZoneSettings.of(seen.spec(), site.nodeImage(), site.users());
        return PodIdentity.added(seen, wanted).withArchitecture(architecture(wanted.image(), seen, site));
    }

    /**
     * The operator knows the architecture only of its own default image. A spec may go on naming that image after the
     * operator has got another default, and then the stored settings still know it.
     */
    private static @Nullable String architecture(String image, Observed seen, Site site) {
        if (image.equals(site.nodeImage())) {
            return site.nodeArchitecture();
        }
        return seen.spec().zones().stream()
                .flatMap(zone -> seen.zoneSettings(zone.name()).stream())
                .filter(stored -> stored.image().equals(image))
                .flatMap(stored -> Stream.ofNullable(stored.architecture()))
                .findFirst()
                .orElse(null);
    }

    private static List<HasMetadata> objects(Observed seen, Blueprint blueprint) {
        boolean needsKeys = !KeysPlan.goesWithoutKeys(seen)
                || blueprint.zoneSettings().values().stream().anyMatch(ZoneSettings::mountsKeys);
        return Sleep.objects(seen, Reach.objects(seen, blueprint)).stream()
                .filter(object -> needsKeys
                        || !(object instanceof Secret)
                        || object.getMetadata().getName().equals(seen.cluster().adminSecret()))
                .toList();
    }

    Topology running() {
        return blueprint.topology();
    }

    /**
     * Changes of the spec that the rolling update has not brought to every zone yet, described for the KVCluster's
     * status.
     */
    List<String> rolling() {
        return differences(zoneSettings -> kept(zoneSettings).decidedAs(zoneSettings));
    }

    /**
     * Whether this zone is still waiting for its turn in a rolling update. A changed pod template goes to one zone at a
     * time, and the later zones keep the old one meanwhile.
     */
    boolean isWaiting(String zone) {
        ZoneSettings zoneSettings = blueprint.zoneSettings(zone);
        return !zoneSettings
                .mark(zone)
                .equals(kept(zoneSettings).decidedAs(zoneSettings).mark(zone));
    }

    /**
     * Describes for the KVCluster's status how an updated operator would build pods differently, for example with a new
     * default image. Such differences alone restart no node. They take effect when a change of the spec next restarts
     * the nodes.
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

    /**
     * Changes of the spec that the operator cannot apply to a running cluster, such as the durability, described
     * for the KVCluster's status.
     */
    List<String> fixed() {
        return durability().stream().toList();
    }

    private List<String> differences(UnaryOperator<ZoneSettings> asked) {
        return blueprint.zoneSettings().values().stream()
                .flatMap(zoneSettings -> zoneSettings.differences(asked.apply(zoneSettings)).stream())
                .distinct()
                .toList();
    }

    /**
     * The nodes' settings files that must stay in the ConfigMap during a rolling update; empty once it is over. A pod
     * of the former template still mounts its old file, and Kubernetes could not restart it without that file.
     */
    private static SortedMap<String, String> formerFiles(Observed seen, SortedMap<String, ZoneSettings> zoneSettings) {
        boolean isOver = Restarts.obsolete(seen).findAny().isEmpty()
                && seen.formerSets().isEmpty()
                && seen.hasSettingsEverywhere()
                && zoneSettings.entrySet().stream()
                        .allMatch(zone -> seen.zoneSettings(zone.getKey()).equals(Optional.of(zone.getValue())));
        SortedMap<String, String> files = isOver ? new TreeMap<>() : seen.settingsFiles();
        files.putAll(Remake.notes(seen, zoneSettings));
        return files;
    }

    /**
     * Describes a change of {@code replication.durability} that cannot be applied, for the KVCluster's status; empty if
     * there is none. Nodes of older versions keep the value with which the cluster was created.
     */
    private Optional<String> durability() {
        String asked = Founding.word(blueprint.spec().replication().durability());
        return document.map(BootstrapDocument::durability)
                .filter(held -> !held.equals(asked) && !live.hasDurability())
                .map(held -> "replication.durability " + held + " → " + asked);
    }

    /** How many nodes are to run in each zone now. */
    private static Topology running(Observed seen, Identity identity, Roster roster) {
        return switch (identity) {
            // A node listed in the stored bootstrap document may already have founded the cluster. So keep all listed
            // nodes running, and follow the spec's size only once each has reported that it is empty.
            case Identity.Fresh _ ->
                seen.document()
                        .map(document -> roster.topology(document.nodes()))
                        .filter(founding -> emptyNodes(seen, founding).size() < founding.size())
                        .orElse(roster.wanted());
            case Identity.Mixture _ -> roster.found();
            case Identity.Known _ -> roster.running();
        };
    }

    /**
     * The bootstrap document. It is made once, when every node of a new cluster has answered that it is empty, and then
     * read from the ConfigMap. It is made again only if it names the wrong nodes and none has accepted it. That happens
     * when a node loses its volume, and with it its id.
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
                        .or(() -> newDocument(
                                seen, plain(seen, running, site.site().adminPort())));
            }
            case Identity.Known _ -> seen.document();
            case Identity.Mixture _ -> seen.document();
        };
    }

    private static Optional<BootstrapDocument> newDocument(Observed seen, BootstrapDocument plain) {
        return seen.spec().restore() == null ? Optional.of(plain) : new Restoring(seen, plain).document();
    }

    private static BootstrapDocument plain(Observed seen, Topology running, int adminPort) {
        return Founding.document(seen.cluster(), seen.spec(), running, emptyNodes(seen, running), adminPort);
    }

    /** A step of the restore, which is done unless all nodes of a new cluster are empty and lack the backup. */
    Step restoring(Observed seen, Function<Restoring, Step> step) {
        boolean isDue = identity instanceof Identity.Fresh
                && seen.spec().restore() != null
                && document.isEmpty()
                && emptyNodes(seen, running()).size() == running().size();
        return isDue
                ? step.apply(new Restoring(
                        seen, plain(seen, running(), blueprint.site().adminPort())))
                : Step.done("load the backup");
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
     * The number of replicas of each shard. An existing cluster keeps the number with which it was created, whatever
     * the spec says now.
     */
    private static int factor(Observed seen, Optional<BootstrapDocument> document) {
        return document.map(BootstrapDocument::factor)
                .or(() -> seen.ring().map(ring -> ring.factor()))
                .orElse(seen.spec().replication().factor());
    }
}
