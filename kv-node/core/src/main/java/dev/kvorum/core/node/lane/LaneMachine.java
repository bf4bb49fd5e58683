package dev.kvorum.core.node.lane;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.eviction.CacheUsage;
import dev.kvorum.core.eviction.Eviction;
import dev.kvorum.core.explain.Explanations;
import dev.kvorum.core.feed.Watching;
import dev.kvorum.core.handoff.Hints;
import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.LeaderMessage.Confirm;
import dev.kvorum.core.lane.LeaderMessage.Unconfirmed;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.LinkClosed;
import dev.kvorum.core.lane.ReplicationInput.LinkOpened;
import dev.kvorum.core.lane.ReplicationInput.LoadFailed;
import dev.kvorum.core.lane.ReplicationInput.Loaded;
import dev.kvorum.core.lane.ReplicationInput.MembersChanged;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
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
import dev.kvorum.core.lane.ReplicationMessage.Agreeing;
import dev.kvorum.core.lane.ReplicationMessage.Comparing;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.ReplicationMessage.HandOver;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.HintKept;
import dev.kvorum.core.lane.ReplicationMessage.HintsDropped;
import dev.kvorum.core.lane.ReplicationMessage.KeepHint;
import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.PageAnswer;
import dev.kvorum.core.lane.ReplicationMessage.PageRequest;
import dev.kvorum.core.lane.ReplicationMessage.PatchedWrite;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.ReplicationMessage.ProbeAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Refused.Reason;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.Sweeping;
import dev.kvorum.core.lane.ReplicationMessage.Upkeep;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteByReference;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.lane.ShardOutlook;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.Claims;
import dev.kvorum.core.lane.state.Clocks;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.Links;
import dev.kvorum.core.lane.state.LiveView;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.ClientWrite;
import dev.kvorum.core.lane.state.LocalObjects.Look;
import dev.kvorum.core.lane.state.LocalObjects.Merge;
import dev.kvorum.core.lane.state.LocalObjects.Modification;
import dev.kvorum.core.lane.state.LocalObjects.Sweeper;
import dev.kvorum.core.lane.state.Pulse;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.lane.state.Table;
import dev.kvorum.core.lane.state.Timers;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.leader.Leaders;
import dev.kvorum.core.rebalance.Departures;
import dev.kvorum.core.rebalance.Strays;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.removal.BucketPurge;
import dev.kvorum.core.removal.ExpiredValues;
import dev.kvorum.core.removal.Obstacle;
import dev.kvorum.core.removal.Removal;
import dev.kvorum.core.repair.MissingShards;
import dev.kvorum.core.repair.Repair;
import dev.kvorum.core.repair.RepairProgress;
import dev.kvorum.core.replication.Agreement;
import dev.kvorum.core.replication.Coordinator;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.step.Machine;
import dev.kvorum.core.turn.Background;
import dev.kvorum.core.turn.Scheduler;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The machine of one {@link Lane}. It both coordinates client requests for the lane's shards and acts as their replica.
 *
 * <p>One replica of each shard, its home, coordinates all writes. Any complete replica can coordinate a read. Other
 * nodes forward the request to such a replica. {@code docs/internals/replication.md} explains what R, W and N guarantee
 * and what each failure means.
 */
public final class LaneMachine implements Machine<ReplicationInput, ReplicationEffect> {

    final LaneState here;
    private final Lane lane;
    private final LocalObjects objects;

    private final Links links;
    private final Claims claims;
    private final Coordinator coordinator;
    private final Replica replica;
    private final Agreement agreement;
    private final Repair repair;
    private final MissingShards missingShards;
    private final Settling settling;
    private final Hints hints;
    private final Removal removal;
    private final BucketPurge purge;
    private final ExpiredValues expired;
    private final Eviction eviction;
    private final Strays strays;
    private final Leaders leaders;
    private final Watching watching;
    private final Departures departures;
    private final MessageRouting messages = new MessageRouting();

