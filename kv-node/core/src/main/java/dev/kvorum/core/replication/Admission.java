package dev.kvorum.core.replication;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.OlderNodes;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.Evicting;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.change.Row;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a client request is refused, has to wait a little, or may proceed, before anything is done for it.
 * Waiting requests are tried again at each timer tick, in the order in which they came.
 *
 * <p>A node that has just started or paused can reach few other replicas yet, so it would refuse requests that succeed
 * a moment later. It lets them wait until enough replicas are reachable, and refuses them only if that takes longer
 * than {@link #PATIENCE_MS}. After a start they also wait for a second clock, because this node's may be wrong.
 */
final class Admission {

    /**
     * For this long after this node has started, or resumed from a stall such as a long garbage collection, requests
     * wait for unreachable replicas instead of failing. The connections to those replicas are usually up well within
     * this time.
     */
    static final int PATIENCE_MS = 2_000;

    /** Receives the client requests that have been waiting, to try them again. */
    interface Entrance {
        void enter(Origin origin, ClientRequest request);
    }

    private static final Failed NO_MEMORY = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request waited too long for memory: read less at a time, or raise requestTimeoutMs");

    private static final Failed EVICTION_BEHIND = Failed.notApplied(
            ErrorCode.OVERLOADED, "the bucket is written faster than its keys can be evicted; try again later");

    private record Early(Origin origin, ClientRequest request, long deadlineMs) {}

    private final LaneState here;
    private final Entrance restart;
    final LongMap<ClientOperation> operations;
    private final List<Early> early = new ArrayList<>();

    Admission(LaneState here, LongMap<ClientOperation> operations, Entrance restart) {
        this.restart = restart;
        this.here = here;
        this.operations = operations;
    }

    /** The number of requests that wait until they may proceed. */
    int waiting() {
        return early.size() + here.charges.waiting();
    }

    /** Whether the request may proceed now. If not, it has been refused or waits. */
    boolean admits(Origin origin, ClientRequest request) {
        Presence.State client = here.presence(request);
        Failed refusal = client == Presence.State.GONE ? Presence.ABANDONED : refusal(request);
        if (refusal == null && Programs.isProgram(request.operation())) {
            refusal = OlderNodes.hasCall(request.operation()) && !here.table().has(Feature.REDIS)
                    ? OlderNodes.NO_CALLS
                    : beyondBounds(request);
        }
        if (refusal != null) {
            origin.answer(here, refusal);
            return false;
        }
        if (client == Presence.State.IN_DOUBT) {
            hold(origin, request, here.nowMs() + request.timeoutMs());
            return false;
        }
        if ((here.sinceFallMs() < PATIENCE_MS && !meetsEnough(request)) || here.clocks.isInDoubt(here.nowMs())) {
            hold(origin, request, here.nowMs() + request.timeoutMs());
            return false;
        }
        return here.settings(request.key()).cacheLimit() == null
                || origin instanceof Origin.Own
                || admitsToCache(origin, request);
    }

    private boolean admitsToCache(Origin origin, ClientRequest request) {
        Evicting.Verdict verdict = here.evicting.onRequest(here.shardOf(request.key()), request);
        switch (verdict) {
            case PROCEED -> {}
            case WAIT -> hold(origin, request, here.nowMs() + request.timeoutMs());
            case BEHIND -> origin.answer(here, EVICTION_BEHIND);
            case FULL -> origin.answer(here, Evicting.NOTHING_TO_EVICT);
        }
        return verdict == Evicting.Verdict.PROCEED;
    }

    /**
     * Lets a request wait while the nodes agree on its shard's home. The request must have had no effect yet, because
     * it later starts from the beginning.
     */
    void hold(Origin origin, ClientRequest request, long deadlineMs) {
        here.charges.onUnloaded(origin);
        here.explanations.of(origin).onHeld();
        early.add(new Early(origin, request, deadlineMs));
    }

    /** Lets a request that has had no effect wait for memory. It keeps half of its time for its work. */
    void awaitMemory(Origin origin, ClientRequest request, long deadlineMs) {
        here.explanations.of(origin).onHeld();
        boolean wasHome = isHome(request);
        if (request.operation() instanceof Operation.Participate) {
            here.charges.onParticipating(origin);
        }
        here.charges.await(
                origin,
                here.charges.givesUpAtMs(origin, deadlineMs, request.timeoutMs()),
                () -> onMemory(new Early(origin, request, deadlineMs), wasHome),
                () -> origin.answer(here, NO_MEMORY));
    }

    /** A long queue does not follow its shard to the next home, where it would wait again until it timed out. */
    private void onMemory(Early waited, boolean wasHome) {
        int leftMs = here.remainingMs(waited.deadlineMs);
        if (leftMs < waited.request.timeoutMs() / 8 * 7 && wasHome && !isHome(waited.request)) {
            waited.origin.answer(here, NO_MEMORY);
        } else {
            restart.enter(waited.origin, waited.request.withTimeoutMs(leftMs));
        }
    }

    /** A request that waits is checked at each tick, so the keys of a large one are left to its worker thread. */
    private @Nullable Failed beyondBounds(ClientRequest request) {
        Operation program = request.operation();
        boolean isWide = here.table().isLed(request.key()) && here.table().has(Feature.LONG_PROGRAMS);
        Bounds bounds = isWide ? Bounds.wide(here.charges.memory().programBytes()) : Bounds.NARROW;
        if (isWide && program.weight() > Bounds.BRIEF.steps() && program.sizeBytes() <= bounds.changeBytes()) {
            return null;
        }
        return here.settings(request.key()).crossSlot()
                ? Programs.refusalAcrossSlots(request.key(), program, bounds)
                : Programs.refusal(request.key(), program, bounds);
    }

    /** The requests that fill the lane may be waiting for those very locks. */
    private static boolean freesLocks(ClientRequest request) {
        return request.operation() instanceof Operation.Participate(TransactionMessage message)
                && !(message instanceof TransactionMessage.Lock lock && lock.stamp() == 0)
                && !(message instanceof TransactionMessage.Survey)
                && !(message instanceof TransactionMessage.ListKeys list
                        && list.lock().stamp() == 0);
    }

    private boolean isHome(ClientRequest request) {
        return here.homes.isSelf(here.shardOf(request.key()));
    }

    /** Tries the waiting requests again. Called at each tick, and when more replicas may be live. */
    void retry(Entrance entrance) {
        if (early.isEmpty()) {
            return;
        }
        List<Early> waited = List.copyOf(early);
        early.clear();
        for (Early request : waited) {
            int leftMs = here.remainingMs(request.deadlineMs);
            if (leftMs == 0) {
                request.origin.answer(here, noHome());
            } else if (request.request.isTry() && request.origin instanceof Origin.Door) {
                request.origin.answer(here, Failed.HANDED_BACK);
            } else {
                entrance.enter(request.origin, request.request.withTimeoutMs(leftMs));
            }
        }
    }

    private Failed noHome() {
        return Failed.notApplied(
                ErrorCode.QUORUM_UNAVAILABLE,
                "node " + here.self.shortName()
                        + " reached too few replicas, or they did not agree on a coordinator (home) in time");
    }

    private boolean meetsEnough(ClientRequest request) {
        int shard = here.shardOf(request.key());
        Row row = here.table().row(shard);
        // Do not wait for replicas that are still copying the shard: they will not answer reads in time anyway.
        int voters = Math.min(request.levels().read(), row.voters().size());
        return here.live(row.voters()) >= voters
                && row.count(here::isLive) >= request.levels().write();
    }

    private @Nullable Failed refusal(ClientRequest request) {
        if (here.standing() == Standing.FENCED) {
            return Failed.notApplied(ErrorCode.FENCED, "node " + here.self + " is fenced: its data are incomplete");
        }
        if (!here.serves() || !here.hasRing()) {
            return Failed.notApplied(ErrorCode.STARTING, "node " + here.self + " is starting");
        }
        if (!here.table().knowsBucket(request.key())) {
            return Failed.notApplied(
                    ErrorCode.BUCKET_UNKNOWN,
                    "no bucket has number " + request.key().bucket());
        }
        if (here.table().isDeleted(request.key())) {
            return Failed.deleted(here.table().settings(request.key()));
        }
        int shard = here.shardOf(request.key());
        if (here.hasStopped(shard)) {
            return Failed.notApplied(ErrorCode.POSSIBLE_LOSS, here.table().possibleLoss(shard));
        }
        int inFlight = operations.size() + waiting();
        if (inFlight >= here.config.maxOperations() && !freesLocks(request)) {
            here.trace(Event.REFUSED_OVERLOAD, -1);
            return Failed.notApplied(
                    ErrorCode.OVERLOADED, inFlight + " operations are in flight on this node; try again later");
        }
        return request.timeoutMs() <= 0
                ? Failed.notApplied(ErrorCode.TIMEOUT, "the request timed out before it reached its coordinator")
                : OlderNodes.refusalOfKeys(request, here.keyLimit());
    }
}
