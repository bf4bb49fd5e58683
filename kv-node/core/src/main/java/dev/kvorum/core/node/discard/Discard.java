package dev.kvorum.core.node.discard;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.node.NodeStanding.State;
import dev.kvorum.core.node.discard.DiscardInput.Observed;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanMessage.Ask;
import dev.kvorum.core.node.link.ScanMessage.Declined;
import dev.kvorum.core.node.link.ScanMessage.Listed;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.step.Machine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node gives up a damaged volume, and when it deletes the former store to make room: a disk that was
 * more than half full cannot hold both that store and the one that is rebuilt in its place.
 *
 * <p>Both need {@link OtherReplicas} that hold everything. But what a node knows of them lags: two damaged nodes would
 * each see the other complete and live, and both would go. So the node first holds a roll call, in which every other
 * voter of its shards must confirm that it still has its data. Of two nodes that ask at once, the lower id goes first.
 * A voter of the authority also asks the other voters before it gives up its volume, because its vote goes with it.
 */
public final class Discard implements Machine<DiscardInput, DiscardEffect> {

    private enum Aim {
        GIVE_UP,
        DELETE_FORMER
    }

    /** @param epoch of the ring by which the awaited nodes were chosen */
    private record RollCall(long id, Aim aim, long epoch, long endMs, TreeSet<NodeId> awaited) {}

    private final NodeId self;
    private final VolumeId volume;
    private final DiscardConfig config;
    private @Nullable Observed node;
    private @Nullable RollCall call;
    private long lastId;
    private boolean damaged;
    private boolean givenUp;
    private boolean mayHaveFormer = true;

    /** @param firstId a random number, so that no late answer to an earlier process fits a roll call of this one */
    public Discard(NodeId self, VolumeId volume, DiscardConfig config, long firstId) {
        this.self = self;
        this.volume = volume;
        this.config = config;
        this.lastId = firstId;
    }

    @Override
    public void step(long nowMs, DiscardInput input, Consumer<? super DiscardEffect> out) {
        switch (input) {
            case Observed observed -> node = observed;
            case DiscardInput.DamageFound() -> damaged = true;
            case DiscardInput.Tick tick -> onTick(nowMs, tick, out);
            case DiscardInput.Received(NodeId from, Ask ask) -> onAsk(from, ask, out);
            case DiscardInput.Received(NodeId from, Listed listed) -> onConfirmed(nowMs, from, listed.id(), out);
            case DiscardInput.Received(NodeId _, Declined(long id)) -> onDeclined(id);
            case DiscardInput.FormerKept() -> mayHaveFormer = true;
        }
    }

    private void onTick(long nowMs, DiscardInput.Tick tick, Consumer<? super DiscardEffect> out) {
        if (node == null || givenUp || (call != null && nowMs < call.endMs())) {
            return;
        }
        call = null;
        if (damaged && others().canStandIn(tick.liveReplicas()) && others().keepAuthority(node.members())) {
            callRoll(nowMs, Aim.GIVE_UP, out);
        } else if (tick.diskIsFull() && mayHaveFormer && others().holdEverything()) {
            callRoll(nowMs, Aim.DELETE_FORMER, out);
        }
    }

    private void onAsk(NodeId from, Ask ask, Consumer<? super DiscardEffect> out) {
        if (!ask.isRollCall()) {
            return;
        }
        boolean leaves = call != null && call.aim() == Aim.GIVE_UP;
        if (givenUp || !votes(ask) || (leaves && self.compareTo(from) < 0)) {
            out.accept(new DiscardEffect.Send(from, new Declined(ask.id())));
            return;
        }
        if (leaves) {
            // The asker relies on this volume from now on, so the confirmations that this node has got are void.
            call = null;
        }
        out.accept(
                new DiscardEffect.Send(from, new Listed(ask.id(), ask.wanted().after(), List.of())));
    }

    private void onConfirmed(long nowMs, NodeId from, long id, Consumer<? super DiscardEffect> out) {
        if (call != null && call.id() == id) {
            call.awaited().remove(from);
            discardIfConfirmed(nowMs, call, out);
        }
    }

    private void onDeclined(long id) {
        if (call != null && call.id() == id) {
            call = null;
        }
    }

    /**
     * One shard is enough for each node: a new volume changes the epochs of all its shards, so an asker that has this
     * epoch knows of the volume. A node that rebuilds other shards confirms too, or two of them with full disks would
     * wait for each other.
     */
    private boolean votes(Ask ask) {
        ScanPosition position = ask.wanted().after();
        if (node == null || position.isEnd()) {
            return false;
        }
        State state = node.standing().state();
        Row row =
                node.state().shards().get(node.ring().shardOf(position.slot())).row();
        return (state == State.READY || state == State.RECOVERING)
                && row.epoch() == ask.epoch()
                && row.voters().contains(self);
    }

    private void callRoll(long nowMs, Aim aim, Consumer<? super DiscardEffect> out) {
        Observed now = Objects.requireNonNull(node);
        RollCall begun = new RollCall(++lastId, aim, now.state().epoch(), nowMs + config.answerMs(), new TreeSet<>());
        call = begun;
        Map<NodeId, Row> asked = others().voters();
        if (aim == Aim.GIVE_UP) {
            others().fellowVoters().forEach(asked::putIfAbsent);
        }
        asked.forEach((voter, row) -> {
            if (ScanMessage.isKnownTo(now.state().node(voter))) {
                begun.awaited().add(voter);
                Ask ask = Ask.rollCall(begun.id(), row.epoch(), now.ring().firstSlot(row.shard()));
                out.accept(new DiscardEffect.Send(voter, ask));
            } else if (!others().hasRegistered(voter)) {
                // Its build is unknown, so it can neither be asked nor be excused as too old to answer.
                begun.awaited().add(voter);
            }
        });
        discardIfConfirmed(nowMs, begun, out);
    }

    private void discardIfConfirmed(long nowMs, RollCall held, Consumer<? super DiscardEffect> out) {
        if (!held.awaited().isEmpty()) {
            return;
        }
        call = null;
        OtherReplicas others = others();
        if (nowMs < held.endMs() && others.state().epoch() == held.epoch() && others.holdEverything()) {
            discard(held.aim(), out);
        }
    }

    private OtherReplicas others() {
        return new OtherReplicas(Objects.requireNonNull(node).state(), self, volume);
    }

    private void discard(Aim aim, Consumer<? super DiscardEffect> out) {
        switch (aim) {
            case GIVE_UP -> {
                givenUp = true;
                out.accept(new DiscardEffect.GiveUp());
            }
            case DELETE_FORMER -> {
                mayHaveFormer = false;
                out.accept(new DiscardEffect.DeleteFormer());
            }
        }
    }
}
