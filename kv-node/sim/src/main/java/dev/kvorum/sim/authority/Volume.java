package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.Arrival;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.authority.state.StoredState;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.node.AuthorityGroupWrite.LogWrite;
import dev.kvorum.core.node.AuthorityGroupWrite.SnapshotWrite;
import dev.kvorum.core.node.AuthorityGroupWrite.StateWrite;
import dev.kvorum.core.node.Enrolment;
import dev.kvorum.core.node.Greetings;
import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.sim.course.RaftImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What one simulated node keeps beside its objects: its identity, and its records of the authority. */
public final class Volume extends RaftImage implements Greetings.Commits {

    final NodeId node;
    final VolumeId id;
    final VolumeId seat;

    /** Whether this volume replaces a lost one, and the cluster has not registered it yet. */
    boolean anew;

    /** Whether this volume replaces an earlier one of the node. Stays true after the cluster has registered it. */
    boolean replaces;

    long boot;
    long syncedCommit;
    StoredState state = StoredState.EMPTY;
    Damage damage = new Damage.None();

    /**
     * For each other node's volume, by its id, the highest commit number that this node has seen. A node that starts
     * from an old copy shows a lower one, and is recognised by that.
     */
    final Map<VolumeId, Long> seen = new HashMap<>();

    /** The last state of each generation that the node has left, until it has compared them with the present one. */
    final List<AuthorityState> formerStates = new ArrayList<>();

    long generation = 1;
    private @Nullable Invitation invitation;
    private boolean blank;
    private boolean oldCopy;

    private Volume(NodeId node, VolumeId id, VolumeId seat, Configuration founding) {
        super(founding);
        this.node = node;
        this.id = id;
        this.seat = seat;
    }

    /** The first volume of one of the nodes that the cluster starts with. */
    static Volume founder(NodeId node, VolumeId id, Configuration founding) {
        return new Volume(node, id, Seat.FOUNDING, founding);
    }

    /** A new volume for a node that lost its former one. */
    static Volume anew(NodeId node, VolumeId id) {
        Volume empty = new Volume(node, id, id, Configuration.NONE);
        empty.anew = true;
        empty.replaces = true;
        return empty;
    }

    /**
     * A copy of this empty volume with another node id, since the id is stored on the volume. A node whose volume was
     * emptied starts with a fresh id. The cluster then tells the node its former id, and the node restarts with that
     * one.
     */
    Volume of(NodeId known) {
        Volume same = new Volume(known, id, seat, Configuration.NONE);
        same.anew = true;
        same.replaces = replaces;
        same.boot = boot;
        same.generation = generation;
        same.invitation = invitation;
        same.syncedCommit = syncedCommit;
        return same;
    }

    /** An empty volume, which belongs to no cluster until it is invited. */
    public static Volume blank(NodeId node, VolumeId id) {
        Volume empty = anew(node, id);
        empty.blank = true;
        return empty;
    }

    /** The volume that replaces this one after damage. The node still knows its id and its cluster. */
    public Volume successor(VolumeId next) {
        Volume empty = anew(node, next);
        empty.generation = generation;
        empty.invitation = invitation;
        return empty;
    }

    /** This volume in a later generation, whose log is empty. */
    Volume in(long next) {
        Volume later = copy();
        later.formerStates.add(state.read().state());
        later.generation = next;
        later.install(HardState.NEW, Mark.start(Configuration.NONE));
        later.state = StoredState.EMPTY;
        return later;
    }

    /** A copy that will be outdated when it is restored. */
    public Volume backup() {
        Volume copy = copy();
        copy.oldCopy = true;
        return copy;
    }

    public boolean isOldCopy() {
        return oldCopy;
    }

    public NodeId node() {
        return node;
    }

    public VolumeId id() {
        return id;
    }

    public boolean isBlank() {
        return blank;
    }

    /** Whether this volume replaces another, and this state does not know of that yet. */
    public boolean isNewTo(AuthorityState known) {
        return replaces && known.nodes().values().stream().noneMatch(entry -> entry.isOn(id));
    }

    /** Null if the node has the bootstrap document by itself. */
    public @Nullable Invitation invitation() {
        return invitation;
    }

    public void accept(Invitation given) {
        blank = false;
        invitation = given;
        generation = given.generation();
    }

    @Override
    public long synced() {
        return syncedCommit;
    }

    /** An old copy stays behind, as a real one would for long: it is thousands of commits old. */
    public void onSynced() {
        syncedCommit += oldCopy ? 0 : 1;
    }

    @Override
    public long witnessed(VolumeId volume) {
        return seen.getOrDefault(volume, 0L);
    }

    public void witness(VolumeId volume, long commit) {
        seen.merge(volume, commit, Math::max);
    }

    @Override
    public void forget(VolumeId volume) {
        seen.remove(volume);
    }

    Enrolment enrolment() {
        return new Enrolment(node, id, anew ? Enrolment.Volume.ANEW : Enrolment.Volume.KEPT, generation);
    }

    /** Whether this volume is registered in the given state of the cluster, as its node's present or former one. */
    boolean isKnownTo(AuthorityState state) {
        NodeEntry entry = state.nodes().get(node);
        return entry != null && (entry.isOn(id) || entry.former().contains(id));
    }

    Volume copy() {
        Volume copy = new Volume(node, id, seat, Configuration.NONE);
        copy.anew = anew;
        copy.replaces = replaces;
        copy.boot = boot;
        copy.generation = generation;
        copy.invitation = invitation;
        copy.syncedCommit = syncedCommit;
        copy.copyFrom(this);
        copy.state = state;
        copy.seen.putAll(seen);
        return copy;
    }

    /** The description of the node and of this volume with which a starting process registers with the authority. */
    Arrival arrival(String clusterId, RingNode place, long nonce, int featureLevel) {
        RingNode self = new RingNode(node, place.name(), place.zone(), place.weight(), place.host(), place.ports());
        Start start =
                new Start(clusterId, generation, self, new VolumeStart(id, boot, nonce, syncedCommit), featureLevel);
        return anew ? new Arrival.Anew(start) : new Arrival.Kept(start);
    }

    public ReplicaId replica() {
        return AuthorityGroup.replica(new Seat(node, seat));
    }

    void apply(AuthorityGroupWrite write) {
        onSynced();
        switch (write) {
            case LogWrite(HardState hard, List<Entry> entries) -> append(hard, entries);
            case StateWrite(Mark at, var batch) -> {
                mark = at;
                state = state.with(batch);
            }
            case SnapshotWrite(HardState hard, Mark at, var batch) -> {
                install(hard, at);
                state = state.with(batch);
            }
        }
    }

    /** The configurations of the Raft group that this volume may still go by. */
    List<Configuration> configurations() {
        List<Configuration> known = new ArrayList<>(List.of(mark.configuration()));
        for (Entry entry : log.tailMap(mark.index(), false).values()) {
            if (entry.kind() == Entry.Kind.CONFIGURATION) {
                known.add(Configuration.read(new WireReader(entry.payload())));
            }
        }
        return known;
    }

    @Override
    public String toString() {
        return "volume " + id.shortName() + " at start " + boot + ", commit " + syncedCommit;
    }
}
