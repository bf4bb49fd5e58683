package dev.kvorum.core.node;

import dev.kvorum.core.handoff.Hints;
import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationFlaw;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.CheckAsked;
import dev.kvorum.core.lane.ReplicationInput.DiskFreed;
import dev.kvorum.core.lane.ReplicationInput.DiskFull;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.LinkClosed;
import dev.kvorum.core.lane.ReplicationInput.LinkOpened;
import dev.kvorum.core.lane.ReplicationInput.LoadFailed;
import dev.kvorum.core.lane.ReplicationInput.Loaded;
import dev.kvorum.core.lane.ReplicationInput.MembersChanged;
import dev.kvorum.core.lane.ReplicationInput.Received;
import dev.kvorum.core.lane.ReplicationInput.Rehashed;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.lane.ReplicationInput.ScanFailed;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationInput.StandingChanged;
import dev.kvorum.core.lane.ReplicationInput.StoreFailed;
import dev.kvorum.core.lane.ReplicationInput.Stored;
import dev.kvorum.core.lane.ReplicationInput.Submit;
import dev.kvorum.core.lane.ReplicationInput.Tick;
import dev.kvorum.core.lane.ReplicationInput.WasAway;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Comparing;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.PageAnswer;
import dev.kvorum.core.lane.ReplicationMessage.PageRequest;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.ReplicationMessage.ProbeAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Refused.Reason;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.lane.ShardOutlook;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.repair.Pulls;
import dev.kvorum.core.repair.Repair;
import dev.kvorum.core.repair.RepairProgress;
import dev.kvorum.core.replication.Coordinator;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.shard.Claim;
import dev.kvorum.core.shard.Claims;
import dev.kvorum.core.shard.Links;
import dev.kvorum.core.shard.LiveView;
import dev.kvorum.core.shard.LocalObjects;
import dev.kvorum.core.shard.Replica;
import dev.kvorum.core.shard.Settling;
import dev.kvorum.core.shard.Surroundings;
import dev.kvorum.core.shard.Table;
import dev.kvorum.core.shard.Timers;
import dev.kvorum.core.step.Machine;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The replication state machine of one {@link Lane}: coordinator and replica of the lane's shards.
 *
 * <p>A write is coordinated by its shard's home, a read by any complete replica; any other node forwards it there.
 * {@code docs/internals/replication.md} explains what R, W and N guarantee and what each failure means.
 */
public final class Replication implements Machine<ReplicationInput, ReplicationEffect> {

    private final Surroundings here;
    private final LocalObjects objects;

    private final Links links;
    private final Claims claims;
    final Coordinator coordinator;
    final Replica replica;
    final Repair repair;
    final Pulls pulls;
    private final Settling settling;
    final Hints hints;

    /** @param random generates actor ids, which must be unique, so two processes must never share a seed */
    public Replication(NodeId self, ReplicationConfig config, Lane lane, RandomGenerator random) {
        here = new Surroundings(self, config, lane, random);
        objects = new LocalObjects(here, new ObjectRouting(this));

        links = new Links(here);
        claims = new Claims(here, links, lane);
        replica = new Replica(here, objects);
        hints = new Hints(here, objects);
        coordinator = new Coordinator(here, objects, replica, hints::onAnswered);
        repair = new Repair(here, objects, replica, lane);
        pulls = repair.pulls();
        settling = new Settling(here, coordinator, objects, replica);
    }

    /** The number of client requests that are not answered yet. */
    public int operationsInFlight() {
        return coordinator.operationsInFlight();
    }

    /** The number of objects that were handed to the store and are not durable yet. */
    public int pendingStores() {
        return objects.pendingStores();
    }

    /** The number of keys whose last write some replica lacks, and will be sent when it can be reached. */
    public int hints() {
        return hints.size();
    }

    /** Can be called from any thread. */
    public RepairProgress repairProgress() {
        return repair.progress();
    }