    /**
     * Creates the machine of one lane.
     *
     * @param random generates the lane's actors. They must be unique, so two processes must never share a seed
     */
    public LaneMachine(NodeId self, ReplicationConfig config, Lane lane, RandomGenerator random) {
        this.lane = lane;
        here = new LaneState(self, config, lane, random);
        objects = new LocalObjects(here, new ObjectRouting());

        links = here.links;
        replica = new Replica(here, objects);
        claims = new Claims(here, links, replica);
        agreement = new Agreement(here, objects, claims);
        hints = new Hints(here, objects, lane);
        leaders = new Leaders(here, objects, replica, hints::onAnswered, this::catchUp);
        coordinator = new Coordinator(here, objects, replica, hints::onAnswered, leaders);
        strays = new Strays(here, lane, this::replay);
        repair = new Repair(here, objects, replica, leaders, strays::has);
        missingShards = repair.missingShards();
        settling = new Settling(here, this::hasEarlierWork, objects, replica);
        removal = new Removal(here, objects, settling, repair, leaders);
        purge = new BucketPurge(here, objects, settling);
        expired = new ExpiredValues(here, objects, coordinator::submitOwn);
        eviction = new Eviction(here, objects, coordinator::submitOwn);
        here.evicting = eviction;
        departures = new Departures(here, settling, lane, strays, leaders::owesRepliesBefore);
        watching = new Watching(here, objects, leaders);
    }

    private boolean replay(int shard) {
        return repair.staging().replay(shard);
    }

    private void catchUp(int shard) {
        repair.onHintsDropped(shard);
    }

    private boolean hasEarlierWork(Settling.Round round, long lastId) {
        return coordinator.hasAny(round, lastId)
                || repair.staging().hasAny(round, lastId)
                || leaders.journals.hasAny(round, lastId);
    }

    /** Loads the stored notes of the kinds {@link Note#RESTORED}. Must be called before the first {@link #step}. */
    public void restore(List<Note> notes) {
        for (Note note : notes) {
            switch (note.name()[0]) {
                case Note.STRAY -> strays.restore(note);
                case Note.OPEN -> repair.staging().restore(note);
                case Note.HORIZON -> here.horizons.restore(note);
                default -> {}
            }
        }
        leaders.restore(
                notes.stream().filter(note -> note.name()[0] == Note.JOURNAL).toList());
    }

    /** Sets who hears of the lane's messages and changes. Must be called before the first {@link #step}. */
    public void speakTo(Audience audience) {
        here.audience = audience;
    }

    /** Sets what the lane shares with the others of its node. Must be called before the first {@link #step}. */
    public void share(Pulse pulse) {
        links.share(pulse);
        here.recorder.share(pulse);
    }

    /** Sets who decides when programs run. Must be called before the first {@link #step}. */
    public void scheduleBy(Scheduler scheduler) {
        here.deferrals.scheduleBy(scheduler);
    }

    /** Sets who paces the lane's background work. Must be called before the first {@link #step}. */
    public void paceBy(Background background) {
        here.throttle.paceBy(background);
    }

    /** Sets who delays the lane's slow start. Must be called before the first {@link #step}. */
    public void withholdHomesWhile(BooleanSupplier isPriming) {
        here.slowStart.waitWhile(isPriming);
    }

    /** Sets the memory to which requests are charged. Must be called before the first {@link #step}. */
    public void chargeTo(NodeMemory memory) {
        here.charges.limitTo(memory, links::isBehind);
    }

    /** The number of client requests that are not answered yet. */
    public int operationsInFlight() {
        return coordinator.operationsInFlight();
    }

    /** Whether a stop would lose a part of a write's reply. May be called from any thread. */
    public boolean owesReplies() {
        return leaders.owesRepliesBefore(Long.MAX_VALUE);
    }

    /** The number of objects that were handed to the store and are not durable yet. */
    public int pendingStores() {
        return objects.pendingStores();
    }

    /** The cluster's clock as this lane sees it. */
    public Clocks clocks() {
        return here.clocks;
    }

    /** The terms that this lane leads. */
    public Leaders leaders() {
        return leaders;
    }

    public void runScriptsBy(IntFunction<Scripts> ofBucket) {
        here.runScriptsBy(ofBucket);
    }

