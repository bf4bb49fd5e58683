package dev.kvorum.charts.stand;

import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.CopyReport;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.NodeReport.State;
import dev.kvorum.operator.node.RingAdmin;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.node.UserAdmin;
import dev.kvorum.operator.node.UserDocument;
import dev.kvorum.operator.node.UserReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Fakes one healthy store node per address. A node is empty until the operator sends it the bootstrap document, and
 * ready from then on. Nodes of one cluster see each other alive, and name the first voter as the leader.
 */
final class StandNodes implements NodeAdmin, UserAdmin {

    private final Map<String, String> podByAddress = new ConcurrentHashMap<>();
    private final Map<String, BootstrapDocument> documents = new ConcurrentHashMap<>();
    private final Map<String, StandAuthority> authorities = new ConcurrentHashMap<>();

    final StandJobs jobs;

    StandNodes(StandJobs jobs) {
        this.jobs = jobs;
    }

    void run(String address, String pod) {
        podByAddress.put(address, pod);
    }

    boolean isFounded(String pod) {
        return documents.containsKey(pod);
    }

    @Override
    public NodeReport node(Door door) {
        String pod = pod(door);
        BootstrapDocument document = documents.get(pod);
        return new NodeReport(
                id(pod),
                pod,
                "zone",
                document == null ? State.EMPTY : State.READY,
                null,
                document == null ? null : document.clusterId(),
                document == null ? 0 : 1,
                document == null ? null : hash(document),
                "0.1.0",
                document == null ? 0 : document.shards(),
                document == null ? 0 : document.factor(),
                document == null ? List.of() : authority(document).buckets(),
                List.of(),
                document == null ? List.of() : ids(document),
                true,
                false,
                null,
                0,
                Map.of(),
                0,
                jobs.keys(pod),
                null,
                null,
                null);
    }

    @Override
    public List<MemberReport> members(Door door) {
        BootstrapDocument document = document(door);
        return document.nodes().stream()
                .filter(node -> documents.containsKey(node.name()))
                .map(node -> member(node, document.voters()))
                .toList();
    }

    private static MemberReport member(Node node, List<String> voters) {
        return new MemberReport(
                node.id(),
                node.name(),
                "alive",
                voters.contains(node.id()),
                voters.getFirst().equals(node.id()),
                false,
                "active",
                null);
    }

    @Override
    public CopyReport copying(Door door) {
        throw new AssertionError("only a node that recovers is asked");
    }

    @Override
    public Optional<TransitionReport> transitions(Door door) {
        return Optional.empty();
    }

    @Override
    public RingAdmin resizing() {
        return new FixedRing();
    }

    @Override
    public RingReport ring(Door door) {
        BootstrapDocument document = document(door);
        List<String> ids = ids(document);
        return new RingReport(
                document.clusterId(),
                1,
                hash(document),
                document.shards(),
                document.factor(),
                document.nodes(),
                IntStream.range(0, document.shards())
                        .mapToObj(shard -> RingReport.Row.whole(shard, replicas(ids, shard, document.factor())))
                        .toList());
    }

    @Override
    public long openSession(Door door, String operator) {
        return authority(document(door)).openSession();
    }

    @Override
    public void declareBucket(Door door, long session, BootstrapDocument.Bucket bucket) {
        authority(document(door)).declare(session, bucket);
    }

    @Override
    public void alterBucket(Door door, long session, BootstrapDocument.Bucket bucket) {
        authority(document(door)).alter(session, bucket);
    }

    @Override
    public void changeSettings(Door door, Map<String, @Nullable String> settings) {
        throw new NodeAdminException(door + " can change no setting while it runs", 404);
    }

    @Override
    public void found(Door door, BootstrapDocument document) {
        documents.put(pod(door), document);
    }

    @Override
    public Optional<List<UserReport>> users(Door door) {
        return Optional.of(authority(document(door)).users());
    }

    @Override
    public UserReport putUser(Door door, long session, String name, UserDocument user) {
        return authority(document(door)).put(name, user);
    }

    @Override
    public void deleteUser(Door door, long session, String name) {
        authority(document(door)).delete(name);
    }

    List<String> userNames() {
        return authorities.values().stream()
                .flatMap(authority -> authority.users().stream())
                .map(UserReport::name)
                .toList();
    }

    private BootstrapDocument document(Door door) {
        BootstrapDocument document = documents.get(pod(door));
        if (document == null) {
            throw new NodeAdminException(door + " was not founded", 404);
        }
        return document;
    }

    private StandAuthority authority(BootstrapDocument document) {
        return authorities.computeIfAbsent(document.clusterId(), id -> new StandAuthority(document.buckets()));
    }

    private String pod(Door door) {
        String pod = podByAddress.get(door.host());
        if (pod == null) {
            throw new NodeAdminException(door + " does not answer", 0);
        }
        return pod;
    }

    private static List<String> replicas(List<String> ids, int shard, int factor) {
        return IntStream.range(0, factor)
                .mapToObj(replica -> ids.get((shard + replica) % ids.size()))
                .toList();
    }

    private static List<String> ids(BootstrapDocument document) {
        return document.nodes().stream().map(Node::id).toList();
    }

    private static String hash(BootstrapDocument document) {
        return "%016x".formatted(document.hashCode());
    }

    private static String id(String pod) {
        return "%08x".formatted(pod.hashCode()).repeat(5);
    }
}
