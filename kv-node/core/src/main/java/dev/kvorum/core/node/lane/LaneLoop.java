package dev.kvorum.core.node.lane;

import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.CheckAsked;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationInput.LoadFailed;
import dev.kvorum.core.lane.ReplicationInput.Loaded;
import dev.kvorum.core.lane.ReplicationInput.Received;
import dev.kvorum.core.lane.ReplicationInput.Rehashed;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.lane.ReplicationInput.ScanFailed;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationInput.StoreFailed;
import dev.kvorum.core.lane.ReplicationInput.Stored;
import dev.kvorum.core.lane.ReplicationInput.Submit;
import dev.kvorum.core.lane.ReplicationInput.Tick;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ShardOutlook;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.lane.state.UnansweredReads;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs the lanes of one event loop ({@link Lanes}). Routes every request and message to the lane that serves its shard,
 * which may be on another loop. A connection belongs to a loop, not to a shard, so a request can arrive at any loop. If
 * that loop carried it out itself, two threads could write the same key without knowing of each other.
 *
 * <p>Used only by the thread of its loop. Input that arrives while a lane is handling another input is queued until it
 * has finished.
 */
public final class LaneLoop {

    /** What this class needs from the shell. */
    public interface Shell {

        /**
         * Carries out an effect of a lane, such as a send or a disk write. Must not answer the client on a
         * {@link ReplicationEffect.Reply}, because its request id is internal to {@link LaneLoop}. The client's answer
         * comes separately, through {@link #answer} on the event loop at which the request arrived.
         */
        void perform(ReplicationEffect effect);

        /** Answers a client request that arrived at this loop. */
        void answer(long requestId, ClientReply reply);

        /**
         * Passes the input to {@link LaneLoop#take(long, LoopInput)} on another event loop. Inputs must arrive there in
         * the order of the calls.
         */
        void hand(int loop, LoopInput input);
    }

    /**
     * The most event loops that a node can have. Internal request ids encode the loop at which the request arrived as
     * their remainder modulo this number.
     */
    public static final int MAX_LOOPS = 64;

    private final int number;
    private final Lanes lanes;
    private final Shell shell;
    private final @Nullable LaneMachine[] byLane;
    private final List<LaneMachine> own = new ArrayList<>();
    private final LoopRequests elsewhere = new LoopRequests();
    private final SharedReads reads;
    private final UnansweredReads unansweredReads = new UnansweredReads();
    private final ReplyRoom room;
    private final CommonKeys commonKeys = new CommonKeys();

    /** The tags of the requests from other loops that have room for their replies. */
    private final Set<Long> withRoom = new HashSet<>();

    private final Backlog backlog = new Backlog();
    private final ArrayDeque<ReplicationInput> next = new ArrayDeque<>();
    private final Consumer<ReplicationEffect> effects = this::onEffect;

    /** The ids of the lanes' own requests, which travel under negative request ids. */
    private final Map<Long, Long> ofLanes = new HashMap<>();

    private long lastOfLanes;
    private @Nullable Ring ring;
    private long nowMs;
    private boolean stepping;

    /**
     * Creates the machines of the lanes that this event loop serves.
     *
     * @param number the number of this event loop
     * @param machines creates the machine for a lane number
     */
    public LaneLoop(int number, Lanes lanes, IntFunction<LaneMachine> machines, Shell shell) {
        this.number = number;
        this.lanes = lanes;
        this.shell = shell;
        this.reads = new SharedReads(this::submit, shell);
        this.room = new ReplyRoom(this::submit, shell, lanes.loops(), commonKeys::onReply);
        this.byLane = new @Nullable LaneMachine[lanes.count()];
        for (int lane = 0; lane < lanes.count(); lane++) {
            if (lanes.loopOf(lane) == number) {
                LaneMachine machine = machines.apply(lane);
                machine.here.unansweredReads = unansweredReads;
                byLane[lane] = machine;
                own.add(machine);
            }
        }
    }

    /** The machines of this event loop's lanes, ordered by lane number. */
    public List<LaneMachine> machines() {
        return own;
    }

    /**
     * The outlook of one of this event loop's lanes. Can be called from any thread.
     *
     * @param lane the number of the lane
     */
    public ShardOutlook outlook(int lane) {
        return Objects.requireNonNull(byLane[lane]).outlook();
    }