    public Explanations explanations() {
        return here.explanations;
    }

    /** The hints that this lane keeps. */
    public Hints hints() {
        return hints;
    }

    /** For each shard whose tombstones cannot be removed at present, the reason. May be called from any thread. */
    public List<Obstacle> removalObstacles() {
        return removal.obstacles();
    }

    /** The figures of each bucket with {@code maxBytes}. May be called from any thread. */
    public List<CacheUsage> cacheUsage() {
        return eviction.usage();
    }

    /** For how long the oldest dead key that this node should remove has been dead. May be called from any thread. */
    public long oldestDeadMs() {
        return removal.oldestDeadMs();
    }

    /**
     * The progress of copying missing data and of anti-entropy for this lane's shards. May be called from any thread.
     */
    public RepairProgress repairProgress() {
        return repair.progress();
    }

    /** The home and the number of live replicas of each shard of this lane, as this node sees them. */
    public ShardOutlook outlook() {
        return here;
    }

    @Override
    public void step(long nowMs, ReplicationInput input, Consumer<? super ReplicationEffect> out) {
        here.beginStep(nowMs, out);
        try {
            links.tellPace();
            here.explanations.onInput(input);
            take(input);
            reconsiderView();
            claims.look();
            if (claims.haveBegun()) {
                leaders.reconsider();
                coordinator.retryWaiting();
            }
            watching.goOn();
            leaders.takeOwnMessages();
            objects.runReady();
            if (here.charges.resume(nowMs)) {
                leaders.takeOwnMessages();
                objects.runReady();
            }
            watching.onStepEnding();
        } finally {
            here.endStep();
        }
    }

    private void take(ReplicationInput input) {
        switch (input) {
            case Submit(long requestId, ClientRequest request) -> onSubmit(requestId, request);
            case Received(NodeId from, ReplicationMessage message) -> messages.onMessage(from, message);
            case Stored(long storeId) -> objects.onStored(storeId);
            case Loaded(long loadId, KvObject object, var _) -> objects.onLoaded(loadId, object);
            case Tick(long wallMs) -> onTick(wallMs);
            case StoreFailed(long storeId) -> onStoreFailed(storeId);
            case ReplicationInput.Resumed(long id) -> onResumed(id);
            case ReplicationInput.Replied(long id, var reply) -> leaders.onReplied(id, reply);
            case LoadFailed(long loadId) -> objects.onLoadFailed(loadId);
            case Scanned page -> onScanned(page);
            case ScanFailed(long scanId) -> onScanFailed(scanId);
            case HashesRead read -> onHashesRead(read);
            case Rehashed done -> repair.onRehashed(done);
            case OfNotes answer -> onNotes(answer);
            case StreamInput news -> repair.onStream(news);
            case ReplicationInput.AskLeader ask -> watching.onAsked(ask.requestId(), ask.question());
            case ReplicationInput.ForRepair work -> repair.onWork(work);
            case ReplicationInput.LogOrdered(var order) -> leaders.onLogOrder(order);
            case RingChanged change -> onRingChanged(change);
            case ReplicationInput.OfPeers change -> onPeersChanged(change);
            case StandingChanged(Standing standing) -> onStandingChanged(standing);
            case WasAway() -> here.fall();
            case ReplicationInput.SpeedChanged(var speed) -> here.becomeSpeed(speed);
            case ReplicationInput.OfRoom change -> here.disks.onRoom(change, here.nowMs());
        }
    }

    private void onSubmit(long requestId, ClientRequest request) {
        here.throttle.onClientWork(here.nowMs());
        here.recorder.followOtherLanes();
        coordinator.onSubmit(requestId, request);
        here.slowStart.onClientWork();
    }

    private void onResumed(long id) {
        if (!here.deferrals.onResumed(here.nowMs(), id) && !leaders.onWorkerEnded(id)) {
            leaders.onResumed();
        }
    }

    private void onStoreFailed(long storeId) {
        leaders.onStoreFailed();
        eviction.onStoreFailed();
        watching.onStoreFailed();
        objects.onStoreFailed(storeId);
    }

