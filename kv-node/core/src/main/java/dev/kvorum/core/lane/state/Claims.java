package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that only one node at a time is a shard's home, the replica that coordinates its writes. With two homes,
 * two {@code INCR} commands could return the same number.
 *
 * <p>Each node works out the home from the nodes that it can reach, so nodes disagree after a failure or while a
 * connection is broken. A node that finds itself the home therefore first asks the other replicas to back it. Each
 * replica backs one home at a time ({@link Backing}). The node begins once a majority, itself included, backs it. Until
 * then client writes wait in {@code Admission}, or are relayed to a home that another replica has named.
 *
 * <p>A home that loses its majority stops, and asks again. For a dependent write, it counts only the acknowledgements
 * of its backers. Any other replica may already serve the next home, which may have read the key before the write
 * arrived.
 *
 * <p>A node that cannot reach a majority begins alone after {@link #MAX_WAIT_MS}, so that writes with a W below a
 * majority can go on.
 */
public final class Claims {

    /**
     * How long a replica waits for a shard's former home to resign before it backs a new one anyway. That is long
     * enough for every node to notice which peers have stopped answering probes.
     */
    public static final int MAX_WAIT_MS = 2 * Links.SILENT_MS;

    static final int ASK_AGAIN_MS = 100;

    private final LaneState here;
    private final Links links;
    private final Lane lane;
    private final Backing backing;

    /** By shard: this node's claims that some replica does not back yet. */
    private final TreeMap<Integer, Claim> open = new TreeMap<>();

    /** For each shard whose home this node has just become: the time by which its predecessor has stopped. */
    private final TreeMap<Integer, Long> undisputedMs = new TreeMap<>();

    private boolean begun;

    public Claims(LaneState here, Links links, Replica replica) {
        this.here = here;
        this.links = links;
        this.lane = here.lane;
        this.backing = new Backing(here, links, replica);
    }

    /**
     * Whether this node has become the home of a shard since the last call, or has won a further backer. If so, the
     * caller retries the client writes that were waiting for that.
     */
    public boolean haveBegun() {
        boolean any = begun;
        begun = false;
        return any;
    }

    /**
     * Claims each shard whose home this node should now be, and resigns where it no longer should. Called after each
     * input to the lane, which may have changed the homes.
     */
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

    /**
     * Tells the other replicas that this node resigns as the shard's home. Messages arrive in order, so the replicas
     * get all its writes before this notice.
     */
    private void stop(Claim claim) {
        claim.state = Claim.State.ENDED;
        for (Claim each = claim; each != null; each = each.former) {
            each.hasStopped = true;
        }
        open.remove(claim.shard);
        backing.onStopped(here.self, claim.shard);
        resign(claim, claim.shard);
    }

    private void resign(Claim claim, int shard) {
        for (NodeId replica : claim.asked()) {
            here.send(replica, new Yielded(claim.id, shard));
        }
    }

    /** Whether a home that this node has stopped backing, and that has not resigned, may still be writing. */
    public boolean isDisputed(int shard) {
        return here.nowMs() < backing.formerStoppedMs(shard);
    }

    public void onTick() {
        goOn();
        if (!undisputedMs.isEmpty()) {
            undisputedMs.entrySet().removeIf(entry -> readAgainIfUndisputed(entry.getKey(), entry.getValue()));
        }
    }

    /**
     * Once the previous home has had enough time to stop, makes this node read each key from other replicas again
     * before overwriting it. Its earlier reads may have missed that home's last writes. A dependent write is stamped no
     * earlier than the start of the new read, so it wins over all of them. Returns whether that time, {@code fromMs},
     * has come.
     */
    private boolean readAgainIfUndisputed(int shard, long fromMs) {
        boolean isUndisputed = here.nowMs() >= fromMs;
        if (isUndisputed) {
            here.homes.takeOverAgain(shard);
        }
        return isUndisputed;
    }

    private void goOn() {
        backing.answer();
        if (!open.isEmpty()) {
            List.copyOf(open.values()).forEach(this::pursue);
        }
    }

    private void pursue(Claim claim) {
        List<NodeId> replicas = here.entry(claim.shard).replicas();
        int againMs = claim.state == Claim.State.HOME ? MAX_WAIT_MS : ASK_AGAIN_MS;
        boolean isWhole = true;
        claim.awaitsBackers = false;
        for (NodeId replica : replicas) {
            if (!replica.equals(here.self) && !claim.isBackedBy(replica)) {
                isWhole = false;
                claim.awaitsBackers |= links.serves(replica);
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
        boolean isAlone = here.nowMs() - claim.sinceMs >= MAX_WAIT_MS && !reachesMajority(claim);
        boolean begins = (isBacked || isAlone) && backing.back(claim.shard, here.self, claim.id, claim.sinceMs);
        if (begins) {
            claim.isAlone = !isBacked;
            claim.dependentFromMs = backing.formerStoppedMs(claim.shard);
            here.homes.beginTenure(claim);
            undisputedMs.put(claim.shard, here.nowMs() + MAX_WAIT_MS);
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
     * Handles a message by which another replica either backs this node as a shard's home, or resigns from that role
     * itself. A node becomes the home once a majority backs it, so the other backers answer late.
     *
     * @return for the target of a move that backs this home late, this node's claim, whose unfinished dependent writes
     *     the caller resends to it; otherwise null
     */
    public @Nullable Claim onYielded(NodeId from, Yielded message) {
        Claim claim = here.homes.claim(message.shard());
        if (claim == null || claim.id != message.id()) {
            backing.onStopped(from, message.shard());
            backing.answer();
            return null;
        }

        if (claim.state == Claim.State.ENDED) {
            return null;
        }
        boolean isLate = claim.state == Claim.State.HOME && !claim.isBackedBy(from);
        Row row = here.table().row(claim.shard);
        // While it counts only together with its source, it cannot have made another home's majority.
        boolean isTarget =
                row.hasTwoSets() && Objects.requireNonNull(row.move()).target().equals(from);
        if (isLate && !isTarget) {
            // It may have backed another home meanwhile, with a former backer whose withdrawal has not arrived.
            here.homes.takeOverAgain(claim.shard);
        }
        claim.add(from, isLate && !isTarget ? here.homes.takeOver(claim.shard) : 0);
        begun |= isLate;
        pursue(claim);
        return isLate && isTarget ? claim : null;
    }

    /**
     * Called when a replica names another node as the shard's home. The replica thereby rejects this node's claim, or
     * withdraws its backing.
     */
    public void onNotHome(NodeId from, NotHome message) {
        for (int shard = lane.number(); here.hasRing() && shard < here.ring().shards(); shard += lane.lanes()) {
            Claim claim = here.homes.claim(shard);
            if (claim != null && claim.id == message.id()) {
                claim.lose(from);
                claim.namedHomes.put(from, message.home());
                reopen(claim);
                stopWithoutMajority(claim);
            } else if (claim != null) {
                claim.loseFormer(message.id(), from);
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

    /**
     * Called when the connection to a node has closed or reopened. The node may have restarted, so neither backs the
     * other any more.
     */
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

    /**
     * Makes this node ask the shard's replicas again to back it. The asking ends once all back it, but a replica may
     * since have withdrawn, reconnected or joined. Does nothing if this node no longer claims the shard.
     */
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

    /**
     * Called after shards were split. The home of each half must ask the replicas anew to back it. Until it has,
     * replicas keep backing the parent shard's home for both halves. So a former home resigns from the new halves too:
     * a replica that split before the first resignation arrived would otherwise wait for it in vain.
     */
    public void onSplit(int formerShards) {
        here.homes.endAllTenures();
        backing.onSplit(formerShards);
        for (int shard = lane.number(); shard < here.ring().shards(); shard += lane.lanes()) {
            Claim inherited = here.homes.claim(shard);
            if (shard >= formerShards && inherited != null && !here.homes.isSelf(shard)) {
                // This must precede the next claim to the other half, which stopping the inherited one would close.
                claimOrStop(shard);
                resign(inherited, shard);
            }
        }
    }

    private void stopWithoutMajority(Claim claim) {
        boolean goesOn = claim.isAlone ? !reachesMajority(claim) : keepsMajority(claim);
        if (claim.state == Claim.State.HOME && !goesOn) {
            here.homes.endTenure(claim.shard);
        }
    }
}