    /**
     * Accepts a client request that arrived at this event loop. The client is answered once, within this call or later.
     * If the loop has just stalled, the request may have waited in its socket. So the stall is subtracted from its
     * timeout, which may leave no time at all.
     *
     * @return the key to which the request was routed
     */
    public Key ask(long now, long requestId, ClientRequest request) {
        long waitedMs = backlog.mayHaveWaitedMs(now);
        ClientRequest left =
                waitedMs == 0 ? request : request.withTimeoutMs((int) Math.max(0, request.timeoutMs() - waitedMs));
        nowMs = now;
        if (ReplyLimit.appliesTo(left.operation())) {
            ClientRequest routed = commonKeys.route(left);
            room.ask(now, requestId, routed);
            return routed.key();
        }
        reads.ask(now, requestId, left);
        return left.key();
    }

    /** Sets the memory for the replies to writes. Must be called before the first request. */
    public void chargeTo(NodeMemory memory) {
        room.limitTo(memory);
    }

    /** How many writes wait for that memory. Can be called from any thread, which may see a slightly old value. */
    public int waitingWrites() {
        return room.waiting();
    }

    /** Called when the frames with the lanes' messages have left. */
    public void onFlushed() {
        unansweredReads.onFlushed();
    }

    private void submit(long requestId, ClientRequest request) {
        take(nowMs, new Submit(requestId * MAX_LOOPS + number, request));
    }

    /** Whether a lane has worked for a client shortly before this time, or since, as coordinator or as replica. */
    public boolean hasClients(long atMs) {
        for (LaneMachine machine : own) {
            if (machine.here.throttle.hasClients(atMs)) {
                return true;
            }
        }
        return false;
    }

    /** How many reads have shared the work of another. Can be called from any thread. */
    public long sharedReads() {
        return reads.saved();
    }

    /**
     * Whether the event loop is stalled or has just resumed. Client requests may have waited in their sockets
     * meanwhile, so the stall is subtracted from their timeouts. Even a request that was just sent may then fail as
     * timed out. Can be called from any thread, which may see a slightly old value.
     */
    public boolean isCatchingUp(long now) {
        return backlog.mayHaveWaitedMs(now) > 0;
    }

    /** Handles an input or a client's answer that another event loop of the node passed to this one. */
    public void take(long now, LoopInput input) {
        switch (input) {
            case LoopInput.ForLane handed -> take(now, handed.aged(now));
            case LoopInput.DroppedWrite(var home, long id) ->
                shell.perform(new ReplicationEffect.Send(home, new Refused(id, Refused.Reason.OVERLOADED, null)));
            case LoopInput.Prolonged(long requestId, int moreMs) -> prolong(requestId, moreMs);
            case LoopInput.Answer(long requestId, ClientReply reply, boolean _) -> {
                if (elsewhere.end(requestId)) {
                    nowMs = now;
                    onReply(requestId, reply);
                }
            }
        }
    }

    /**
     * Routes an input to the lanes that it concerns. The input may be a node-wide event, a result from the store, or a
     * message from a connection of this event loop.
     */
    public void take(long now, ReplicationInput input) {
        nowMs = now;
        if (stepping) {
            next.add(input);
            return;
        }
        stepping = true;
        try {
            take(input);
            for (ReplicationInput after = next.poll(); after != null; after = next.poll()) {
                take(after);
            }
        } finally {
            stepping = false;
        }
    }

    private void take(ReplicationInput input) {
        if (input instanceof Tick) {
            backlog.tick(nowMs);
            elsewhere.tick(nowMs, this::onReply);
            reads.onTick(nowMs);
            room.onTick(nowMs);
        } else if (input instanceof RingChanged change) {
            ring = change.ring();
            commonKeys.onRingChanged(change);
        }
        route(input);
    }

