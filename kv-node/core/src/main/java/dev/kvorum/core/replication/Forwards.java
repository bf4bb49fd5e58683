package dev.kvorum.core.replication;

import dev.kvorum.core.command.OlderNodes;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.LeaderMessage.Verdict;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.Detour;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.Refused.Reason;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Timers;
import dev.kvorum.core.replication.ForwardOperation.Way;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.ReplayWindow;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Requests that another node coordinates on behalf of this one. If that node refuses, another one is asked, up to three
 * times. The same happens to a read whose coordinator disappears. A write whose coordinator disappears may have been
 * applied. If it has one of the {@link Tickets}, the next leader tells. Otherwise it ends as {@code unknown}, unless an
 * idempotency key makes it safe to repeat.
 */
final class Forwards {

    private static final int MAX_REFUSALS = 3;

    /** With less time left, another try might turn a clear refusal into a timeout. */
    private static final int LEAST_RETRY_MS = 500;

    /**
     * How often a forwarded write follows a node's reply that another node is its shard's home. More redirections mean
     * that the nodes still disagree, so the write waits for the next timer tick and starts over.
     */
    private static final int MAX_REDIRECTIONS = 3;

    /**
     * This node waits this long beyond a forwarded request's deadline, so that the coordinator's answer can still
     * arrive.
     */
    static final int GRACE_MS = 50;

    private final LaneState here;
    private final Gathers gathers;
    private final LongMap<ClientOperation> operations;
    final Admission admission;
    final Tickets tickets;
    private final TreeMap<NodeId, Long> numbers = new TreeMap<>();
    private final TreeMap<NodeId, ReplayWindow> taken = new TreeMap<>();

    Forwards(
            LaneState here,
            Gathers gathers,
            LongMap<ClientOperation> operations,
            Admission admission,
            Leading leading) {
        this.here = here;
        this.gathers = gathers;
        this.operations = operations;
        this.admission = admission;
        this.tickets = new Tickets(here, operations, leading);
    }

    /**
     * Whether a forwarded request arrives for the first time. Must be checked before any other reason to refuse it,
     * because the sender takes an ordinary refusal to mean that nothing was applied, and tries another node. Refusing a
     * duplicate that way, or accepting the duplicate of a refused request, could apply a write twice.
     */
    boolean isFirst(NodeId from, Forward forward) {
        return taken.computeIfAbsent(from, node -> new ReplayWindow()).take(forward.session(), forward.number());
    }

    /**
     * Whether only the home can carry out the request: a write, or a read of a leader bucket with an R above one. Only
     * the leader runs its commands, because another replica may hold pages of different rounds.
     */
    boolean needsHome(ClientRequest request) {
        Operation operation = request.operation();
        return !operation.isRead()
                || (here.table().isLed(request.key())
                        && (request.levels().read() > 1
                                || here.ring().factor() == 1
                                || !(operation instanceof Operation.Read)));
    }

    /** The best node to coordinate a read of the shard in place of this node; null if there is none. */
    @Nullable
    NodeId bestReader(int shard) {
        return gathers.bestReplica(shard, List.of());
    }

    void start(Origin origin, ClientRequest request, int shard, long deadlineMs, NodeId target) {
        here.trace(Event.FORWARDED, shard);
        var way = new Way(target, 0, Detour.NONE);
        begin(new ForwardOperation(here.nextId(), origin, request, shard, deadlineMs, way));
    }

    /**
     * Forwards a write to a replica that relays it to the shard's home, which this node cannot reach.
     */
    void startOver(ClientOperation write, NodeId relay) {
        here.trace(Event.FORWARDED, write.shard);
        var way = new Way(relay, 0, Detour.ALLOWED);
        begin(new ForwardOperation(write.id, write.origin, write.request, write.shard, write.deadlineMs, way));
    }

    private void begin(ForwardOperation forward) {
        if (!here.charges.mayForward(
                forward.origin, forward.target, forward.request.operation().sizeBytes())) {
            admission.awaitMemory(forward.origin, forward.request, forward.deadlineMs);
            return;
        }
        here.explanations.of(forward.origin).follow(forward.id);

        operations.put(forward.id, forward);
        here.timers.at(forward.deadlineMs + GRACE_MS, forward.id, Timers.Cause.GRACE);
        if (needsTicket(forward)) {
            forward.ticket = tickets.issue(forward);
        }
        send(forward);
    }

