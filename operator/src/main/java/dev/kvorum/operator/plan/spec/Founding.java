package dev.kvorum.operator.plan.spec;

import dev.kvorum.crds.spec.Bucket;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.spec.RedisConfig;
import dev.kvorum.crds.spec.Zone;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Doors;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Node;
import dev.kvorum.operator.node.BootstrapDocument.Ports;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the bootstrap document from the spec and the ids that the nodes report. */
public final class Founding {

    private static final int GENERATION = 1;
    private static final int MAX_VOTERS = 5;

    private Founding() {}

    /**
     * The bootstrap document of a new cluster. {@code reports} holds the report of each of its first nodes, by the name
     * of its pod.
     */
    public static BootstrapDocument document(
            ClusterRef cluster, KVClusterSpec spec, Topology topology, Map<String, NodeReport> reports, int adminPort) {
        List<Node> nodes = topology.places().stream()
                .map(place -> {
                    String pod = cluster.pod(place.zone(), place.ordinal());
                    Zone pool = pool(spec, place.zone());
                    return new Node(
                            Objects.requireNonNull(reports.get(pod)).id(),
                            pod,
                            pool.domain(),
                            pool.weightOfNode(),
                            cluster.host(pod),
                            ports(adminPort));
                })
                .toList();
        return document(cluster.uid(), spec, spec.shards(), spec.replication().factor(), nodes, buckets(spec));
    }

