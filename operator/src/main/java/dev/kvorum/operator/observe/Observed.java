package dev.kvorum.operator.observe;

import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.desired.AdminSecret;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.NodeConfigMap;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.ChangeLogReport;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.node.Trust;
import dev.kvorum.operator.observe.NodeAnswer.Answered;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One KVCluster, its Kubernetes objects and its nodes, as observed at one moment. Immutable; callers must not modify
 * the Fabric8 objects inside.
 *
 * @param generation the generation of the spec
 * @param status the status as last written; null if there is none yet, or it was lost
 * @param objects the objects that belong to the KVCluster, its volume claims that are being deleted, and objects of
 *     others that have a name that the KVCluster needs
 * @param pods sorted by name
 * @param claims the volume claims that are not being deleted, sorted by name
 * @param ring the newest ring that a node has reported
 * @param session this operator's session with the authority
 * @param refusals why a StatefulSet cannot create its missing pods, by its name; see also {@link MonitorLookup}
 */
public record Observed(
        ClusterRef cluster,
        long generation,
        KVClusterSpec spec,
        @Nullable KVClusterStatus status,
        List<HasMetadata> objects,
        List<PodSeen> pods,
        List<ClaimSeen> claims,
        Optional<RingReport> ring,
        Session session,
        SortedMap<String, String> refusals,
        Advice advice,
        KeysSeen keys) {

    public Observed {
        objects = List.copyOf(objects);
        pods = List.copyOf(pods);
        claims = List.copyOf(claims);
        refusals = Collections.unmodifiableSortedMap(new TreeMap<>(refusals));
    }

    public Optional<HasMetadata> object(HasMetadata like) {
        return objects.stream().filter(object -> isSame(object, like)).findFirst();
    }

    public static boolean isSame(HasMetadata one, HasMetadata other) {
        return one.getKind().equals(other.getKind())
                && one.getMetadata().getName().equals(other.getMetadata().getName());
    }

    /** The Secret that has the name of one of the KVCluster's own, whoever made it. */
    public Optional<Secret> secret(String name) {
        return objects.stream()
                .filter(object -> object instanceof Secret
                        && object.getMetadata().getName().equals(name))
                .map(Secret.class::cast)
                .findFirst();
    }

    /** The Service of this name, if it names the KVCluster as its owner. Copied labels are not enough. */
    public Optional<Service> ownService(String name) {
        return owned(Service.class)
                .filter(service -> service.getMetadata().getName().equals(name)
                        && !service.getMetadata().getOwnerReferences().isEmpty())
                .findFirst();
    }

    public Optional<PodSeen> pod(String name) {
        return pods.stream().filter(pod -> pod.name().equals(name)).findFirst();
    }

    /** The volume claim of this pod; empty if there is none, or it is being deleted. */
    public Optional<ClaimSeen> claim(String pod) {
        return claims.stream()
                .filter(claim -> claim.name().equals(ClusterRef.claimOf(pod)))
                .findFirst();
    }

    /** Whether the claim of this pod was deleted, and stays only for as long as the pod uses it. */
    public boolean isLosingClaim(String pod) {
        return objects.stream()
                .anyMatch(object -> object instanceof PersistentVolumeClaim
                        && object.getMetadata().getName().equals(ClusterRef.claimOf(pod)));
    }

    /** The member with this id as the authority's leader sees it; empty if gossip has forgotten the member. */
    public Optional<MemberReport> member(String id) {
        return leader().stream()
                .flatMap(pod -> ((Answered) pod.answer()).members().stream())
                .filter(member -> member.id().equals(id))
                .findFirst();
    }

    /** The moves that have begun and not ended. */
    public List<TransitionReport.Move> moves() {
        return transitions().map(TransitionReport::moves).orElse(List.of());
    }

    public Stream<StatefulSet> statefulSets() {
        return owned(StatefulSet.class);
    }

    /** The reports of all nodes that answered. */
    public Stream<NodeReport> reports() {
        return pods.stream().flatMap(pod -> pod.answer().heard().stream());
    }

    public Stream<Answered> answers() {
        return pods.stream()
                .flatMap(pod -> pod.answer() instanceof Answered answered ? Stream.of(answered) : Stream.empty());
    }

    /**
     * The pod whose node says that it leads the authority. If there is none, the observed members and ring may be out
     * of date.
     */
    public Optional<PodSeen> leader() {
        return pods.stream()
                .filter(pod -> pod.answer() instanceof Answered answered && answered.leads() && answered.ring() != null)
                .max(Comparator.comparingLong(
                        pod -> pod.answer().heard().orElseThrow().epoch()));
    }

    /** The change log as the authority's leader reports it. The polled answers of other nodes may have older points. */
    public Optional<ChangeLogReport> changeLog() {
        return leader().flatMap(pod -> pod.answer().heard()).map(NodeReport::changeLog);
    }

    /**
     * The newest report from the nodes about shard placement: which nodes are to hold shards, and which moves are
     * running. Empty if no node answers, or if all run a release that cannot move shards.
     */
    public Optional<TransitionReport> transitions() {
        TransitionReport newest = null;
        for (PodSeen pod : pods) {
            if (pod.answer() instanceof Answered answer) {
                TransitionReport next = answer.transitions();
                if (next != null && (newest == null || next.epoch() + (answer.leads() ? 1 : 0) > newest.epoch())) {
                    newest = next;
                }
            }
        }
        return Optional.ofNullable(newest);
    }

    public Observed advised(Advice given) {
        return new Observed(
                cluster, generation, spec, status, objects, pods, claims, ring, session, refusals, given, keys);
    }

    Observed withObjects(List<HasMetadata> more) {
        return new Observed(
                cluster,
                generation,
                spec,
                status,
                Stream.concat(objects.stream(), more.stream()).toList(),
                pods,
                claims,
                ring,
                session,
                refusals,
                advice,
                keys);
    }

    Observed explained(SortedMap<String, String> why) {
        return new Observed(cluster, generation, spec, status, objects, pods, claims, ring, session, why, advice, keys);
    }

    /** Whether this pod is missing because the API server refuses to create it. */
    public boolean isRefused(String pod) {
        return refusals.containsKey(setOf(pod));
    }

    /** Why this pod does not exist, as the end of a sentence in the status. */
    public String absence(String pod) {
        return isRefused(pod) ? "cannot be created: " + refusals.get(setOf(pod)) : "does not exist yet";
    }

    private static String setOf(String pod) {
        return pod.substring(0, pod.lastIndexOf('-'));
    }

    /** The admin door of the node at this address. */
    public NodeAdmin.Door door(String address, int port) {
        return new NodeAdmin.Door(address, port, token(), trust());
    }

    public Trust trust() {
        return keys.trust(claims);
    }

    /** The bearer token of the nodes' admin API; empty while its Secret does not exist. */
    public String token() {
        return token(cluster, objects);
    }

    static String token(ClusterRef cluster, List<HasMetadata> objects) {
        return objects.stream()
                .filter(object -> object instanceof Secret
                        && object.getMetadata().getName().equals(cluster.adminSecret())
                        && cluster.owns(object))
                .flatMap(secret -> Stream.ofNullable(((Secret) secret).getData()))
                .flatMap(content -> Stream.ofNullable(content.get(AdminSecret.TOKEN)))
                .map(token -> new String(Base64.getDecoder().decode(token), StandardCharsets.UTF_8))
                .findFirst()
                .orElse("");
    }

    /**
     * The settings from which the pods of a zone were last made. They are read from the ConfigMap, else from the
     * StatefulSet of the zone, else from the StatefulSet of another zone.
     */
    public Optional<ZoneSettings> zoneSettings(String zone) {
        return Stream.of(
                        configMap().map(map -> ZoneSettings.read(map, NodeConfigMap.zoneSettingsKey(zone))),
                        configMap().map(map -> ZoneSettings.read(map, NodeConfigMap.ZONE_SETTINGS)),
                        statefulSet(zone).stream().map(ZoneSettings::read),
                        statefulSets().map(ZoneSettings::read))
                .flatMap(places -> places)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /**
     * Whether every StatefulSet makes pods from the settings that the ConfigMap holds for its zone, and the StatefulSet
     * controller has seen its latest change.
     */
    public boolean hasSettingsEverywhere() {
        return statefulSets().allMatch(set -> {
            String zone = set.getMetadata().getLabels().get(ClusterRef.ZONE);
            return zone == null
                    || (revision(set).isPresent() && zoneSettings(zone).equals(ZoneSettings.read(set)));
        });
    }

    /** The nodes' settings files in the ConfigMap, by key. */
    public SortedMap<String, String> settingsFiles() {
        var files = new TreeMap<String, String>();
        configMap().forEach(files::putAll);
        files.keySet().removeIf(key -> !NodeConfigMap.isFile(key));
        return files;
    }

    /**
     * The settings from which this pod was made. Empty if the template of its StatefulSet has changed since, because
     * the former settings are not stored.
     */
    public Optional<ZoneSettings> madeFrom(PodSeen pod) {
        return statefulSet(pod.place().zone())
                .filter(set -> pod.revision() != null && revision(set).equals(Optional.of(pod.revision())))
                .flatMap(ZoneSettings::read);
    }

    /**
     * The revision of the StatefulSet's template from which the next pods of this zone are made. Empty until the
     * StatefulSet controller has seen the latest change, and while the StatefulSet is made anew.
     */
    public Optional<String> revision(String zone) {
        return statefulSet(zone)
                .filter(_ -> contents(NodeConfigMap.FORMER_SET + zone).isEmpty())
                .flatMap(Observed::revision);
    }

    /** The ConfigMap's notes of the StatefulSets that are being made anew, by zone. */
    public Map<String, String> formerSets() {
        return configMap()
                .flatMap(contents -> contents.entrySet().stream())
                .filter(entry -> entry.getKey().startsWith(NodeConfigMap.FORMER_SET))
                .collect(Collectors.toMap(
                        entry -> entry.getKey().substring(NodeConfigMap.FORMER_SET.length()), Map.Entry::getValue));
    }

    private static Optional<String> revision(StatefulSet set) {
        return Optional.ofNullable(set.getStatus())
                .filter(status -> Objects.equals(
                        status.getObservedGeneration(), set.getMetadata().getGeneration()))
                .map(status -> status.getUpdateRevision());
    }

    public Optional<StatefulSet> statefulSet(String zone) {
        return statefulSets()
                .filter(set -> set.getMetadata().getName().equals(cluster.statefulSet(zone)))
                .findFirst();
    }

    /**
     * The last valid spec as JSON, as stored in the ConfigMap. The operator follows it while the present one breaks a
     * rule.
     */
    public Optional<String> acceptedSpec() {
        return contents(NodeConfigMap.ACCEPTED);
    }

    /**
     * The same observed state, but with another spec. Used to follow the last valid spec while the present one is
     * invalid.
     */
    public Observed goingBy(KVClusterSpec other) {
        return new Observed(
                cluster, generation, other, status, objects, pods, claims, ring, session, refusals, advice, keys);
    }

    /**
     * The settings that running nodes have accepted without a restart, as stored in the ConfigMap. A null value means
     * the setting's default.
     */
    public Map<String, @Nullable String> liveSettings() {
        return contents(NodeConfigMap.LIVE).map(Observed::readSettings).orElseGet(Map::of);
    }

    private static Map<String, @Nullable String> readSettings(String json) {
        try {
            var settings = new TreeMap<String, @Nullable String>();
            Map<?, ?> read = Serialization.unmarshal(json, Map.class);
            read.forEach((name, value) -> settings.put(String.valueOf(name), value == null ? null : value.toString()));
            return Collections.unmodifiableMap(settings);
        } catch (RuntimeException e) {
            // The JSON in the ConfigMap is unreadable, as after a bad edit. It is rebuilt from the nodes' reports.
            return Map.of();
        }
    }

    /** The bootstrap document as JSON, exactly as stored in the ConfigMap. */
    public Optional<String> documentText() {
        return contents(NodeConfigMap.DOCUMENT);
    }

    public Optional<BootstrapDocument> document() {
        return documentText().flatMap(Observed::readDocument);
    }

    private static Optional<BootstrapDocument> readDocument(String json) {
        try {
            return Optional.of(Serialization.unmarshal(json, BootstrapDocument.class));
        } catch (RuntimeException e) {
            // The bootstrap document in the ConfigMap is unreadable, as after a bad edit. The operator then
            // reconstructs it from the reports of the running nodes.
            return Optional.empty();
        }
    }

    private Optional<String> contents(String key) {
        return configMap()
                .flatMap(contents -> Stream.ofNullable(contents.get(key)))
                .findFirst();
    }

    private Stream<Map<String, String>> configMap() {
        return owned(ConfigMap.class)
                .filter(map -> map.getMetadata().getName().equals(cluster.configMap()))
                .flatMap(map -> Stream.ofNullable(map.getData()));
    }

    private <T extends HasMetadata> Stream<T> owned(Class<T> type) {
        return objects.stream().filter(type::isInstance).map(type::cast).filter(cluster::owns);
    }

    /** Leaves out the objects, because Secrets are among them. */
    @Override
    public String toString() {
        return cluster + " at generation " + generation;
    }
}
