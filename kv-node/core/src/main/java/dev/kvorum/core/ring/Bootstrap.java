package dev.kvorum.core.ring;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The bootstrap document, from which a cluster is founded. A node accepts one such document and never another. The
 * first ring is computed from it alone. Nodes, voters and buckets may be written in any order: they are kept sorted.
 *
 * @param generation 1 at the start; grows with each recovery by force
 * @param shards a power of two from 1 to 16,384
 * @param factor how many replicas each shard has (N), at most the number of nodes
 * @param read the cluster's default read level. Nodes do not use it, because every bucket has a read level of its own
 * @param write the cluster's default write level. Nodes do not use it, because every bucket has a write level of its
 *     own
 * @param nodes in order of zone and name
 * @param voters the authority's first voters: 1, 3 or 5, in order of id
 * @param buckets in order of their numbers: those of the origin, then the others by name. One is {@code default}
 * @param origin null if the cluster begins empty
 */
public record Bootstrap(
        String clusterId,
        long generation,
        int shards,
        int factor,
        Level read,
        Level write,
        Durability durability,
        List<RingNode> nodes,
        List<NodeId> voters,
        List<BucketSettings> buckets,
        @Nullable Origin origin) {

    /** The bucket that is used by requests which name none. */
    public static final String DEFAULT_BUCKET = "default";

    static final int MAX_REPLICAS = 9;
    private static final int FORM = 1;
    private static final int FORM_WITH_ORIGIN = 2;
    private static final int FORM_WITH_PRIVATE_BUCKETS = 3;
    static final int LEAST_NODE_BYTES = NodeId.BYTES + 17;

    /**
     * The backup that the first nodes load before they accept the document.
     *
     * @param lineage the ids of the backup's ancestors, and last that of its own cluster
     * @param backup its id, and with a recovery point also that, as {@code RestoreSource} writes them
     * @param buckets the names of the backup's buckets, by number
     * @param privateBuckets those with the mark, which they keep whatever else the document says of them
     * @param restoredAtMs the time of the restore, which is the least horizon of each shard; 0 while the nodes load
     */
    public record Origin(
            List<String> lineage, String backup, List<String> buckets, List<String> privateBuckets, long restoredAtMs) {

        /** In the year 4199, which leaves room in a timestamp. */
        private static final long LAST_MS = 1L << 46;

        public Origin {
            lineage = List.copyOf(lineage);
            buckets = List.copyOf(buckets);
            privateBuckets = List.copyOf(privateBuckets);
            Checks.require(!lineage.isEmpty(), "lineage", lineage, "name the cluster of the backup");
            lineage.forEach(id -> Checks.requireLabel("lineage", id));
            Checks.require(backup.matches("[\\w-]{1,63}"), "backup", backup, "use the id of a backup");
            Checks.requireRange("restoredAtMs", restoredAtMs, 0, LAST_MS);
        }

        public Origin at(long wallMs) {
            return new Origin(lineage, backup, buckets, privateBuckets, wallMs);
        }

        private static Origin read(WireReader in, int form) {
            return new Origin(
                    in.getList(1, WireReader::getText),
                    in.getText(),
                    in.getList(1, WireReader::getText),
                    form == FORM_WITH_PRIVATE_BUCKETS ? in.getList(1, WireReader::getText) : List.of(),
                    in.getVar());
        }

        private int form() {
            return privateBuckets.isEmpty() ? FORM_WITH_ORIGIN : FORM_WITH_PRIVATE_BUCKETS;
        }

        private Feature neededFeature() {
            return privateBuckets.isEmpty() ? Feature.BACKUPS : Feature.PRIVATE_BUCKETS;
        }

        private void write(WireWriter out) {
            out.putList(lineage, out::putText);
            out.putText(backup).putList(buckets, out::putText);
            if (!privateBuckets.isEmpty()) {
                out.putList(privateBuckets, out::putText);
            }
            out.putVar(restoredAtMs);
        }
    }

    public Bootstrap {
        nodes = nodes.stream().sorted(RingNode.ORDER).toList();
        voters = voters.stream().sorted().toList();
        List<String> marked = origin == null ? List.of() : origin.privateBuckets;
        buckets = buckets.stream()
                .map(bucket -> marked.contains(bucket.name()) ? bucket.asPrivate() : bucket)
                .sorted(byNumber(origin == null ? List.of() : origin.buckets))
                .toList();
        Checks.requireLabel("clusterId", clusterId);
        Checks.requireRange("generation", generation, 1, Long.MAX_VALUE);
        Checks.requireRange("shards", shards, 1, Slots.COUNT);
        Checks.require(Integer.bitCount(shards) == 1, "shards", shards, "use a power of two");
        requireReplicas(factor, read, write, nodes);
        requireDistinct("id", nodes, RingNode::id);
        requireDistinct("name", nodes, RingNode::name);
        requireVoters(nodes, voters);
        requireBuckets(factor, buckets);
        boolean isNew = origin == null || !origin.lineage.contains(clusterId);
        Checks.require(isNew, "clusterId", clusterId, "a restored cluster needs a new one");
    }

    /** The document of a cluster that begins empty. */
    public Bootstrap(
            String clusterId,
            long generation,
            int shards,
            int factor,
            Level read,
            Level write,
            Durability durability,
            List<RingNode> nodes,
            List<NodeId> voters,
            List<BucketSettings> buckets) {
        this(clusterId, generation, shards, factor, read, write, durability, nodes, voters, buckets, null);
    }

    public Bootstrap from(Origin backup) {
        return new Bootstrap(
                clusterId, generation, shards, factor, read, write, durability, nodes, voters, buckets, backup);
    }

    private static Comparator<BucketSettings> byNumber(List<String> numbered) {
        return Comparator.comparing(
                BucketSettings::name,
                Comparator.comparingInt(
                                (String name) -> numbered.contains(name) ? numbered.indexOf(name) : numbered.size())
                        .thenComparing(Comparator.naturalOrder()));
    }

    /**
     * Reads a bootstrap document in its binary form.
     *
     * @throws MalformedException when the bytes are no valid document
     */
    public static Bootstrap read(WireReader in) {
        int form = in.getByte();
        if (form < FORM || form > FORM_WITH_PRIVATE_BUCKETS) {
            throw new MalformedException("bootstrap document of form " + form + ", expected " + FORM);
        }
        try {
            return new Bootstrap(
                    in.getText(),
                    in.getVar(),
                    (int) in.getVar(),
                    (int) in.getVar(),
                    Level.parse(in.getText()),
                    Level.parse(in.getText()),
                    Durability.parse(in.getText()),
                    in.getList(LEAST_NODE_BYTES, RingNode::read),
                    in.getList(NodeId.BYTES, NodeId::read),
                    in.getList(5, BucketSettings::read),
                    form == FORM ? null : Origin.read(in, form));
        } catch (IllegalArgumentException invalid) {
            throw new MalformedException("bootstrap document: " + invalid.getMessage());
        }
    }

    /** Appends the binary form of the document: equal documents have equal bytes. */
    public void write(WireWriter out) {
        out.putByte(origin == null ? FORM : origin.form());
        out.putText(clusterId).putVar(generation).putVar(shards).putVar(factor);
        out.putText(read.toString()).putText(write.toString()).putText(durability.toString());
        out.putList(nodes, node -> node.write(out));
        out.putList(voters, voter -> voter.write(out));
        out.putList(buckets, bucket -> bucket.write(out));
        if (origin != null) {
            origin.write(out);
        }
    }

    /** The feature level that a build must know to read this document; 0 if every build can. */
    public int neededLevel() {
        return buckets.stream()
                .map(BucketSettings::neededFeature)
                .mapToInt(needed -> needed == null ? 0 : needed.level())
                .reduce(origin == null ? 0 : origin.neededFeature().level(), Math::max);
    }

    /** The first 64 bits of SHA-256 over the binary form: equal for equal documents, in every process. */
    public long contentHash() {
        WireWriter out = new WireWriter();
        write(out);
        return ContentHash.of(out);
    }

    private static void requireReplicas(int factor, Level read, Level write, List<RingNode> nodes) {
        Checks.requireRange("factor", factor, 1, MAX_REPLICAS);
        String remedy = "there are only " + nodes.size() + " nodes, lower it or add nodes";
        Checks.require(factor <= nodes.size(), "factor", factor, remedy);
        Checks.require(read.of(factor) <= factor, "read", read, "use at most the factor " + factor);
        Checks.require(write.of(factor) <= factor, "write", write, "use at most the factor " + factor);
    }

    private static void requireDistinct(String field, List<RingNode> nodes, Function<RingNode, Object> value) {
        Set<Object> seen = new HashSet<>();
        for (RingNode node : nodes) {
            boolean first = seen.add(value.apply(node));
            Checks.require(first, field + " of two nodes", value.apply(node), "give every node its own");
        }
    }

    private static void requireVoters(List<RingNode> nodes, List<NodeId> voters) {
        boolean oddAndFew = voters.size() % 2 == 1 && voters.size() <= 5;
        Checks.require(oddAndFew, "number of voters", voters.size(), "use 1, 3 or 5");
        for (int i = 0; i < voters.size(); i++) {
            NodeId voter = voters.get(i);
            boolean known = nodes.stream().anyMatch(node -> node.id().equals(voter));
            Checks.require(known, "voter", voter, "no node has this id, name a node of the document");
            boolean first = i == 0 || !voters.get(i - 1).equals(voter);
            Checks.require(first, "voter", voter, "it is named twice, name it once");
        }
    }

    private static void requireBuckets(int factor, List<BucketSettings> buckets) {
        List<String> names = buckets.stream().map(BucketSettings::name).toList();
        Checks.require(names.contains(DEFAULT_BUCKET), "buckets", names, "add the bucket \"default\"");
        Checks.require(names.stream().distinct().count() == names.size(), "buckets", names, "use each name once");
        Checks.requireRange("number of buckets", buckets.size(), 1, Key.BUCKETS);
        long redis = buckets.stream().filter(BucketSettings::isRedis).count();
        Checks.requireRange("number of Redis buckets", redis, 0, BucketSettings.MAX_REDIS_BUCKETS);
        buckets.forEach(bucket -> bucket.requireWithin(factor));
        buckets.forEach(bucket -> bucket.requireOwnDatabase(buckets));
    }
}