    private static Zone pool(KVClusterSpec spec, String name) {
        return spec.zones().stream()
                .filter(pool -> pool.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Reconstructs the bootstrap document of a running cluster if the stored one is lost. Members, shards and buckets
     * come from the nodes' reports, the rest from the spec.
     */
    static BootstrapDocument rebuilt(KVClusterSpec spec, RingReport ring, NodeReport accepted) {
        return document(ring.clusterId(), spec, ring.shards(), ring.factor(), ring.nodes(), accepted.buckets());
    }

    /**
     * The buckets of a new cluster in the format of the nodes' admin API. An unlisted {@code default} is its Redis,
     * unless the spec leads Redis clients to other buckets.
     */
    static List<BootstrapDocument.Bucket> buckets(KVClusterSpec spec) {
        boolean hasNumbers = spec.allBuckets().stream().anyMatch(bucket -> bucket.database() != null);
        Bucket first = hasNumbers ? Bucket.quorumNamed(Bucket.DEFAULT) : Bucket.shardedRedisNamed(Bucket.DEFAULT);
        return buckets(spec, List.of(bucket(first, spec)));
    }

    /**
     * The buckets that the spec asks of a cluster that has these. An unlisted {@code default} stays as it is, except
     * that it follows {@code spec.replication}.
     */
    static List<BootstrapDocument.Bucket> buckets(KVClusterSpec spec, Collection<BootstrapDocument.Bucket> held) {
        List<BootstrapDocument.Bucket> listed =
                spec.allBuckets().stream().map(bucket -> bucket(bucket, spec)).toList();
        Stream<BootstrapDocument.Bucket> implied = held.stream()
                .filter(bucket -> bucket.name().equals(Bucket.DEFAULT) && !lists(spec, Bucket.DEFAULT))
                .map(bucket -> bucket.yieldingTo(listed))
                .map(bucket -> bucket.mode().equals(word(Bucket.Mode.LEADER))
                        ? bucket
                        : bucket.withLevels(
                                spec.replication().read().getValue(),
                                spec.replication().write().getValue()));
        return Stream.concat(implied, listed.stream()).toList();
    }

    /**
     * The document with the buckets of a backup. They have their stored settings unless the spec lists them, so that
     * the manifest of a lost cluster need not repeat them. All begin with their stored database numbers, which change
     * only as in any running cluster ({@link DatabaseMoves}).
     *
     * @param stored without {@code default} if the nodes are too old to report it, in whose release it had quorums
     */
    public static BootstrapDocument restoring(
            BootstrapDocument plain, KVClusterSpec spec, List<BootstrapDocument.Bucket> stored) {
        Stream<BootstrapDocument.Bucket> unlisted = stored.stream()
                .filter(bucket -> !bucket.name().equals(Bucket.DEFAULT) && !lists(spec, bucket.name()))
                .map(bucket -> bucket.withLevels(
                        fitting(bucket.read(), plain.factor()), fitting(bucket.write(), plain.factor())));
        if (named(stored, Bucket.DEFAULT).isEmpty()) {
            var asked = buckets(spec, List.of(bucket(Bucket.quorumNamed(Bucket.DEFAULT), spec)));
            return plain.with(Stream.concat(asked.stream(), unlisted).toList());
        }
        Stream<BootstrapDocument.Bucket> asked = buckets(spec, stored).stream()
                .map(bucket -> named(stored, bucket.name())
                        .map(former -> bucket.continuing(former).withDatabase(former.database()))
                        .orElseGet(bucket::withoutDatabase));
        return plain.with(Stream.concat(asked, unlisted).toList());
    }

    private static Optional<BootstrapDocument.Bucket> named(List<BootstrapDocument.Bucket> buckets, String name) {
        return buckets.stream().filter(bucket -> bucket.name().equals(name)).findFirst();
    }

    /** The restored cluster may have fewer replicas than a stored number asks for. */
    private static Object fitting(Object level, int factor) {
        return Levels.replicas(level, factor).orElse(0) > factor ? "all" : level;
    }

    private static boolean lists(KVClusterSpec spec, String name) {
        return spec.allBuckets().stream().anyMatch(bucket -> bucket.name().equals(name));
    }

    /** A bucket without a read or write quorum of its own gets that of the whole cluster, except in leader mode. */
    private static BootstrapDocument.Bucket bucket(Bucket bucket, KVClusterSpec spec) {
        return bucket(
                bucket,
                level(bucket.read(), spec.replication().read()),
                level(bucket.write(), spec.replication().write()));
    }

    /**
     * Chooses the first voters of the authority, and returns their ids. It takes the largest odd number of nodes up to
     * five, from each zone in turn.
     */
    static List<String> voters(List<Node> nodes) {
        int count = Math.min(MAX_VOTERS, nodes.size() - (nodes.size() + 1) % 2);
        var byZone = new TreeMap<String, List<Node>>();
        nodes.forEach(node ->
                byZone.computeIfAbsent(node.zone(), zone -> new ArrayList<>()).add(node));
        var voters = new ArrayList<String>();
        for (int round = 0; voters.size() < count; round++) {
            for (List<Node> zone : byZone.values()) {
                if (round < zone.size() && voters.size() < count) {
                    voters.add(zone.get(round).id());
                }
            }
        }
        return voters;
    }

    private static BootstrapDocument document(
            String clusterId,
            KVClusterSpec spec,
            int shards,
            int factor,
            List<Node> nodes,
            List<BootstrapDocument.Bucket> buckets) {
        return new BootstrapDocument(
                clusterId,
                GENERATION,
                shards,
                factor,
                spec.replication().read().getValue(),
                spec.replication().write().getValue(),
                word(spec.replication().durability()),
                nodes,
                voters(nodes),
                buckets,
                null);
    }

    static BootstrapDocument.Bucket bucket(Bucket bucket, Object read, Object write) {
        boolean isLed = bucket.mode() == Bucket.Mode.LEADER;
        String maxBytes = bucket.maxBytes();
        var policy = Objects.requireNonNullElse(bucket.evictionPolicy(), Bucket.EvictionPolicy.ALLKEYS_LRU);
        return new BootstrapDocument.Bucket(
                bucket.name(),
                word(bucket.mode()),
                word(bucket.conflict()),
                isLed ? "quorum" : read,
                isLed ? "quorum" : write,
                bucket.sloppy(),
                bucket.database(),
                unless(false, bucket.oneSlot()),
                unless(false, bucket.splitTransactions()),
                unless(Bucket.PAIR_STANDARD_BYTES, bucket.maxPairBytes()),
                unless(false, bucket.scripts()),
                maxBytes == null
                        ? null
                        : Quantity.getAmountInBytes(new Quantity(maxBytes)).longValue(),
                maxBytes == null ? null : word(policy).replace('_', '-'),
                unless(false, bucket.redis()),
                unless(false, bucket.crossSlot()),
                bucket.pipelineOrder() == Bucket.PipelineOrder.KEY ? "key" : null,
                unless(RedisConfig.NONE, bucket.config()),
                null);
    }

    private static <T> @Nullable T unless(T standard, @Nullable T value) {
        return standard.equals(value) ? null : value;
    }

    private static Object level(@Nullable IntOrString own, IntOrString standard) {
        return Objects.requireNonNullElse(own, standard).getValue();
    }

    private static Ports ports(int adminPort) {
        return new Ports(Doors.HTTP.port(), Doors.RESP.port(), Doors.PEER.port(), Doors.MEMBERSHIP.port(), adminPort);
    }

    /** An enum constant as the nodes' admin API spells it: its name in lower case. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
