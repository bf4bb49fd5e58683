package dev.kvorum.core.leader;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Shrinking;
import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.LeaderMessage.Started;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.state.Claim;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The leader of one shard in one term. It runs each request in one step, on the keys that it holds in memory. */
final class Leader {
    final Shared shared;
    final LaneState here;
    final int shard;
    final Row row;
    final SlotRange slots;
    final Term term;
    final Claim tenure;
    final Majority majority;
    final Election election;
    final Rounds rounds;
    final HeldKeys keys;
    final Publishing publishing;
    final Confirms confirms;
    final Precedence precedence;
    final Completions completions;

    /** The requests that wait for the term to start, or for room in the journal. */
    private final ArrayDeque<LeaderRequest> queued = new ArrayDeque<>();

    /** The requests that have run, and wait for a round. */
    private final ArrayDeque<LeaderRequest> undecided = new ArrayDeque<>();

    /** The requests that have their keys, and wait for time to run. */
    private final Set<LeaderRequest> deferred = new LinkedHashSet<>();

    /** The one of them that has waited for room in the journal before. */
    private @Nullable LeaderRequest dequeued;

    private boolean isDue;

    Leader(Shared shared, Row row, Term term, Claim tenure) {
        this.shared = shared;
        this.here = shared.here;
        this.shard = row.shard();
        this.row = row;
        this.slots = SlotRange.of(here.ring(), shard);
        this.term = term;
        this.tenure = tenure;
        majority = new Majority(here, row);
        election = new Election(this);
        rounds = new Rounds(this);
        keys = new HeldKeys(this);
        publishing = new Publishing(this);
        confirms = new Confirms(this);
        precedence = new Precedence(this);
        completions = new Completions(this);
    }

    /** Rule 3. */
    boolean serves() {
        return rounds.decided() > 0;
    }

    boolean hasQueued() {
        return !queued.isEmpty();
    }

    void onElected(Journal adopted) {
        rounds.reach(adopted.time());
        adopted.objects().forEach(keys::change);
        completions.adopt(adopted);
        rounds.propose();
    }

    void take(LeaderRequest job) {
        if (job.ticket != null) {
            completions.release(job.ticket.release());
        }
        if (serves()) {
            run(job);
        } else {
            checkTicket(job);
            queued.add(job);
        }
    }

    private void checkTicket(LeaderRequest job) {
        if (job.ticket != null && !completions.admits(job.ticket)) {
            ((Leading.Forwardable) job.call).turnAway(term);
        }
    }

    /** Runs the request, or begins to load the keys that it lacks. */
    void run(LeaderRequest job) {
        checkTicket(job);
        if (job.isAnswered()) {
            keys.release(job);
            return;
        }
        if (job.keys.isEmpty()) {
            job.recorder.awaitOwn();
            keys.hold(job, job.call.request().key());
        }
        if (job.missing == 0 && keys.charge(job, 0) && !waitsForTurn(job)) {
            precedence.onRunning(job);
            var times = new Programs.Times(rounds.nextTime(), rounds.decidedTime(), here.horizons.ms(shard));
            switch (Programs.run(job.call.request(), key -> keys.show(job, key), times, here, job.effort)) {
                case Programs.Missing missing -> precedence.load(job, missing.keys());
                case Programs.Done done when done.reply().equals(Effort.CROWDED) -> keys.crowdOut(job);
                case Programs.Done done -> onRun(job, done, times.revision());
            }
        }
    }

    private boolean waitsForTurn(LeaderRequest job) {
        if (here.deferrals.admits(job.call.request())) {
            return false;
        }
        deferred.add(job);
        Runnable resume = () -> {
            if (deferred.remove(job)) {
                run(job);
                if (job == dequeued) {
                    dequeued = null;
                    runQueued();
                }
            }
        };
        here.deferrals.defer(job.call.request(), job.call.givesUpAtMs(), resume, refusal -> {
            job.call.answer(refusal);
            resume.run();
        });
        return true;
    }

    private void onRun(LeaderRequest job, Programs.Done done, long revision) {
        if (precedence.defers(job, done.changed())) {
            return;
        }
        job.reply = done.reply();
        // A script that only publishes needs a completion record too, or its repetition would publish again.
        if (done.changed().isEmpty() && (job.ticket == null || !job.hasNotices())) {
            confirms.await(job);
        } else if (majority.lacksRoom() && !mayUseReserve(job, done)) {
            job.call.answer(Failed.notApplied(
                    ErrorCode.STORAGE_FULL, "the disks of too many replicas of shard " + shard + " are full"));
        } else if (rounds.hasRoom()) {
            if (here.audience.wantsEvents()) {
                job.expired = expired(job, done, Hlc.millis(revision));
            }
            done.changed().forEach((key, object) -> job.round = keys.change(new StoredObject(key, object)));
            if (job.ticket != null) {
                job.round = completions.add(job.ticket, done.reply());
            }
            job.writes = true;
            job.call.onJournaled();
            job.recorder.awaitMajority(term, job.round);
            undecided.add(job);
        } else {
            queued.add(job);
            return;
        }
        keys.release(job);
    }

