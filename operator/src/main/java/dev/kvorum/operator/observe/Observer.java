package dev.kvorum.operator.observe;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Topology.Place;
import dev.kvorum.operator.desired.monitor.ServiceMonitor;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.node.Sessions;
import dev.kvorum.operator.node.Trust;
import dev.kvorum.operator.observe.NodeWatch.Pace;
import dev.kvorum.operator.observe.host.HostNote;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the present state of one KVCluster from the caches of Kubernetes objects and from the nodes' last answers to
 * polling.
 */
@Singleton
public class Observer {

    /** Types of the Kubernetes objects that the operator creates for a KVCluster. */
    public static final List<Class<? extends HasMetadata>> OWNED = List.of(
            StatefulSet.class,
            Service.class,
            ConfigMap.class,
            Secret.class,
            ServiceAccount.class,
            PodDisruptionBudget.class,
            NetworkPolicy.class);

    /** Those of them that the operator lists and watches. */
    public static final List<Class<? extends HasMetadata>> WATCHED =
            OWNED.stream().filter(type -> type != Secret.class).toList();

    private final SecretCache secrets = new SecretCache();
    private final NodeWatch nodes;
    private final OperatorSettings settings;
    private final Sessions sessions;
    private final Advisor advisor;

    @Inject
    public Observer(NodeWatch nodes, OperatorSettings settings, Sessions sessions, Advisor advisor) {
        this.advisor = advisor;
        this.nodes = nodes;
        this.settings = settings;
        this.sessions = sessions;
    }

    /** Throws Fabric8's {@code KubernetesClientException} if the cluster's own Secrets cannot be read. */
    public Observed observe(KVCluster resource, ClusterView view, Instant now) {
        ClusterRef cluster = ClusterRef.of(resource);
        SecretCache.Reading reading = secrets.of(resource, view, now);
        List<HasMetadata> objects = objects(view, cluster, reading.secrets());
        List<ClaimSeen> claims = claims(view, cluster);
        List<PodSeen> pods = pods(
                resource, view, Observed.token(cluster, objects), reading.keys().trust(claims), claims);
        var seen = new Observed(
                cluster,
                resource.getMetadata().getGeneration(),
                resource.getSpec(),
                resource.getStatus(),
                objects,
                pods,
                claims,
                ring(pods),
                session(resource.getStatus(), pods, claims),
                new TreeMap<>(),
                Advice.NONE,
                reading.keys());
        return advisor.advise(resource, seen, now);
    }

    /** Makes the next pass read the Secrets again. Called before one is written, since its answer may be lost. */
    public void forgetSecrets(ClusterRef cluster) {
        secrets.forget(cluster);
    }

    private static List<HasMetadata> objects(ClusterView view, ClusterRef cluster, List<Secret> secrets) {
        List<HasMetadata> objects = new ArrayList<>(secrets);
        WATCHED.forEach(type -> view.labelled(type, cluster).forEach(objects::add));
        view.labelled(PersistentVolumeClaim.class, cluster)
                .filter(claim -> claim.getMetadata().getDeletionTimestamp() != null)
                .forEach(objects::add);
        return objects;
    }

    /**
     * Gives the autoscaler the cluster's size and settings at the end of a pass. If {@code situation} is empty,
     * sampling of the cluster's load stops.
     */
    public void sample(Observed seen, Optional<Situation> situation) {
        advisor.sample(seen, situation);
    }

    /** Adds to the observed state what this ring change would cost. Blocks until the nodes have answered. */
    public Observed estimate(Observed seen, RingOrder.Change change) {
        return advisor.estimate(seen, change);
    }

    /** Adds to the observed state which of these buckets have no key. Blocks until a node has answered. */
    public Observed findEmpty(Observed seen, Set<String> buckets) {
        return buckets.isEmpty() ? seen : advisor.findEmpty(seen, buckets);
    }

    /**
     * Completes an observation before planning. Desired objects that the cache lacks are looked up at the API server,
     * and events are read to find out why pods are missing.
     */
    public Observed complete(Observed seen, List<HasMetadata> wanted, ClusterView view) {
        List<HasMetadata> found = wanted.stream()
                .filter(object -> !(object instanceof Secret || object instanceof ServiceMonitor)
                        && seen.object(object).isEmpty())
                .flatMap(object -> view.live(object).stream())
                .toList();
        Observed whole = found.isEmpty() ? seen : seen.withObjects(found);
        return MonitorLookup.complete(whole.explained(Refusals.of(whole, view)), view);
    }