    /** A node that relays a write issues its own ticket, so the leader would know nothing of this node's. */
    private boolean needsTicket(ForwardOperation forward) {
        return forward.detour == Detour.NONE
                && !forward.isRead()
                && here.table().isLed(forward.request.key())
                && here.table().has(Feature.FAILOVER);
    }

    void onForwarded(NodeId from, Forwarded message) {
        if (!(operations.get(message.id()) instanceof ForwardOperation forward) || !from.equals(forward.target)) {
            return;
        }
        // A leader that returns from a pause or a partition may fail requests that its successor can still serve.
        Failed failed = forward.isInDoubt() || isStillCutOff(forward, message.reply())
                ? message.reply().failure()
                : null;
        if (failed == null) {
            end(forward, OlderNodes.completed(forward.request, message.reply()));
        } else if (failed.outcome() == Outcome.NOT_APPLIED) {
            routeAnew(forward);
        }
    }

    /** A home that returns may have its link to this node a moment before those to the other replicas. */
    private boolean isStillCutOff(ForwardOperation forward, ClientReply reply) {
        return reply instanceof Failed failed
                && failed.equals(noMajority(forward.shard))
                && here.remainingMs(forward.deadlineMs) > LEAST_RETRY_MS
                && here.table()
                        .row(forward.shard)
                        .isEnoughToTakeOver(node -> !node.equals(forward.target) && here.isLive(node));
    }

    static Failed noMajority(int shard) {
        return Failed.notApplied(
                ErrorCode.QUORUM_UNAVAILABLE, "no majority of the replicas of shard " + shard + " is reachable");
    }

    void onVerdict(NodeId from, Verdict verdict) {
        if (!verdict.asker().equals(here.self)) {
            here.send(verdict.asker(), verdict);
        } else if (operations.get(verdict.id()) instanceof ForwardOperation write) {
            ClientReply reply = verdict.reply();
            if (reply instanceof Failed failed
                    && failed.outcome() == Outcome.UNKNOWN
                    && write.request.operation().onlyReads()) {
                routeAnew(write);
            } else if (reply != null) {
                tickets.onCompleted(write, verdict.term());
                end(write, reply);
            } else {
                onNotRun(write, from, verdict);
            }
        }
    }

    private void onNotRun(ForwardOperation write, NodeId from, Verdict verdict) {
        boolean isLate = here.remainingMs(write.deadlineMs) == 0;
        if (isLate && write.isInDoubt()) {
            // The leader may have found no completion record only because that had expired.
            return;
        }
        tickets.onTerm(write, verdict.term());
        if (!isLate && !write.isStaleTry() && from.equals(write.target) && mayBeHome(from, write.shard)) {
            operations.remove(write.id);
            begin(write.redirected(here.nextId(), new Way(from, write.redirections, Detour.NONE)));
        } else {
            routeAnew(write);
        }
    }

    /** Asks again what has become of a write, unless a later timer will. */
    void onRetry(ForwardOperation write) {
        if (here.nowMs() >= write.inquiresAtMs) {
            inquire(write);
        }
    }

    private void inquire(ForwardOperation write) {
        Verdict own = tickets.inquire(write);
        if (own != null) {
            onVerdict(here.self, own);
        }
    }

    /** The request has had no effect, and begins again at the next tick. */
    private void routeAnew(ForwardOperation forward) {
        operations.remove(forward.id);
        admission.hold(forward.origin, forward.request, forward.deadlineMs);
    }

    void onRefused(ForwardOperation forward, NodeId from, Reason reason) {
        if (!from.equals(forward.target) || reason == Reason.REPEATED) {
            return;
        }
        forward.refusers.add(from);
        again(forward, "node " + from.shortName() + " refused (" + reason + ")");
    }

