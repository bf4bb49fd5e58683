package dev.kvorum.operator.users.plan;

import dev.kvorum.crds.spec.Security;
import dev.kvorum.crds.spec.Storage;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.spec.Identity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the last pass over a KVCluster has observed, as far as it concerns users. It stays equal while that does.
 *
 * @param clusterId empty before the founding, and if the volumes hold data of several clusters
 * @param keepsVolumes whether the volumes outlive the KVCluster
 * @param buckets those that the nodes report
 * @param live the admin doors of the nodes that may serve clients, by pod
 * @param leader the pod whose node leads the authority
 * @param tls empty unless all nodes can speak TLS
 */
public record ClusterSeen(
        ClusterRef ref,
        String clusterId,
        boolean isPaused,
        boolean keepsVolumes,
        List<Security.UserNamespace> grants,
        Set<String> buckets,
        SortedMap<String, Door> live,
        Optional<String> leader,
        Optional<Tls> tls) {

    public static ClusterSeen of(Observed seen, int adminPort) {
        String clusterId = Identity.of(seen) instanceof Identity.Known(String id) ? id : "";
        return new ClusterSeen(
                seen.cluster(),
                clusterId,
                seen.spec().paused(),
                seen.spec().storage().whenDeleted() == Storage.Policy.RETAIN,
                Security.of(seen.spec()).userNamespaces(),
                seen.reports()
                        .flatMap(report -> report.buckets().stream())
                        .map(BootstrapDocument.Bucket::name)
                        .collect(Collectors.toSet()),
                live(seen, adminPort),
                seen.leader().filter(_ -> !clusterId.isEmpty()).map(PodSeen::name),
                tls(seen));
    }

    /** With a bucket that has just been created, and that the nodes have yet to report. */
    public ClusterSeen with(String bucket) {
        Set<String> all = Stream.concat(buckets.stream(), Stream.of(bucket)).collect(Collectors.toSet());
        return new ClusterSeen(ref, clusterId, isPaused, keepsVolumes, grants, all, live, leader, tls);
    }

    /** A node that the operator cannot reach may still serve clients. So it counts while another sees it alive. */
    private static SortedMap<String, Door> live(Observed seen, int adminPort) {
        Set<String> alive = seen.answers()
                .flatMap(answer -> answer.members().stream())
                .filter(MemberReport::isAlive)
                .map(MemberReport::name)
                .collect(Collectors.toSet());
        var doors = new TreeMap<String, Door>();
        for (PodSeen pod : seen.pods()) {
            boolean serves = pod.answer()
                    .heard()
                    .filter(report -> report.state() == NodeReport.State.READY)
                    .isPresent();
            boolean isOut = pod.answer()
                    .heard()
                    .filter(report -> report.isEmpty() || report.state() == NodeReport.State.FENCED)
                    .isPresent();
            if (pod.address() != null && !isOut && (serves || alive.contains(pod.name()))) {
                doors.put(pod.name(), seen.door(pod.address(), adminPort));
            }
        }
        return doors;
    }

    private static Optional<Tls> tls(Observed seen) {
        if (seen.reports().findAny().isEmpty()
                || seen.pods().stream().anyMatch(pod -> pod.answer().lacksKeys())) {
            return Optional.empty();
        }
        return seen.secret(seen.cluster().keysSecret())
                .filter(seen.cluster()::owns)
                .map(ClusterSecrets::files)
                .filter(files -> files.containsKey("tls.crt"))
                .map(files -> new Tls(
                        new String(files.getOrDefault(ClusterSecrets.CA_BUNDLE, new byte[0]), StandardCharsets.UTF_8)));
    }

    /** The doors speak TLS. {@code caBundle} is empty if the supplied certificate came without its CA. */
    public record Tls(String caBundle) {}
}