    private void route(ReplicationInput input) {
        switch (input) {
            case Submit(long tag, ClientRequest request) -> step(laneOf(request), input);
            case Received(var from, var message) -> step(laneOf(message.id()), input);
            case Stored(long storeId) -> step(laneOf(storeId), input);
            case StoreFailed(long storeId) -> step(laneOf(storeId), input);
            case Loaded(long loadId, var _, var _) -> step(laneOf(loadId), input);
            case LoadFailed(long loadId) -> step(laneOf(loadId), input);
            case Scanned page -> step(laneOf(page.scanId()), input);
            case ScanFailed(long scanId) -> step(laneOf(scanId), input);
            case HashesRead read -> step(laneOf(read.id()), input);
            case Rehashed done -> step(laneOf(done.id()), input);
            case ReplicationInput.OfNotes answer -> step(laneOf(answer.id()), input);
            case ReplicationInput.Resumed(long id) -> step(laneOf(id), input);
            case ReplicationInput.Replied replied -> step(laneOf(replied.id()), input);
            case ReplicationInput.AskLeader ask -> step(ask.lane(), input);
            case StreamInput news -> step(laneOf(news.id()), input);
            case ReplicationInput.OfCut news -> step(lanes.of(news.shard()), input);
            case CheckAsked _, Tick _, RingChanged _, ReplicationInput.LogOrdered _ -> stepAll(input);
            case ReplicationInput.OfPeers ignored -> stepAll(input);
            case ReplicationInput.StandingChanged ignored -> stepAll(input);
            case ReplicationInput.WasAway _, ReplicationInput.SpeedChanged _ -> stepAll(input);
            case ReplicationInput.OfRoom ignored -> stepAll(input);
        }
    }

    private void stepAll(ReplicationInput input) {
        for (LaneMachine machine : own) {
            machine.step(nowMs, input, effects);
        }
    }

    private void step(int lane, ReplicationInput input) {
        LaneMachine machine = byLane[lane];
        if (machine != null) {
            if (input instanceof Submit(long tag, ClientRequest request)
                    && request.replyBytes() > 0
                    && Math.floorMod(tag, MAX_LOOPS) != number) {
                withRoom.add(tag);
            }
            machine.step(nowMs, input, effects);
            return;
        }
        if (input instanceof Submit(long tag, ClientRequest request) && Math.floorMod(tag, MAX_LOOPS) == number) {
            elsewhere.add(nowMs, Math.floorDiv(tag, MAX_LOOPS), request);
        }
        shell.hand(lanes.loopOf(lane), new LoopInput.ForLane(input, nowMs));
    }

    /**
     * The lane to which the request's key belongs. Before the node has a ring, the request is refused wherever it goes,
     * so lane 0 will do.
     */
    private int laneOf(ClientRequest request) {
        if (SpilledAnswer.holderOf(request.key()) != null) {
            // A split may have given the slot to another lane than the one with the file.
            return laneOf(SpilledAnswer.idOf(request.key()));
        }
        return ring == null ? 0 : lanes.of(ring.shardOf(request.key().slot()));
    }

    private int laneOf(long id) {
        return Lane.of(id, lanes.count());
    }

    private void onEffect(ReplicationEffect effect) {
        shell.perform(effect);
        if (effect instanceof ReplicationEffect.Send send) {
            unansweredReads.onSend(send.to());
        } else if (effect instanceof ReplicationEffect.Reply(long tag, ClientReply reply)) {
            answer(tag, reply);
        } else if (effect instanceof ReplicationEffect.Request(long id, ClientRequest request)) {
            lastOfLanes--;
            ofLanes.put(lastOfLanes, id);
            submit(lastOfLanes, request);
        } else if (effect instanceof ReplicationEffect.Prolonged(long tag, int moreMs)) {
            if (Math.floorMod(tag, MAX_LOOPS) == number) {
                prolong(Math.floorDiv(tag, MAX_LOOPS), moreMs);
            } else {
                shell.hand(
                        Math.floorMod(tag, MAX_LOOPS), new LoopInput.Prolonged(Math.floorDiv(tag, MAX_LOOPS), moreMs));
            }
        }
    }

    private void onReply(long requestId, ClientReply reply) {
        if (requestId >= 0) {
            if (!room.onReply(nowMs, requestId, reply)) {
                reads.onReply(nowMs, requestId, reply);
            }
            return;
        }
        // At a split, another loop may hand a request back, which then gets both its reply and a timeout.
        Long id = ofLanes.remove(requestId);
        if (id != null) {
            take(nowMs, new ReplicationInput.Replied(id, reply));
        }
    }

    private void prolong(long requestId, int moreMs) {
        elsewhere.prolong(requestId, moreMs);
        if (requestId > 0) {
            reads.prolong(requestId, moreMs);
            room.prolong(requestId, moreMs);
        }
    }

    private void answer(long tag, ClientReply reply) {
        int loop = Math.floorMod(tag, MAX_LOOPS);
        long requestId = Math.floorDiv(tag, MAX_LOOPS);
        if (loop == number) {
            onReply(requestId, reply);
        } else {
            shell.hand(loop, new LoopInput.Answer(requestId, reply, !withRoom.isEmpty() && withRoom.remove(tag)));
        }
    }
}