    /** Homes and live replicas of the lane's shards, as this node sees them. */
    public ShardOutlook outlook() {
        return here;
    }

    @Override
    public void step(long nowMs, ReplicationInput input, Consumer<? super ReplicationEffect> out) {
        here.beginStep(nowMs, out);
        try {
            links.tellPace();
            take(input);
            reconsiderView();
            claims.look();
            if (claims.haveBegun()) {
                coordinator.retryWaiting();
            }
            objects.runReady();
        } finally {
            here.endStep();
        }
    }

    private void take(ReplicationInput input) {
        switch (input) {
            case Submit(long requestId, ClientRequest request) -> onSubmit(requestId, request);
            case Received(NodeId from, ReplicationMessage message) -> onMessage(from, message);
            case Stored(long storeId) -> objects.onStored(storeId);
            case Loaded(long loadId, KvObject object) -> objects.onLoaded(loadId, object);
            case Tick(long wallMs) -> onTick(wallMs);
            case StoreFailed(long storeId) -> objects.onStoreFailed(storeId);
            case LoadFailed(long loadId) -> objects.onLoadFailed(loadId);
            case Scanned page -> onScanned(page);
            case ScanFailed(long scanId) -> onScanFailed(scanId);
            case HashesRead read -> repair.onHashesRead(read);
            case Rehashed done -> repair.onRehashed(done);
            case CheckAsked() -> repair.onCheckAsked();
            case RingChanged change -> onRingChanged(change);
            case MembersChanged(SortedSet<NodeId> alive) -> links.onAlive(alive);
            case LinkOpened(NodeId node) -> claims.onLinkOpened(node);
            case LinkClosed(NodeId node) -> claims.onLinkClosed(node);
            case StandingChanged(Standing standing) -> onStandingChanged(standing);
            case WasAway() -> here.fall();
            case DiskFull() -> here.onDiskFull();
            case DiskFreed() -> here.onDiskFreed();
        }
    }

    private void onSubmit(long requestId, ClientRequest request) {
        repair.onClientWork();
        coordinator.onSubmit(requestId, request);
    }

    private void onScanned(Scanned page) {
        replica.onScanned(page);
        repair.onScanned(page);
    }

    private void onScanFailed(long scanId) {
        replica.onScanFailed(scanId);
        repair.onFailed(scanId);
    }

    // ---- messages

    private void onMessage(NodeId from, ReplicationMessage message) {
        links.onHeard(from);
        if (message instanceof WriteReplica || message instanceof ReadReplica || message instanceof Forward) {
            repair.onClientWork();
        }
        takeMessage(from, message);
    }

    private void takeMessage(NodeId from, ReplicationMessage message) {
        if (!here.hasRing()) {
            refuseUnready(from, message);
            return;
        }
        switch (message) {
            case WriteReplica write -> replica.onWrite(from, write);
            case WriteAck ack -> onAck(from, ack);
            case ReadReplica read -> replica.onRead(from, read);
            case ReadAnswer answer -> coordinator.onReadAnswer(from, answer);
            case Forward forward -> coordinator.onForward(from, forward);
            case Forwarded forwarded -> coordinator.onForwarded(from, forwarded);
            case Refused refused -> onRefused(from, refused);
            case NotHome elsewhere -> onNotHome(from, elsewhere);
            case Yield question -> claims.onYield(from, question);
            case Yielded answer -> onYielded(from, answer);
            case Probe probe -> links.onProbe(from, probe);
            case ProbeAnswer answer -> links.onProbeAnswer(from, answer);
            case PageRequest request -> replica.onPageRequest(from, request);
            case PageAnswer page -> pulls.onPage(from, page);
            case Comparing comparing -> repair.onMessage(from, comparing);
        }
    }