    /**
     * Called when the target of a forwarded write did nothing and named another node as the shard's home. This node
     * forwards the write there. If that node is unreachable, or not yet known to be complete, the first target is asked
     * to relay the write. If targets keep redirecting, or name this node, the home is still changing, and the write
     * waits.
     */
    void onNotHome(NodeId from, NotHome answer) {
        if (operations.get(answer.id()) instanceof ForwardOperation forward && from.equals(forward.target)) {
            redirect(forward, answer.home());
        }
    }

    private void redirect(ForwardOperation forward, NodeId home) {
        operations.remove(forward.id);
        boolean mayRedirect = !home.equals(here.self) && forward.redirections < MAX_REDIRECTIONS;
        if (!mayRedirect || forward.isStaleTry() || here.remainingMs(forward.deadlineMs) == 0) {
            admission.hold(forward.origin, forward.request, forward.deadlineMs);
            return;
        }
        here.trace(Event.FORWARDED_AGAIN, forward.shard);
        int redirections = forward.redirections + 1;
        begin(forward.redirected(
                here.nextId(),
                mayBeHome(home, forward.shard)
                        ? new Way(home, redirections, Detour.NONE)
                        : new Way(forward.target, redirections, Detour.ALLOWED)));
    }

    private boolean mayBeHome(NodeId node, int shard) {
        return here.view().isLive(node) && here.table().row(shard).complete().contains(node);
    }

    /**
     * Called when the reachable nodes have changed. A forwarded read whose target is gone goes to another replica. A
     * forwarded write is given up early only if the connection has closed, because a target that is merely slow may
     * apply it until its deadline. A client that was told sooner might send its next write, which the late one could
     * then replace.
     */
    void onViewChanged(ForwardOperation forward) {
        if (forward.isRead() && !here.view().isLive(forward.target)) {
            readElsewhere(forward);
        } else if (isHopeless(forward) && forward.givenUpAtMs == ForwardOperation.NEVER) {
            hold(forward);
        }
        if (forward.ticket != null && !forward.isInDoubt() && !here.view().isLive(forward.target)) {
            inquire(forward);
        }
    }

    /** A target that is only suspected stays eligible, because all replicas may be suspected in turn. */
    private void readElsewhere(ForwardOperation read) {
        if (here.links.answers(read.target)) {
            routeAnew(read);
        } else {
            read.refusers.add(read.target);
            again(read, "node " + read.target.shortName() + " is unreachable");
        }
    }

    private void hold(ForwardOperation forward) {
        forward.givenUpAtMs = here.nowMs() + here.config.holdMs();
        here.timers.at(forward.givenUpAtMs, forward.id, Timers.Cause.HOLD);
    }

    private boolean isHopeless(ForwardOperation forward) {
        return !mayWaitFor(forward, forward.target);
    }

    /**
     * A write with an id need not wait for a silent node, because a late attempt finds the receipt of its retry. Nor
     * need a transaction that only reads.
     */
    private boolean mayWaitFor(ForwardOperation forward, NodeId node) {
        return (forward.request.id() != null || forward.request.operation().onlyReads())
                ? here.view().isLive(node)
                : here.view().isOpen(node);
    }

    /** If this node is the one that is cut off, its client had better hear soon, and try another. */
    void onHeldLongEnough(ForwardOperation forward) {
        if (here.nowMs() < forward.givenUpAtMs) {
            return;
        }
        boolean mayFindHome = here.table()
                .row(forward.shard)
                .isEnoughToTakeOver(
                        node -> node.equals(here.self) || mayWaitFor(forward, node) || here.links.answers(node));
        if (mayFindHome && forward.ticket != null) {
            hold(forward);
        } else if (mayFindHome && forward.request.operation().onlyReads()) {
            routeAnew(forward);
        } else if (mayFindHome && mayRepeat(forward)) {
            repeat(forward);
        } else {
            end(forward, gone(forward));
        }
    }

    /** The reply to a program does not show whether it has left a receipt. */
    private static boolean mayRepeat(ForwardOperation write) {
        return write.request.id() != null
                && write.origin instanceof Origin.Door
                && !write.request.explain()
                && !Programs.isProgram(write.request.operation());
    }

