package dev.kvorum.server.node;

import dev.kvorum.core.authority.Arrival;
import dev.kvorum.core.authority.Authority;
import dev.kvorum.core.authority.AuthorityConfig;
import dev.kvorum.core.authority.Proof;
import dev.kvorum.core.authority.Seat;
import dev.kvorum.core.authority.Start;
import dev.kvorum.core.authority.StateForm;
import dev.kvorum.core.authority.StoreBatch;
import dev.kvorum.core.authority.VolumeId;
import dev.kvorum.core.authority.VolumeStart;
import dev.kvorum.core.consensus.Configuration;
import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.consensus.HardState;
import dev.kvorum.core.consensus.Mark;
import dev.kvorum.core.consensus.Position;
import dev.kvorum.core.consensus.ReplicaId;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.storage.GroupRecords;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.VolumeStarted;
import dev.kvorum.storage.commit.CommitListener;
import dev.kvorum.storage.commit.Submitted;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Builds this node's part of the authority from the configuration, the volume and the bootstrap document.
 *
 * @param generation of the authority's Raft group: from the bootstrap document, or a later one to which the cluster was
 *     recovered
 */
record AuthorityStart(ServerConfig config, NodeStorage store, FoundingDocument.Kept kept, long generation) {

    private static final int WEIGHT = 1;

    private static final String GENERATION = "generation";

    /**
     * Prepares the start with the latest generation of the authority that this volume has stored. Blocks on the disk.
     *
     * @throws IOException when the store cannot be read
     */
    static AuthorityStart of(ServerConfig config, NodeStorage store, FoundingDocument.Kept kept) throws IOException {
        long generation = switch (store.getMeta(GENERATION)) {
            case Read.Found(byte[] bytes) -> new WireReader(bytes).getVar();
            case Read.Absent() -> kept.generation();
            case Read.Damaged(var damage) -> throw new IOException("the generation of the cluster: " + damage);
            case Read.NeedsIo() -> throw new IOException("the generation of the cluster was not read");
            case Read.Closed() -> throw new IOException("the store is closed");
        };
        return new AuthorityStart(config, store, kept, generation);
    }

    /**
     * Records that this node takes part in the authority's Raft group of this generation from its next start on. Blocks
     * until the record is synced.
     */
    static void keepGeneration(NodeStorage store, long generation) throws IOException {
        store.putMeta(GENERATION, new WireWriter().putVar(generation).toBytes());
    }

    NodeId id() {
        return store.identity().nodeId();
    }

    String clusterId() {
        return kept.document().clusterId();
    }

    /**
     * The ids by which other nodes recognise this start of the volume, and the number of its last synced batch of
     * writes.
     */
    VolumeStart volume() {
        VolumeStarted started = store.start();
        return new VolumeStart(volumeId(), started.boot(), started.nonce(), store.syncedCommit());
    }

    VolumeId volumeId() {
        return VolumeId.parse(store.identity().volumeId());
    }

    /**
     * Whether the volume still holds the data that this node stored; false if it is new and replaces one that was lost.
     */
    boolean keepsContent() {
        return arrival() instanceof Arrival.Kept;
    }

    /**
     * How this process registers with the authority. After the loss of a volume it offers no proof that it is the same
     * node: the count of starts would prove nothing, because any copy of the lost volume shows it too. Instead, the
     * authority's leader asks back at the address where the node is registered.
     */
    Arrival arrival() {
        VolumeStarted started = store.start();
        Start start = Start.ofThisBuild(
                clusterId(),
                generation,
                place(),
                new VolumeStart(volumeId(), started.boot(), started.nonce(), started.syncedCommit()));
        return switch (store.arrival()) {
            case dev.kvorum.storage.Arrival.Anew(var former) -> new Arrival.Anew(start, new Proof.None());
            case dev.kvorum.storage.Arrival.Kept() ->
                isNamedUnderAnotherId() ? new Arrival.Anew(start, new Proof.None()) : new Arrival.Kept(start);
        };
    }

    /** Whether the bootstrap document names this node, but under a node id that was lost with an earlier volume. */
    private boolean isNamedUnderAnotherId() {
        String name = store.identity().name();
        Bootstrap document = kept.document();
        return kept.invitation() == null
                && document.nodes().stream().noneMatch(node -> node.id().equals(id()))
                && document.nodes().stream().anyMatch(node -> node.name().equals(name));
    }

    /** The id under which this node takes part in the authority's Raft log. */
    ReplicaId replica() {
        return AuthorityGroup.replica(new Seat(id(), kept.founder() ? Seat.FOUNDING : volumeId()));
    }

    /** This node's entry for the ring: its name, its zone, and the address and ports where others reach it. */
    RingNode place() {
        var ports = config.ports();
        return new RingNode(
                id(),
                config.node().name(),
                config.node().zone(),
                WEIGHT,
                config.node().advertiseHost(),
                new Ports(
                        ports.httpPort(),
                        ports.respPort(),
                        ports.peerPort(),
                        ports.membershipPort(),
                        ports.adminPort()));
    }

    /**
     * Reads the authority's log and state that an earlier process stored, and creates the authority's machine. Blocks.
     *
     * @throws IOException when the store cannot be read
     */
    AuthorityShell.Parts read() throws IOException {
        GroupRecords records = store.group((int) generation);
        boolean founds = kept.founder() && generation == kept.document().generation();
        Configuration begins = founds ? AuthorityGroup.founding(kept.document().voters()) : Configuration.NONE;
        GroupWrites.Found found = GroupWrites.read(records.read(), begins);
        SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
        AuthorityGroup group = new AuthorityGroup(
                new Consensus((int) generation, replica(), ConsensusConfig.standard(), random.split()),
                new Authority(
                        arrival(),
                        kept.invitation() == null ? kept.document() : null,
                        found.state(),
                        AuthorityConfig.standard(),
                        random));
        return new AuthorityShell.Parts(group, records, found, new VolumeFormat(store));
    }

    /**
     * Stores a new Raft group of the authority with this node as its only member, to recover a cluster that has lost
     * most of its voters. The node takes part in the group from its next start on.
     *
     * @param durable the authority's state with which the group begins: all that this node has applied
     */
    CompletableFuture<Void> beginGeneration(long next, StateForm.Snapshot durable) {
        Mark mark = new Mark(new Position(durable.index(), durable.term()), Configuration.ofVoters(List.of(replica())));
        StoreBatch whole = StoreBatch.decode(StateForm.encode(durable));
        var write = new AuthorityGroupWrite.SnapshotWrite(new HardState(durable.term(), null), mark, whole);
        CompletableFuture<Void> synced = new CompletableFuture<>();
        Submitted submitted =
                GroupWrites.submit(store.group((int) next), new GroupRecords.Order(0, new Awaited(synced)), write);
        if (submitted != Submitted.ACCEPTED) {
            synced.completeExceptionally(new IOException("the store took no new group: " + submitted));
        }
        return synced;
    }

    private record Awaited(CompletableFuture<Void> synced) implements CommitListener {
        @Override
        public void committed(long[] opIds, int count) {
            synced.complete(null);
        }

        @Override
        public void failed(long[] opIds, int count, Throwable cause) {
            synced.completeExceptionally(cause);
        }
    }
}