    private boolean mayUseReserve(LeaderRequest job, Programs.Done done) {
        ClientRequest request = job.call.request();
        return request.operation().isRead()
                || done.changed().isEmpty()
                || (!here.disks.isExhausted() && Shrinking.holds(request, done.changed(), key -> keys.show(job, key)));
    }

    private List<Notice> expired(LeaderRequest job, Programs.Done done, long nowMs) {
        List<Notice> events = new ArrayList<>();
        for (Key key : done.changed().keySet()) {
            KvObject before = key.isHidden() ? null : keys.show(job, key);
            if (before != null && before.newest(0) != null && before.newest(nowMs) == null) {
                events.add(new Notice.Event('x', "expired", key));
            }
        }
        return events;
    }

    /** No answer leaves before all that its request has written or seen is decided (rule 8). */
    void answerWhenDecided(LeaderRequest job, Achieved achieved) {
        if (job.round <= rounds.decided()) {
            job.answer(achieved, here.audience);
        } else {
            undecided.add(job);
        }
    }

    void onDecided(List<StoredObject> changed, Achieved achieved) {
        if (rounds.decided() == 1) {
            start(achieved);
        }
        queued.forEach(job -> job.refuseIfLate(here.nowMs()));
        for (int left = undecided.size(); left > 0; left--) {
            answerWhenDecided(undecided.remove(), achieved);
        }
        changed.forEach(publishing::publish);
        publishing.onDecided();
        for (Leading.Listener listener : shared.listeners) {
            listener.onDecided(shard, rounds.decidedTime(), changed);
        }
    }

    private void start(Achieved achieved) {
        here.trace(Event.TERM_STARTED, shard);
        announce(achieved);
        for (int left = queued.size(); left > 0; left--) {
            run(queued.remove());
        }
    }

    /** Rule 14. A term that ended in its first round has announced nothing, so its news is passed on too. */
    private void announce(Achieved by) {
        for (Journal.Ancestor adopted : election.ancestors()) {
            send(
                    Majority.ALL,
                    new Started(
                            here.nextId(), slots, term, adopted.term(), adopted.round(), by.replicas(), by.zones()));
        }
    }

    void send(int replicas, LeaderMessage message) {
        for (NodeId replica : majority.nodes(replicas)) {
            shared.send(replica, message);
        }
    }

    /** Asks for {@link #resume} at the end of the event loop's turn, so that its requests share their messages. */
    void becomeDue() {
        if (!isDue) {
            isDue = true;
            shared.due.add(this);
            if (shared.due.size() == 1) {
                here.emit(new ReplicationEffect.Resume(here.nextId()));
            }
        }
    }

    void resume(Map<NodeId, List<ShardTerm>> questions) {
        if (serves()) {
            runQueued();
            precedence.resume();
            publishing.answerFlushes();
            rounds.proposeIfWanted();
            confirms.askIfWanted(questions);
        }
        isDue = false;
    }

    /** Stops at a request that has to wait for time. Otherwise all would run later, only to find the journal full. */
    private void runQueued() {
        while (dequeued == null && !queued.isEmpty() && rounds.hasRoom()) {
            LeaderRequest job = queued.remove();
            job.refuseIfLate(here.nowMs());
            run(job);
            dequeued = deferred.contains(job) ? job : null;
        }
    }

    void onTick() {
        election.onTick();
        completions.onTick();
        rounds.onTick();
        keys.onTick();
        publishing.onTick();
        confirms.onTick();
        precedence.onTick();
        undecided.removeIf(LeaderRequest::isAnswered);
        if (hasQueued()) {
            queued.stream().filter(LeaderRequest::isAnswered).forEach(keys::release);
            queued.removeIf(LeaderRequest::isAnswered);
            becomeDue();
        }
    }

    void end(Handovers handovers) {
        shared.due.remove(this);
        for (LeaderRequest job : undecided) {
            if (job.writes && job.round <= rounds.sent()) {
                handovers.add(term, job);
            } else {
                job.call.routeAnew();
            }
        }
        confirms.end();
        precedence.end();
        queued.forEach(job -> job.call.routeAnew());
        deferred.forEach(job -> job.call.routeAnew());
        deferred.clear();
        keys.end();
        rounds.end();
        completions.end();
        publishing.end();
        shared.listeners.forEach(listener -> listener.onTermEnded(shard));
    }
}