    private void onHashesRead(HashesRead read) {
        here.hashes.onRead(read);
        repair.onHashesRead(read);
    }

    private void onScanned(Scanned page) {
        replica.onScanned(page);
        repair.onScanned(page);
        removal.onScanned(page);
        purge.onScanned(page);
        eviction.onScanned(page);
        expired.onScanned(page);
        strays.onScanned(page);
        watching.onScanned(page);
    }

    private void onScanFailed(long scanId) {
        replica.onScanFailed(scanId);
        repair.onFailed(scanId);
        removal.onScanFailed(scanId);
        purge.onScanFailed(scanId);
        eviction.onScanFailed(scanId);
        expired.onScanFailed(scanId);
        strays.onScanFailed(scanId);
        watching.onScanFailed(scanId);
    }

    private void onNotes(OfNotes answer) {
        if (leaders.onNotes(answer) || watching.onNotes(answer)) {
            return;
        }
        here.hashes.resume(answer.id());
        hints.onNotes(answer);
        repair.onNotes(answer);
        removal.onNotes(answer);
        departures.onStoreAnswer(answer);
        if (strays.onNotes(answer)) {
            missingShards.reconsider();
        }
    }

    // ---- changes of time, ring, live nodes and standing

    private void onTick(long wallMs) {
        here.clocks.onTick(here.nowMs(), wallMs);
        here.slowStart.onTick();
        here.stalls.onTick(here.nowMs());
        links.onTick();
        claims.onTick();
        here.deferrals.onTick(here.nowMs());
        leaders.onTick();
        here.recorder.onTick(leaders::leads);
        coordinator.onTick();
        replica.onTick();
        objects.onTick();
        settling.look();
        hints.onTick();
        repair.onTick();
        removal.onTick();
        purge.onTick();
        expired.onTick();
        eviction.onTick();
        departures.onTick();
        strays.onTick();
        watching.onTick();
        for (var timer = here.timers.due(here.nowMs()); timer != null; timer = here.timers.due(here.nowMs())) {
            onDue(timer.cause(), timer.operationId());
        }
    }

    private void onDue(Timers.Cause cause, long id) {
        switch (cause) {
            case DEADLINE, GRACE -> coordinator.onDeadline(id);
            case HEDGE -> coordinator.onHedge(id);
            case HOLD -> coordinator.onHeldLongEnough(id);
            case RETRY -> coordinator.onRetry(id);
        }
    }

    private void onPeersChanged(ReplicationInput.OfPeers change) {
        switch (change) {
            case MembersChanged(SortedSet<NodeId> alive) -> links.onAlive(alive);
            case LinkOpened(NodeId node) -> claims.onLinkOpened(node);
            case LinkClosed(NodeId node) -> claims.onLinkClosed(node);
        }
    }

    private void onRingChanged(RingChanged change) {
        if (!here.hasRing() || change.ring().epoch() >= here.ring().epoch()) {
            adopt(new Table(here.self, lane, change));
        }
    }

    private void adopt(Table table) {
        Table former = here.hasRing() ? here.table() : null;
        List<Integer> changed = former == null ? List.of() : table.changedSince(former);
        here.becomeTable(table);
        if (former == null || !former.ring().nodes().equals(table.ring().nodes())) {
            links.onNodesChanged();
        }
        hints.onRingChanged();
        eviction.onRingChanged();

        if (former != null && former.ring().shards() < table.ring().shards()) {
            claims.onSplit(former.ring().shards());
            missingShards.startOver();
        }
        claims.onChanged();
        leaders.onRingChanged();
        watching.onRingChanged();
        changed.forEach(this::onEntryChanged);
        if (former != null && table.hasWeakerWrites(former)) {
            missingShards.startOver();
        }
        settling.begin(changed);
        departures.onRingChanged();
        replica.onRingChanged(messages::takeMessage);
        missingShards.reconsider();
    }

    private void onEntryChanged(int shard) {
        coordinator.onEntryChanged(shard);
        repair.onEntryChanged(shard);
        removal.onEntryChanged(shard);
        purge.onEntryChanged(shard);
        eviction.onEntryChanged(shard);
        expired.onEntryChanged(shard);
    }

