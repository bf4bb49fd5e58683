package dev.kvorum.core.ring;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * The table that says which nodes hold which shard. Each change makes a new ring with the next epoch, its version
 * number. Immutable and safe to share between threads.
 *
 * <p>Keys are hashed to slots, and each shard is a contiguous range of slots. {@link #shardOf(int)} and {@link #entry}
 * take constant time. {@link #preferenceList} may walk through all shards, so callers on a hot path should keep its
 * result for as long as they keep the ring.
 */
public final class Ring {

    private static final int FORM = 1;
    /**
     * The format version for a ring whose shards were split. Rings that were never split keep version 1, so that their
     * hash, which is computed over the encoded bytes, stays the same as in older builds.
     */
    private static final int SPLIT_FORM = 2;

    private final String clusterId;
    private final long epoch;
    private final int factor;
    private final List<RingNode> nodes;
    private final Map<NodeId, RingNode> nodesById;
    private final List<ShardEntry> entries;
    private final ShardLayout layout;
    private final long hash;

    /** The shards of a ring, and how often their number has doubled since the cluster was founded. */
    public record Shards(List<ShardEntry> entries, int splits) {}

    private Ring(String clusterId, long epoch, int factor, List<RingNode> nodes, Shards shards) {
        this.clusterId = clusterId;
        this.epoch = epoch;
        this.factor = factor;
        this.nodes = nodes.stream().sorted(RingNode.ORDER).toList();
        this.nodesById = new HashMap<>();
        this.entries = List.copyOf(shards.entries);
        this.nodes.forEach(node -> nodesById.put(node.id(), node));
        requireConsistent();
        this.layout = new ShardLayout(entries.size(), shards.splits);
        WireWriter content = new WireWriter();
        write(content);
        this.hash = ContentHash.of(content);
    }

    /**
     * The first ring of a cluster, with epoch 1. It depends only on the bootstrap document, so every node computes the
     * same one.
     */
    public static Ring of(Bootstrap document) {
        PlacementPlan plan = Placement.fresh(document.shards(), document.factor(), document.nodes());
        return founded(document.clusterId(), document.factor(), document.nodes(), plan.table());
    }

    /**
     * The first ring of a cluster, with epoch 1 and the given replica sets.
     *
     * @param replicaSets one per shard, in order; their number is a power of two up to 16,384
     * @throws IllegalArgumentException when a set names a node that is not among {@code nodes}
     */
    public static Ring founded(String clusterId, int factor, List<RingNode> nodes, List<List<NodeId>> replicaSets) {
        List<ShardEntry> entries = new ArrayList<>(replicaSets.size());
        for (int shard = 0; shard < replicaSets.size(); shard++) {
            entries.add(new ShardEntry(shard, 1, replicaSets.get(shard)));
        }
        return at(clusterId, 1, factor, nodes, entries);
    }

    /**
     * Builds a ring of any epoch from its parts. Assumes that the ring's shards were never split.
     *
     * @param entries the replica set of each shard, in order; none may have a later epoch than the ring
     * @throws IllegalArgumentException when the table is not consistent
     */
    public static Ring at(String clusterId, long epoch, int factor, List<RingNode> nodes, List<ShardEntry> entries) {
        return at(clusterId, epoch, factor, nodes, new Shards(entries, 0));
    }

    public static Ring at(String clusterId, long epoch, int factor, List<RingNode> nodes, Shards shards) {
        return new Ring(clusterId, epoch, factor, nodes, shards);
    }

    public ShardLayout layout() {
        return layout;
    }

    public String clusterId() {
        return clusterId;
    }

    public long epoch() {
        return epoch;
    }

    /** How many replicas each shard should have (N). */
    public int factor() {
        return factor;
    }

    /** All nodes, in order of zone and name. */
    public List<RingNode> nodes() {
        return nodes;
    }

    /** The node with this id, or null when the ring does not contain it. */
    public @Nullable RingNode node(NodeId id) {
        return nodesById.get(id);
    }

    /** How many shards there are, a power of two. */
    public int shards() {
        return entries.size();
    }

    /** The shard that holds {@code slot} (0 to 16,383). */
    public int shardOf(int slot) {
        return layout.shardOf(slot);
    }

    /** The shard that holds {@code key}. */
    public int shardOf(byte[] key) {
        return shardOf(Slots.slotOf(key));
    }

    public int firstSlot(int shard) {
        return layout.firstSlot(shard);
    }

    /** The last slot that belongs to {@code shard}. */
    public int lastSlot(int shard) {
        return firstSlot(shard) + Slots.COUNT / shards() - 1;
    }

    public ShardEntry entry(int shard) {
        return entries.get(shard);
    }

    /** The replica set of each shard, in order of shard numbers. */
    public List<ShardEntry> entries() {
        return entries;
    }

    /**
     * The next ring, in which {@code replicas} hold {@code shard}. Each entry records the epoch of its last change, so
     * that replicas can refuse requests routed by an older one. This shard's entry gets the new epoch.
     */
    public Ring withReplicas(int shard, List<NodeId> replicas) {
        return withEntry(new ShardEntry(shard, epoch + 1, replicas));
    }

    /**
     * The next ring, in which {@code entry} replaces the former entry of its shard.
     *
     * @throws IllegalArgumentException unless the entry's epoch is this ring's plus one
     */
    public Ring withEntry(ShardEntry entry) {
        Checks.require(entry.epoch() == epoch + 1, "epoch of the entry", entry.epoch(), "the next is " + (epoch + 1));
        List<ShardEntry> changed = new ArrayList<>(entries);
        changed.set(entry.shard(), entry);
        return new Ring(clusterId, epoch + 1, factor, nodes, new Shards(changed, layout.splits()));
    }

    /**
     * The preference list of {@code shard}, after Dynamo (section 4.6): its replicas, then all other nodes as fallbacks
     * for replicas that are not available.
     *
     * <p>The replicas take turns to pick one fallback each, until all nodes are listed. Each picks the first unlisted
     * node that it finds by walking the ring from the next shard on, and prefers a node in its own zone.
     */
    public List<NodeId> preferenceList(int shard) {
        List<NodeId> replicas = entry(shard).replicas();
        List<NodeId> waiting = fallbacksClockwise(shard);
        List<NodeId> preference = new ArrayList<>(nodes.size());
        preference.addAll(replicas);
        for (int turn = 0; !waiting.isEmpty(); turn++) {
            preference.add(takeFallback(waiting, replicas.get(turn % replicas.size())));
        }
        return Collections.unmodifiableList(preference);
    }

    /**
     * The nodes that may store writes for {@code replica} of {@code shard} while it is unavailable, best first. Nodes
     * in the replica's zone come before all others. Otherwise the order is that in which a walk of the ring, from the
     * next shard on, meets the nodes. The shard's own replicas are not among them.
     */
    public List<NodeId> fallbacksFor(int shard, NodeId replica) {
        List<NodeId> waiting = fallbacksClockwise(shard);
        List<NodeId> ordered = new ArrayList<>(waiting.size());
        while (!waiting.isEmpty()) {
            ordered.add(takeFallback(waiting, replica));
        }
        return Collections.unmodifiableList(ordered);
    }

    /**
     * The first 64 bits of SHA-256 over cluster id, epoch, factor, nodes and table. Nodes compare them to find out
     * whether they use the same ring.
     */
    public long hash() {
        return hash;
    }

    /** {@link #hash} as 16 hex digits. */
    public String hashText() {
        return HexFormat.of().toHexDigits(hash);
    }

    /**
     * Reads a ring in its binary form.
     *
     * @throws MalformedException when the bytes are no consistent ring
     */
    public static Ring read(WireReader in) {
        int form = in.getByte();
        if (form != FORM && form != SPLIT_FORM) {
            throw new MalformedException("ring of form " + form + ", expected " + FORM);
        }
        try {
            return read(in, form == FORM ? 0 : in.getByte());
        } catch (IllegalArgumentException invalid) {
            throw new MalformedException("ring: " + invalid.getMessage());
        }
    }

    /** Appends the binary form of the ring. Each replica is written as its position in the list of nodes. */
    public void write(WireWriter out) {
        if (layout.splits() == 0) {
            out.putByte(FORM);
        } else {
            out.putByte(SPLIT_FORM).putByte(layout.splits());
        }
        out.putText(clusterId).putVar(epoch).putVar(factor).putVar(nodes.size());
        Map<NodeId, Integer> positions = new HashMap<>();
        for (RingNode node : nodes) {
            positions.put(node.id(), positions.size());
            node.write(out);
        }
        out.putVar(entries.size());
        for (ShardEntry entry : entries) {
            out.putVar(entry.epoch()).putVar(entry.replicas().size());
            for (NodeId replica : entry.replicas()) {
                out.putVar(positions.getOrDefault(replica, -1));
            }
        }
    }

    private static Ring read(WireReader in, int splits) {
        String clusterId = in.getText();
        long epoch = in.getVar();
        int factor = (int) in.getVar();
        List<RingNode> nodes = in.getList(Bootstrap.LEAST_NODE_BYTES, RingNode::read);
        int shards = in.getCount(3);
        List<ShardEntry> entries = new ArrayList<>(shards);
        for (int shard = 0; shard < shards; shard++) {
            long changedAt = in.getVar();
            entries.add(new ShardEntry(shard, changedAt, in.getList(1, wire -> nodeAt(nodes, wire))));
        }
        return new Ring(clusterId, epoch, factor, nodes, new Shards(entries, splits));
    }

    private static NodeId nodeAt(List<RingNode> nodes, WireReader in) {
        long position = in.getVar();
        Checks.require(position >= 0 && position < nodes.size(), "replica", position, "the ring has fewer nodes");
        return nodes.get((int) position).id();
    }

    private List<NodeId> fallbacksClockwise(int shard) {
        SequencedSet<NodeId> met = new LinkedHashSet<>(entry(shard).replicas());
        for (int step = 1; step < shards() && met.size() < nodes.size(); step++) {
            met.addAll(entry((shard + step) % shards()).replicas());
        }
        nodes.forEach(node -> met.add(node.id()));
        List<NodeId> fallbacks = new ArrayList<>(met);
        fallbacks.removeAll(entry(shard).replicas());
        return fallbacks;
    }

    private NodeId takeFallback(List<NodeId> waiting, NodeId replica) {
        String zone = zoneOf(replica);
        for (int i = 0; i < waiting.size(); i++) {
            if (zoneOf(waiting.get(i)).equals(zone)) {
                return waiting.remove(i);
            }
        }
        return waiting.removeFirst();
    }

    private String zoneOf(NodeId id) {
        return Objects.requireNonNull(nodesById.get(id)).zone();
    }

    private void requireConsistent() {
        int shards = entries.size();
        boolean power = Integer.bitCount(shards) == 1 && shards <= Slots.COUNT;
        Checks.require(power, "number of shards", shards, "use a power of two up to " + Slots.COUNT);
        Checks.require(
                nodesById.size() == nodes.size(), "number of distinct ids", nodesById.size(), "name each node once");
        for (int shard = 0; shard < shards; shard++) {
            requireConsistent(shard, entries.get(shard));
        }
    }

    /** Builds the messages only for a wrong entry, because each step of a move makes a new ring. */
    private void requireConsistent(int shard, ShardEntry entry) {
        boolean known = nodesById.keySet().containsAll(entry.replicas());
        if (!known || entry.shard() != shard || entry.epoch() < 1 || entry.epoch() > epoch) {
            Checks.require(entry.shard() == shard, "shard of entry " + shard, entry.shard(), "keep the table in order");
            Checks.requireRange("epoch of shard " + shard, entry.epoch(), 1, epoch);
            Checks.require(known, "replicas of shard " + shard, entry.replicas(), "name only nodes of the ring");
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Ring that
                && clusterId.equals(that.clusterId)
                && epoch == that.epoch
                && factor == that.factor
                && layout.equals(that.layout)
                && nodes.equals(that.nodes)
                && entries.equals(that.entries);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash);
    }

    @Override
    public String toString() {
        return "Ring[" + clusterId + " epoch " + epoch + " hash " + hashText() + ", " + shards() + " shards on "
                + nodes.size() + " nodes]";
    }
}
