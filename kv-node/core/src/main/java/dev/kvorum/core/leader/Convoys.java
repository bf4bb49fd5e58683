package dev.kvorum.core.leader;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The requests across slots that one leader coordinates. Writes with the same first key would only wait for each
 * other's locks, so they queue here, and those that have waited go together as one {@link Convoy}.
 */
final class Convoys {

    private static final int MAX_REQUESTS = 64;
    private static final int MAX_WEIGHT = 2_000;
    private static final int MAX_BYTES = 4 << 20;

    private record Committed(Convoy convoy, long round) {}

    /** The attempts that have neither committed nor given up. */
    final Map<AttemptId, Convoy> running = new HashMap<>(0);

    private final Leader leader;
    private final LaneState here;

    /** Has each first key for which a convoy of writes is under way. */
    private final Map<Key, ArrayDeque<LeaderRequest>> queues = new LinkedHashMap<>(0);

    private final Set<Convoy> active = new LinkedHashSet<>(0);
    private final ArrayDeque<Committed> committed = new ArrayDeque<>(0);
    private final ArrayDeque<Vote> waitingForRoom = new ArrayDeque<>(0);

    /** The first keys whose next convoy can begin. */
    private final ArrayDeque<Key> free = new ArrayDeque<>(0);

    Convoys(Leader leader) {
        this.leader = leader;
        this.here = leader.here;
    }

    int size() {
        return active.size() + queues.size();
    }

    boolean waitsForRoom() {
        return !waitingForRoom.isEmpty();
    }

    void awaitRoom(Vote vote) {
        waitingForRoom.add(vote);
    }

    /** Whether the request is known to need other slots before it runs, and may use them. */
    boolean areNeededBy(ClientRequest request) {
        return Programs.isProgram(request.operation())
                && here.settings(request.key()).crossSlot()
                && Programs.leaves(request.key().slot(), request.operation());
    }

    /** The same after a run in its own slot. */
    boolean areNeededBy(ClientRequest request, Programs.@Nullable Run run) {
        return run instanceof Programs.Done done
                && Programs.CROSS_SLOT.equals(done.reply())
                && here.settings(request.key()).crossSlot();
    }

    /** Takes the request over, so that it waits nowhere else. */
    void add(LeaderRequest former) {
        leader.keys.release(former);
        LeaderRequest job = former.asLong();
        ClientRequest request = job.call.request();
        job.ageMs(here);
        job.queuedMs = here.nowMs();
        leader.shared.counts.crossing++;
        Failed refusal = request.operation().weight() <= Bounds.BRIEF.steps()
                ? null
                : Programs.refusalAcrossSlots(request.key(), request.operation(), Bounds.WIDEST);
        if (refusal != null) {
            job.call.answer(refusal);
        } else if (request.operation().onlyReads()) {
            beginAlone(job);
        } else if (queues.containsKey(request.key())) {
            job.call.releaseMemory();
            queues.get(request.key()).add(job);
        } else {
            queues.put(request.key(), new ArrayDeque<>(List.of(job)));
            beginNext(request.key());
        }
    }

    private void beginNext(Key first) {
        ArrayDeque<LeaderRequest> queue = Objects.requireNonNull(queues.get(first));
        List<LeaderRequest> members = new ArrayList<>();
        long weight = 0;
        long bytes = 0;
        while (!queue.isEmpty() && members.size() < MAX_REQUESTS) {
            LeaderRequest next = queue.element();
            weight += next.call.request().operation().weight();
            bytes += next.call.request().operation().sizeBytes();
            if (!members.isEmpty() && (weight > MAX_WEIGHT || bytes > MAX_BYTES || members.getFirst().goesAlone)) {
                break;
            }
            members.add(queue.remove());
            next.recorder.onLockWait(here.nowMs() - next.queuedMs);
        }
        if (members.isEmpty()) {
            queues.remove(first);
        } else {
            begin(new Convoy(leader, members, true));
        }
    }

    private void beginAlone(LeaderRequest job) {
        begin(new Convoy(leader, new ArrayList<>(List.of(job)), false));
    }

    private void begin(Convoy convoy) {
        active.add(convoy);
        leader.shared.counts.convoys++;
        convoy.begin();
    }

    /** Lets the members try one by one, so that a limit fails only the request that passes it. */
    void split(Convoy convoy) {
        for (LeaderRequest job : convoy.members.reversed()) {
            job.goesAlone = true;
            job.call.releaseMemory();
            job.queuedMs = here.nowMs();
            Objects.requireNonNull(queues.get(convoy.first)).addFirst(job);
        }
        onEnded(convoy);
    }

    /** Lets each member go on by itself, beside the queue. */
    void stepAside(Convoy convoy) {
        onEnded(convoy);
        convoy.members.forEach(this::beginAlone);
    }

    /** The next convoy could get no locks before this round is decided, and grows meanwhile. */
    void onCommitted(Convoy convoy, long round) {
        active.remove(convoy);
        leader.shared.convoyMemory.onEnded(convoy);
        committed.add(new Committed(convoy, round));
    }

    void onDecided() {
        while (!committed.isEmpty() && committed.element().round <= leader.rounds.decided()) {
            onEnded(committed.remove().convoy);
        }
    }

    void onEnded(Convoy convoy) {
        active.remove(convoy);
        leader.shared.convoyMemory.onEnded(convoy);
        if (convoy.headsQueue) {
            free.add(convoy.first);
            leader.becomeDue();
        }
    }

    void resume() {
        for (int left = waitingForRoom.size(); left > 0; left--) {
            waitingForRoom.remove().goOn();
        }
        while (!free.isEmpty()) {
            beginNext(free.remove());
        }
    }

    void onTick() {
        if (size() == 0) {
            return;
        }
        Set<Key> slow = new HashSet<>(0);
        for (Convoy convoy : List.copyOf(active)) {
            if (convoy.needsTime()) {
                slow.add(convoy.first);
            }
            convoy.onTick();
        }
        queues.forEach((first, queue) -> {
            queue.forEach(job -> waitInQueue(job, slow.contains(first)));
            queue.removeIf(LeaderRequest::isAnswered);
        });
        if (!free.isEmpty() || waitsForRoom()) {
            leader.becomeDue();
        }
    }

    /** A request that ran out of time in its convoy would make all others begin again, so it gives up earlier. */
    private void waitInQueue(LeaderRequest job, boolean isBehindLong) {
        job.waitOn(here.nowMs() + job.call.request().timeoutMs() / 8, isBehindLong, Convoy.TOO_MANY);
    }

    void end() {
        active.forEach(Convoy::onTermEnded);
        queues.values().forEach(queue -> queue.forEach(job -> job.call.routeAnew()));
    }
}