    private void reconsiderView() {
        if (!links.hasChanged()) {
            return;
        }
        LiveView former = here.view();
        List<LiveView.Sight> changes = links.changes();
        if (changes.isEmpty()) {
            return;
        }
        here.changeView(changes);
        links.tellPace();
        claims.onChanged();
        coordinator.onViewChanged(former);
        watching.onViewChanged();
        missingShards.reconsider();
    }

    private void onStandingChanged(Standing standing) {
        here.becomeStanding(standing);
        links.probeAll();
        leaders.reconsider();
        missingShards.reconsider();
    }

    /** Dispatches each replication message from another node to the component that handles it. */
    private final class MessageRouting {

        void onMessage(NodeId from, ReplicationMessage message) {
            if (!(message instanceof ReplicationMessage.LaneStalled)) {
                links.onHeard(from);
            }
            if (message instanceof Agreeing
                    || message instanceof WriteReplica
                    || message instanceof ReadReplica
                    || message instanceof Confirm
                    || message instanceof Forward) {
                here.throttle.onClientWork(here.nowMs());
                here.slowStart.onClientWork();
            }
            here.recorder.follow(message.carriedInterval());
            takeMessage(from, message);
        }

        void takeMessage(NodeId from, ReplicationMessage message) {
            if (!here.hasRing()) {
                refuseUnready(from, message);
                return;
            }
            switch (message) {
                case Agreeing agreeing -> onAgreeing(from, agreeing);
                case WriteReplica write -> onWrite(from, write);
                case WriteAck ack -> onAck(from, ack);
                case ReadReplica read -> replica.onRead(from, read);
                case ReadAnswer answer -> onReadAnswer(from, answer);
                case LeaderMessage led -> onLeader(from, led);
                case Forward forward -> coordinator.onForward(from, forward);
                case Forwarded forwarded -> coordinator.onForwarded(from, forwarded);
                case Refused refused -> onRefused(from, refused);
                case NotHome elsewhere -> onNotHome(from, elsewhere);
                case Yield question -> claims.onYield(from, question);
                case Yielded answer -> onYielded(from, answer);
                case Probe probe -> links.onProbe(from, probe);
                case ProbeAnswer answer -> links.onProbeAnswer(from, answer);
                case PageRequest request -> replica.onPageRequest(from, request);
                case PageAnswer page -> missingShards.onPage(from, page);
                case Upkeep upkeep -> onUpkeep(from, upkeep);
            }
        }

        private void onAgreeing(NodeId from, Agreeing message) {
            switch (message) {
                case HashedWrite hashed -> onHashedWrite(from, hashed);
                case WriteByReference named -> onWriteByReference(from, named);
                case HashedRead hashed -> {
                    if (!agreement.tryRead(from, hashed)) {
                        replica.onRead(from, hashed.read());
                    }
                }
                case PatchedWrite patched -> replica.onPatchedWrite(from, patched);
                case Same same -> {
                    coordinator.onSame(from, same);
                    leaders.journals.onSame(from, same);
                }
            }
        }

        private void onWriteByReference(NodeId from, WriteByReference named) {
            KvObject object = leaders.journals.promises.find(named.key(), named.digest());
            if (object == null) {
                replica.refuse(from, named.id(), Reason.NOT_COMPLETE);
            } else {
                onHashedWrite(from, named.hashed().with(object));
            }
        }

        private void onHashedWrite(NodeId from, HashedWrite hashed) {
            if (strays.has(here.shardOf(hashed.write().key())) || !agreement.tryWrite(from, hashed)) {
                onWrite(from, hashed.write());
            }
        }

        private void onWrite(NodeId from, WriteReplica write) {
            int shard = here.shardOf(write.key());
            if (here.isComplete(shard)) {
                replica.onWrite(from, write);
            } else if (strays.has(shard)) {
                replica.refuse(from, write.id(), Reason.NOT_COMPLETE);
            } else {
                repair.staging().onWrite(from, write);
            }
        }