    private List<PodSeen> pods(
            KVCluster resource, ClusterView view, String token, Trust trust, List<ClaimSeen> claims) {
        ClusterRef cluster = ClusterRef.of(resource);
        List<Pod> pods = view.labelled(Pod.class, cluster).toList();
        Map<String, NodeAnswer> answers = nodes.watch(cluster, doors(pods, token, trust), pace(resource.getStatus()));
        NodeAnswer noAddress = new NodeAnswer.Silent("has no address");
        return pods.stream()
                .flatMap(pod -> place(cluster, pod).stream()
                        .map(place -> PodSeen.of(
                                pod,
                                place,
                                answers.getOrDefault(pod.getMetadata().getName(), noAddress),
                                () -> cordonedHost(place, claims, view))))
                .sorted(Comparator.comparing(PodSeen::name))
                .toList();
    }

    private static Optional<String> cordonedHost(Place place, List<ClaimSeen> claims, ClusterView view) {
        return claims.stream()
                .filter(claim -> claim.place().equals(place))
                .flatMap(claim -> claim.host().stream())
                .filter(note -> Machines.isCordoned(note.host(), view))
                .map(HostNote::host)
                .findFirst();
    }

    private Map<String, Door> doors(List<Pod> pods, String token, Trust trust) {
        var doors = new TreeMap<String, Door>();
        for (Pod pod : pods) {
            String address = pod.getStatus() == null ? null : pod.getStatus().getPodIP();
            if (address != null && pod.getMetadata().getDeletionTimestamp() == null) {
                doors.put(pod.getMetadata().getName(), new Door(address, settings.adminPort(), token, trust));
            }
        }
        return doors;
    }

    private static List<ClaimSeen> claims(ClusterView view, ClusterRef cluster) {
        return view.labelled(PersistentVolumeClaim.class, cluster)
                .filter(claim -> claim.getMetadata().getDeletionTimestamp() == null)
                .flatMap(claim -> place(cluster, claim).stream().map(place -> ClaimSeen.of(claim, place)))
                .sorted(Comparator.comparing(ClaimSeen::name))
                .toList();
    }

    /**
     * Zone and ordinal of a pod or volume claim. Empty if its name does not fit its zone label: somebody else created
     * it with the labels of this KVCluster.
     */
    private static Optional<Place> place(ClusterRef cluster, HasMetadata object) {
        String zone = object.getMetadata().getLabels().get(ClusterRef.ZONE);
        String name = object.getMetadata().getName();
        int dash = name.lastIndexOf('-');
        if (zone == null || !name.substring(dash + 1).matches("[0-9]{1,4}")) {
            return Optional.empty();
        }
        int ordinal = Integer.parseInt(name.substring(dash + 1));
        return name.equals(cluster.pod(zone, ordinal)) || name.equals(cluster.claim(zone, ordinal))
                ? Optional.of(new Place(zone, ordinal))
                : Optional.empty();
    }

    private static Pace pace(@Nullable KVClusterStatus status) {
        if (status != null && !status.rebuilds().isEmpty()) {
            // Poll slowly while a node copies its shards. Each copied shard raises the ring's epoch, which the
            // KVCluster's status shows, so frequent polls would cause frequent status writes.
            return Pace.AT_REST;
        }
        return Stream.ofNullable(status)
                        .flatMap(last -> last.conditions().stream())
                        .anyMatch(condition -> condition.type().equals("Progressing")
                                && condition.status().equals("False"))
                ? Pace.AT_REST
                : Pace.SETTLING;
    }

    /**
     * This operator's session with the authority. It is looked up by the cluster id found on the nodes, on the volume
     * claims or in the KVCluster's status. If these ids differ, the first is used; the operator then changes nothing
     * anyway.
     */
    private Session session(@Nullable KVClusterStatus status, List<PodSeen> pods, List<ClaimSeen> claims) {
        Stream<@Nullable String> named = Stream.of(
                        pods.stream()
                                .flatMap(pod -> pod.answer().heard().stream())
                                .map(NodeReport::clusterId),
                        claims.stream().map(ClaimSeen::clusterId),
                        Stream.ofNullable(status).map(KVClusterStatus::clusterId))
                .flatMap(names -> names);
        return named.flatMap(Stream::ofNullable).findFirst().map(sessions::of).orElseGet(Session.None::new);
    }

    private static Optional<RingReport> ring(List<PodSeen> pods) {
        return pods.stream()
                .flatMap(pod -> pod.answer() instanceof NodeAnswer.Answered answered
                        ? Stream.ofNullable(answered.ring())
                        : Stream.empty())
                .max(Comparator.comparingLong(RingReport::epoch));
    }
}
