package dev.kvorum.server.control;

import dev.kvorum.core.authority.Arrival;
import dev.kvorum.core.authority.Authority;
import dev.kvorum.core.authority.AuthorityConfig;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.node.ForcedRecovery;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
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
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Builds this node's member of the authority from the configuration, the stored data and the bootstrap document.
 *
 * @param generation the generation of the authority to take part in
 */
record AuthorityStart(ServerConfig config, NodeStorage store, FoundingDocument.Kept kept, long generation) {

    private static final String GENERATION = "generation";

    /**
     * Reads from the store which generation of the authority this node takes part in: the one it first joined, or a
     * later one from a recovery by force. Blocks on the disk.
     *
     * @throws IOException when the store cannot be read
     */
    static AuthorityStart of(ServerConfig config, NodeStorage store, FoundingDocument.Kept kept) throws IOException {
        long generation = switch (store.getMeta(GENERATION)) {
            case Read.Found(byte[] bytes) -> new WireReader(bytes).getVar();
            case Read.Absent() -> kept.generation();
            case Read.Damaged(var damage) -> throw new IOException("the generation of the cluster: " + damage);
            case Read.NeedsIo _, Read.Large _ -> throw new IOException("the generation of the cluster was not read");
            case Read.Closed() -> throw new IOException("the store is closed");
        };
        return new AuthorityStart(config, store, kept, generation);
    }

    /**
     * Records that this node switches at its next start to this generation of the authority, which a recovery by force
     * has created. Blocks until the record is synced.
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

    VolumeId volumeId() {
        return VolumeId.parse(store.identity().volumeId());
    }

    /**
     * Whether the volume still holds everything that this node has stored. False if the volume is new, for example
     * because it replaces a lost one.
     */
    boolean keepsContent() {
        return arrival() instanceof Arrival.Kept;
    }

    /**
     * The registration that this process sends to the authority, which says whether the node still has its data. A node
     * that has discarded its data could identify itself by the id and start count of its former volume. It does not,
     * because any copy of that volume could do the same. The authority's leader verifies the node instead by calling
     * back at its registered address.
     */
    Arrival arrival() {
        VolumeStarted started = store.start();
        Start start = Start.ofThisBuild(
                clusterId(),
                generation,
                place(),
                new VolumeStart(volumeId(), started.boot(), started.nonce(), started.syncedCommit()));
        return switch (store.arrival()) {
            case dev.kvorum.storage.recovery.Arrival.Anew(var former) -> new Arrival.Anew(start);
            case dev.kvorum.storage.recovery.Arrival.Kept() ->
                isNamedUnderAnotherId() ? new Arrival.Anew(start) : new Arrival.Kept(start);
        };
    }

    /**
     * Whether the cluster's bootstrap document lists this node's name, but not its id. That happens when a founding
     * node has lost its volume, and its id with it.
     */
    private boolean isNamedUnderAnotherId() {
        String name = store.identity().name();
        Bootstrap document = kept.document();
        return kept.invitation() == null
                && document.nodes().stream().noneMatch(node -> node.id().equals(id()))
                && document.nodes().stream().anyMatch(node -> node.name().equals(name));
    }

    /**
     * This node's seat in the authority. It depends on the volume, so a node that has lost its disk, and with it its
     * votes, counts as a new member.
     */
    ReplicaId replica() {
        return AuthorityGroup.replica(new Seat(id(), kept.founder() ? Seat.FOUNDING : volumeId()));
    }

    /** This node's entry for the ring: its name, its zone, and the address and ports where others reach it. */
    RingNode place() {
        return config.place(id());
    }

    /**
     * Reads the authority's log and state from the store, and creates the machine. Blocks.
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
        return new AuthorityShell.Parts(
                group, records, found, new VolumeFormat(store), new FormerGenerations(this).read());
    }

    /**
     * Stores a new generation of the authority with this node as its only member, to recover a cluster that has lost
     * most of its voters. The node takes part in it after its next restart.
     *
     * @param durable the initial state of the new generation: everything that this node has applied from the old one
     */
    CompletableFuture<Void> beginGeneration(long next, StateForm.Snapshot durable) {
        AuthorityGroupWrite write = ForcedRecovery.firstWrite(replica(), durable);
        CompletableFuture<Void> synced = new CompletableFuture<>();
        Submitted submitted =
                GroupWrites.submit(store.group((int) next), new GroupRecords.Order(0, new Awaited(synced)), write);
        if (submitted != Submitted.ACCEPTED) {
            synced.completeExceptionally(
                    new IOException("the local store refused the initial cluster metadata: " + submitted));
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
