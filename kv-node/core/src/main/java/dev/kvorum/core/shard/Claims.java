package dev.kvorum.core.shard;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a shard has one home (write coordinator) at a time. Otherwise two nodes could give the same number to
 * two {@code INCR}.
 *
 * <p>Each node works out the home from its own view, and views differ for a moment, or for as long as a link
 * (connection between nodes) is broken. So a node that finds itself the home first asks the other replicas to back it,
 * and begins when it and its backers are a majority of the replica set. A replica backs one home at a time
 * ({@link Backing}). Until then client writes wait in {@code Admission}, or go to the home of which another replica
 * tells.
 *
 * <p>A home that loses its majority stops, and asks again. If the result of a write depends on the value that it
 * replaces, the home counts only acknowledgements of its backers. Any other replica may already back the next home.
 * That one may have read the key before this write arrived.
 *
 * <p>A node that can reach no majority begins alone after {@link #MOST_WAIT_MS}, for buckets whose writes need fewer
 * replicas.
 */
public final class Claims {

    /**
     * How long a replica waits for the former home to resign before it accepts a new one anyway. By then each node has
     * noticed which others are silent.
     */
    public static final int MOST_WAIT_MS = 2 * Links.SILENT_MS;

    static final int ASK_AGAIN_MS = 100;

    private final MachineContext here;
    private final Links links;
    private final Lane lane;
    private final Backing backing;

    /** By shard: this node's claims to be the home that some replica has not accepted yet. */
    private final TreeMap<Integer, Claim> open = new TreeMap<>();

    /** For each shard that this node has just taken over: from when on no former home writes any more. */
    private final TreeMap<Integer, Long> undisputedMs = new TreeMap<>();

    private boolean begun;

    public Claims(MachineContext here, Links links, Lane lane) {
        this.here = here;
        this.links = links;
        this.lane = lane;
        this.backing = new Backing(here, links);
    }

    /**
     * Whether this node became the home of a shard since the last call. If so, the writes that wait for it can go on.
     */
    public boolean haveBegun() {
        boolean any = begun;
        begun = false;
        return any;
    }

    /** Called at the end of each step, when it is known of which shards this node is the home. */
    public void look() {
        if (here.homes.haveMoved()) {
            for (int shard = lane.number(); shard < here.ring().shards(); shard += lane.lanes()) {
                claimOrStop(shard);
            }
            goOn();
        }
    }

    private void claimOrStop(int shard) {
        Claim claim = here.homes.claim(shard);
        if (here.homes.isSelf(shard)) {
            if (claim == null || claim.state == Claim.State.ENDED) {
                Claim next = new Claim(here.nextId(), shard, here.nowMs(), claim);
                here.homes.become(next);
                open.put(shard, next);
            }
        } else if (claim != null && !claim.hasStopped) {
            stop(claim);
        }
    }

    /** Tells the others that this node is not the home any more. They have received all that it wrote before this. */
    private void stop(Claim claim) {
        claim.state = Claim.State.ENDED;
        claim.hasStopped = true;
        open.remove(claim.shard);
        backing.onStopped(here.self, claim.shard);
        for (NodeId replica : claim.asked()) {
            here.send(replica, new Yielded(claim.id, claim.shard));
        }
    }

    public void onTick() {
        goOn();
        if (!undisputedMs.isEmpty()) {
            List.copyOf(undisputedMs.keySet()).forEach(this::readAgainIfUndisputed);
        }
    }

    /**
     * Makes this home read each key from other replicas once more, when the former home must have stopped. Increments
     * take their timestamp from that read, and so outrank all that the former home stored.
     */
    private void readAgainIfUndisputed(int shard) {
        if (here.nowMs() >= undisputedMs.getOrDefault(shard, 0L)) {
            undisputedMs.remove(shard);
            here.homes.takeOverAgain(shard);
        }
    }

    private void goOn() {
        backing.answer();
        if (!open.isEmpty()) {
            List.copyOf(open.values()).forEach(this::pursue);
        }
    }

    private void pursue(Claim claim) {
        List<NodeId> replicas = here.entry(claim.shard).replicas();
        int againMs = claim.state == Claim.State.HOME ? MOST_WAIT_MS : ASK_AGAIN_MS;
        boolean isWhole = true;
        for (NodeId replica : replicas) {
            if (!replica.equals(here.self) && !claim.isBackedBy(replica)) {
                isWhole = false;
                if (links.serves(replica) && claim.asks(replica, here.nowMs(), againMs)) {
                    here.send(
                            replica, new Yield(claim.id, here.entry(claim.shard).epoch(), claim.shard));
                }
            }
        }
        if (claim.state == Claim.State.ASKING) {
            beginIfBacked(claim);
        }
        if (isWhole && claim.state == Claim.State.HOME) {
            open.remove(claim.shard);
        }
    }

    private void beginIfBacked(Claim claim) {
        boolean isBacked = isMajority(claim);
        boolean isAlone = here.nowMs() - claim.sinceMs >= MOST_WAIT_MS && !reachesMajority(claim);
        boolean begins = (isBacked || isAlone) && backing.back(claim.shard, here.self, claim.id, claim.sinceMs);
        if (begins) {
            claim.isAlone = !isBacked;
            claim.dependentFromMs = backing.formerStoppedMs(claim.shard);
            here.homes.beginTenure(claim);
            undisputedMs.put(claim.shard, here.nowMs() + MOST_WAIT_MS);
            here.trace(Event.TOOK_OVER, claim.shard);
            begun = true;
        }
    }

    private boolean isMajority(Claim claim) {
        return here.table().row(claim.shard).isEnoughToTakeOver(node -> backs(claim, node));
    }

    private boolean keepsMajority(Claim claim) {
        return here.table().row(claim.shard).isEnoughToStayHome(node -> backs(claim, node));
    }

    private boolean backs(Claim claim, NodeId node) {
        return node.equals(here.self) || (claim.isBackedBy(node) && links.serves(node));
    }

    private boolean reachesMajority(Claim claim) {
        return here.table().row(claim.shard).isEnoughToTakeOver(node -> node.equals(here.self) || links.serves(node));
    }

    // ---- what other nodes say

    public void onYield(NodeId from, Yield claim) {
        backing.onYield(from, claim);
        backing.answer();
    }

    /**
     * Called when another node does not act as the home of a shard: it backs a claim of this node, or gives up its own.
     *
     * @return the claim if a home has a new backer
     */
    public @Nullable Claim onYielded(NodeId from, Yielded message) {
        Claim claim = here.homes.claim(message.shard());
        if (claim == null || claim.id != message.id()) {
            backing.onStopped(from, message.shard());
            backing.answer();
            return null;
        }
        boolean isHome = claim.state == Claim.State.HOME;
        if (claim.state != Claim.State.ENDED) {
            claim.add(from);
            pursue(claim);
        }
        return isHome ? claim : null;
    }

    /** Called when a replica names another home in answer to a claim, or backs this node no longer. */
    public void onNotHome(NodeId from, NotHome message) {
        for (int shard = lane.number(); here.hasRing() && shard < here.ring().shards(); shard += lane.lanes()) {
            Claim claim = here.homes.claim(shard);
            if (claim != null && claim.id == message.id()) {
                claim.lose(from);
                claim.guide = new Claim.Guide(from, message.home());
                reopen(claim);
                stopWithoutMajority(claim);
            } else if (claim != null && claim.former != null && claim.former.id == message.id()) {
                claim.former.lose(from);
            }
        }
    }

    public void onLinkOpened(NodeId node) {
        onLinkChanged(node);
        links.onOpened(node);
    }

    public void onLinkClosed(NodeId node) {
        onLinkChanged(node);
        links.onClosed(node);
    }

    /** The link to this node was closed or is a new one: it may be a new process that backs another home. */
    private void onLinkChanged(NodeId node) {
        backing.onLinkChanged(node);
        for (int shard = lane.number(); here.hasRing() && shard < here.ring().shards(); shard += lane.lanes()) {
            Claim claim = here.homes.claim(shard);
            if (claim != null) {
                claim.forget(node);
                reopen(claim);
                stopWithoutMajority(claim);
            }
        }
    }

    /** Called when a replica no longer accepts this node as the home, so that it is asked again. */
    private void reopen(Claim claim) {
        if (claim.state != Claim.State.ENDED) {
            open.put(claim.shard, claim);
        }
    }

    /** Called when other nodes have become reachable or unreachable, or the replicas of a shard have changed. */
    public void onChanged() {
        backing.forgetDepartedShards();
        for (int shard = lane.number(); shard < here.ring().shards(); shard += lane.lanes()) {
            Claim claim = here.homes.claim(shard);
            if (claim != null) {
                claim.follow(here.table().row(shard));
                reopen(claim);
                stopWithoutMajority(claim);
            }
        }
        goOn();
    }

    /** Called when shards were split. Homes claim each half anew, and are backed for both until then. */
    public void onSplit(int formerShards) {
        here.homes.endAllTenures();
        backing.onSplit(formerShards);
    }

    private void stopWithoutMajority(Claim claim) {
        boolean goesOn = claim.isAlone ? !reachesMajority(claim) : keepsMajority(claim);
        if (claim.state == Claim.State.HOME && !goesOn) {
            here.homes.endTenure(claim.shard);
        }
    }
}