    /** Only a write leaves a receipt. After any other answer, the first attempt may still take effect. */
    private void repeat(ForwardOperation write) {
        operations.remove(write.id);
        var origin = new Origin.Own(
                here.nextId(), reply -> write.answer(here, reply instanceof ClientReply.Written ? reply : gone(write)));
        admission.hold(origin, write.request, write.deadlineMs);
    }

    private static Failed gone(ForwardOperation forward) {
        return Failed.unknown(
                ErrorCode.QUORUM_UNAVAILABLE,
                "node " + forward.target.shortName() + ", the coordinator (home) of shard " + forward.shard
                        + ", became unreachable");
    }

    void onDeadline(ForwardOperation forward) {
        String detail = "node " + forward.target.shortName() + " did not answer in time for shard " + forward.shard;
        if (forward.isRead()) {
            end(forward, Failed.notApplied(ErrorCode.TIMEOUT, detail));
        } else if (forward.isInDoubt() && forward.givenUpAtMs != ForwardOperation.NEVER) {
            end(forward, gone(forward));
        } else {
            end(forward, Failed.unknown(ErrorCode.TIMEOUT, detail));
        }
    }

    private void again(ForwardOperation forward, String why) {
        if (here.table().isLed(forward.request.key()) && needsHome(forward.request)) {
            // The leader is changing, and this node may be the next.
            routeAnew(forward);
        } else {
            askNext(forward, why);
        }
    }

    private void askNext(ForwardOperation forward, String why) {
        NodeId next = forward.refusers.size() <= MAX_REFUSALS && here.remainingMs(forward.deadlineMs) > 0
                ? nextTarget(forward)
                : null;
        if (next == null && here.table().row(forward.shard).move() != null) {
            // A replica is moving to another node, and other nodes may have a different ring than this one. Retry soon.
            routeAnew(forward);
        } else if (next == null) {
            end(
                    forward,
                    Failed.notApplied(
                            ErrorCode.QUORUM_UNAVAILABLE,
                            "no node can coordinate shard " + forward.shard + ": " + why));
        } else {
            forward.target = next;
            forward.givenUpAtMs = ForwardOperation.NEVER;
            here.trace(Event.FORWARDED_AGAIN, forward.shard);
            send(forward);
        }
    }

    private @Nullable NodeId nextTarget(ForwardOperation forward) {
        return forward.isRead()
                ? gathers.bestReplica(forward.shard, forward.refusers)
                : nextLive(here.table().row(forward.shard).complete(), forward.refusers);
    }

    private @Nullable NodeId nextLive(List<NodeId> replicas, List<NodeId> except) {
        for (NodeId replica : replicas) {
            if (here.view().isLive(replica) && !except.contains(replica)) {
                return replica;
            }
        }
        return null;
    }

    private void send(ForwardOperation forward) {
        if (here.presence(forward.request) != Presence.State.PRESENT) {
            routeAnew(forward);
            return;
        }
        ClientRequest left = forward.request.withTimeoutMs(here.remainingMs(forward.deadlineMs));
        if (!here.table().has(Feature.LEADERS)) {
            if (!OlderNodes.understand(left)) {
                end(forward, OlderNodes.TOO_OLD);
                return;
            }
            left = OlderNodes.asked(left).of(left.presence());
        }
        if (left.connection() != 0 && !here.table().has(Feature.FAIR_TURNS)) {
            left = left.from(0);
        }
        if (!here.table().has(Feature.REPLY_ROOM)) {
            left = left.withoutReplyLimit();
        }
        long number = numbers.merge(forward.target, 1L, Long::sum);
        here.links.watch(forward.target);
        here.send(
                forward.target,
                new Forward(
                        forward.id,
                        here.session(),
                        number,
                        forward.detour,
                        left,
                        forward.ticket,
                        here.recorder.carried()));
    }

    private void end(ForwardOperation forward, ClientReply reply) {
        operations.remove(forward.id);
        if (forward.ticket != null && here.table().has(Feature.REPLY_ROOM)) {
            tickets.onAnswered(forward, ReplyLimit.bytesOf(reply));
        }
        forward.answer(here, reply);
    }
}