        private void onUpkeep(NodeId from, Upkeep message) {
            switch (message) {
                case Comparing comparing -> repair.onMessage(from, comparing);
                case Sweeping sweeping -> removal.onMessage(from, sweeping);
                case WatchMessage watch -> watching.onMessage(from, watch);
                case ReplicationMessage.ForBroker _ -> {}
                case ReplicationMessage.LaneStalled report -> links.onStalled(from, report);
                case ReplicationMessage.CacheNews news -> eviction.onNews(from, news);
                case KeepHint hint -> hints.onKeepHint(from, hint);
                case HintKept kept -> {
                    hints.onHintKept(kept);
                    coordinator.onHintKept(from, kept);
                }
                case HandOver(WriteReplica write) -> replica.onHandOver(from, write);
                case HintsDropped dropped -> repair.onHintsDropped(dropped.shard());
            }
        }

        /**
         * Handles a message that arrives before this node knows the ring. Requests for data are refused at once, so
         * that their senders do not wait until the deadline.
         */
        private void refuseUnready(NodeId from, ReplicationMessage message) {
            switch (message) {
                case WriteReplica ignored -> replica.refuse(from, message.id(), Reason.NOT_COMPLETE);
                case ReadReplica ignored -> replica.refuse(from, message.id(), Reason.NOT_COMPLETE);
                case HashedWrite _, WriteByReference _ -> replica.refuse(from, message.id(), Reason.NOT_COMPLETE);
                case HashedRead _, PatchedWrite _ -> replica.refuse(from, message.id(), Reason.NOT_COMPLETE);
                case Forward forward -> coordinator.onForward(from, forward);
                case PageRequest ignored -> replica.refuse(from, message.id(), Reason.NOT_COMPLETE);
                case Probe probe -> links.onProbe(from, probe);
                case ProbeAnswer answer -> links.onProbeAnswer(from, answer);
                case WriteAck ignored -> {}
                case ReadAnswer ignored -> {}
                case Same ignored -> {}
                case Forwarded ignored -> {}
                case Refused ignored -> {}
                case NotHome ignored -> {}
                case Yield ignored -> {}
                case Yielded ignored -> {}
                case PageAnswer ignored -> {}
                case Upkeep _, LeaderMessage _ -> {}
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

        private void onLeader(NodeId from, LeaderMessage message) {
            switch (message) {
                case LeaderMessage.Inquiry inquiry -> coordinator.onInquiry(from, inquiry);
                case LeaderMessage.Verdict verdict -> coordinator.onVerdict(from, verdict);
                case LeaderMessage.Prolonged news -> coordinator.onProlonged(from, news);
                case Unconfirmed answer -> onUnconfirmed(from, answer);
                default -> leaders.onMessage(from, message);
            }
        }

        private void onUnconfirmed(NodeId from, Unconfirmed answer) {
            if (leaders.confirms(from, answer)) {
                coordinator.onForwarded(from, new Forwarded(answer.id(), answer.reply()));
            } else {
                coordinator.onRefused(from, new Refused(answer.id(), Reason.EPOCH_BEHIND, null));
            }
        }

        private void onReadAnswer(NodeId from, ReadAnswer answer) {
            coordinator.onReadAnswer(from, answer);
            leaders.journals.onReadAnswer(from, answer);
        }

        private void onAck(NodeId from, WriteAck ack) {
            hints.onAck(from, ack.id());
            strays.onAck(ack.id());
            coordinator.onAck(from, ack);
            leaders.journals.onAck(from, ack);
        }

        private void onRefused(NodeId from, Refused refused) {
            if (refused.reason() == Reason.STORAGE_FULL) {
                here.disks.onPeerFull(from, here.nowMs());
            }
            repair.onFailed(refused.id());
            hints.onRefused(from, refused);
            removal.onRefused(refused);
            strays.onRefused(refused);
            leaders.journals.onRefused(from, refused);
            ShardEntry newer = refused.newer();
            if (newer != null) {
                here.emit(new ReplicationEffect.RingBehind(from, newer.shard(), newer.epoch()));
                return;
            }
            coordinator.onRefused(from, refused);
        }
    }

    /** Dispatches the results of reading and writing objects in the local store to the component that asked. */
    private final class ObjectRouting implements LocalObjects.Listener {

        @Override
        public void onTurn(Modification modification, KvObject object) {
            switch (modification) {
                case ClientWrite write -> coordinator.onTurn(write, object);
                case Sweeper sweeper -> removal.steps.onTurn(sweeper, object);
                case Merge merge -> replica.onTurn(merge, object);
                case LocalObjects.Task task -> {
                    task.onTurn(object);
                    objects.finish(task.key());
                }
            }
        }

        @Override
        public void onTurnFailed(Modification modification) {
            switch (modification) {
                case ClientWrite write -> coordinator.onTurnFailed(write);
                case Sweeper sweeper -> removal.steps.onTurnFailed(sweeper);
                case LocalObjects.Task task -> {
                    task.onTurnFailed();
                    objects.finish(task.key());
                }
                case Merge merge -> {
                    replica.onTurnFailed(merge);
                    onNotDurable(merge.after());
                }
            }
        }

        @Override
        public void onSeen(Look look, KvObject object) {
            switch (look) {
                case Look.ForGather gather -> coordinator.onSeen(gather, object);
                case Look.ForPeer peer -> replica.onSeen(peer, object);
                case Look.ForHint hint -> hints.onSeen(hint, object);
                case Look.ForCondition condition -> coordinator.onSeen(condition, object);
            }
        }

        @Override
        public void onLookFailed(Look look) {
            switch (look) {
                case Look.ForGather gather -> coordinator.onLookFailed(gather);
                case Look.ForPeer peer -> replica.onLookFailed(peer);
                // The object for a hinted handoff could not be read. The hint stays on the disk, and is retried later.
                case Look.ForHint ignored -> {}
                case Look.ForCondition condition -> coordinator.onLookFailed(condition);
            }
        }

        @Override
        public void onStoring(Key key, @Nullable KvObject former, KvObject object) {
            here.disks.onStoring(key, former, object, here.nowMs());
            eviction.onStoring(key, former, object);
            watching.onStoring(key, former, object);
            removal.onStoring(key, object);
            purge.onStoring(key, object);
            expired.onStoring(key, object);
        }

        @Override
        public void onDurable(AfterStore after) {
            switch (after) {
                case AfterStore.AckTo ack -> replica.onDurable(ack);
                case AfterStore.CountSelf(long operationId) -> coordinator.onWriteDurable(operationId);
                case AfterStore.CountRepair(long operationId) -> coordinator.onRepairDurable(operationId);
                case AfterStore.CountPage(long pullId) -> missingShards.onObjectMerged(pullId);
                case AfterStore.CountFetched(long fetchId) -> repair.onFetchedMerged(fetchId);
                case AfterStore.CountSwept(long stepId) -> removal.steps.onDurable(stepId);
                case AfterStore.CountLed(long id) -> leaders.journals.onDurable(id);
                case AfterStore.CountPurged() -> purge.onKeyDone();
                case AfterStore.CountExpired() -> expired.onKeyDone();
            }
        }

        @Override
        public void onNotDurable(AfterStore after) {
            switch (after) {
                case AfterStore.AckTo ack -> replica.onNotDurable(ack);
                case AfterStore.CountRepair(long operationId) -> coordinator.onRepairNotDurable(operationId);
                case AfterStore.CountPage(long pullId) -> missingShards.onFailed(pullId);
                case AfterStore.CountFetched(long fetchId) -> repair.onFailed(fetchId);
                case AfterStore.CountSwept(long stepId) -> removal.steps.onFailed(stepId);
                case AfterStore.CountLed(long id) -> leaders.journals.onNotDurable(id);
                case AfterStore.CountPurged() -> purge.onKeyFailed();
                case AfterStore.CountExpired() -> expired.onKeyFailed();
                case AfterStore.CountSelf(long operationId) -> coordinator.onWriteNotDurable(operationId);
            }
        }
    }
}