    /** Refuses requests that arrive before the ring, so that their senders do not wait until the deadline. */
    private void refuseUnready(NodeId from, ReplicationMessage message) {
        switch (message) {
            case WriteReplica ignored -> replica.refuse(from, message.id(), Reason.NOT_COMPLETE);
            case ReadReplica ignored -> replica.refuse(from, message.id(), Reason.NOT_COMPLETE);
            case Forward forward -> coordinator.onForward(from, forward);
            case PageRequest ignored -> replica.refuse(from, message.id(), Reason.NOT_COMPLETE);
            case Probe probe -> links.onProbe(from, probe);
            case ProbeAnswer answer -> links.onProbeAnswer(from, answer);
            case WriteAck ignored -> {}
            case ReadAnswer ignored -> {}
            case Forwarded ignored -> {}
            case Refused ignored -> {}
            case NotHome ignored -> {}
            case Yield ignored -> {}
            case Yielded ignored -> {}
            case PageAnswer ignored -> {}
            case Comparing ignored -> {}
        }
    }

    private void onNotHome(NodeId from, NotHome answer) {
        coordinator.onNotHome(from, answer);
        claims.onNotHome(from, answer);
    }

    private void onYielded(NodeId from, Yielded answer) {
        Claim backed = claims.onYielded(from, answer);
        if (backed != null) {
            coordinator.onBacked(backed, from);
        }
    }

    private void onAck(NodeId from, WriteAck ack) {
        hints.onAck(from, ack.id());
        coordinator.onAck(from, ack);
    }

    private void onRefused(NodeId from, Refused refused) {
        repair.onFailed(refused.id());
        ShardEntry newer = refused.newer();
        if (newer != null) {
            here.emit(new ReplicationEffect.RingBehind(from, newer.shard(), newer.epoch()));
            return;
        }
        coordinator.onRefused(from, refused);
        pulls.onFailed(refused.id());
    }

    // ---- changes of time, ring, view and standing

    private void onTick(long wallMs) {
        here.clocks.own(here.nowMs(), wallMs);
        links.onTick();
        claims.onTick();
        coordinator.retryWaiting();
        replica.onTick();
        settling.look();
        hints.onTick();
        repair.onTick();
        for (var timer = here.timers.due(here.nowMs()); timer != null; timer = here.timers.due(here.nowMs())) {
            onDue(timer.cause(), timer.operationId());
        }
    }

    private void onDue(Timers.Cause cause, long id) {
        switch (cause) {
            case DEADLINE -> coordinator.onDeadline(id);
            case HEDGE -> coordinator.onHedge(id);
            case HOLD -> coordinator.onHeldLongEnough(id);
            case RETRY -> {
                if (!coordinator.onRetry(id)) {
                    pulls.onRetry(id);
                }
            }
        }
    }

    private void onRingChanged(RingChanged change) {
        Table former = here.hasRing() ? here.table() : null;
        int above = here.config.has(ReplicationFlaw.EQUAL_EPOCH_IGNORED) ? 1 : 0;
        if (former != null && change.ring().epoch() < former.ring().epoch() + above) {
            return;
        }
        Table table = new Table(here.self, change);
        List<Integer> changed = former == null ? List.of() : table.changedSince(former);
        here.becomeTable(table);
        links.onRingChanged();
        hints.onRingChanged();
        claims.onChanged();
        changed.forEach(this::onEntryChanged);
        if (former != null && table.hasWeakerWrites(former)) {
            pulls.onWeakerWrites();
        }
        settling.begin(changed);
        replica.onRingChanged(this::takeMessage);
        pulls.reconsider();
    }

    private void onEntryChanged(int shard) {
        coordinator.onEntryChanged(shard);
        repair.onEntryChanged(shard);
    }

    private void reconsiderView() {
        if (!links.hasChanged()) {
            return;
        }
        LiveView former = here.view();
        LiveView view = links.view();
        if (view.equals(former)) {
            return;
        }
        here.becomeView(view);
        claims.onChanged();
        coordinator.onViewChanged(former);
        pulls.reconsider();
    }

    private void onStandingChanged(Standing standing) {
        here.becomeStanding(standing);
        links.probeAll();
        pulls.reconsider();
    }
}
