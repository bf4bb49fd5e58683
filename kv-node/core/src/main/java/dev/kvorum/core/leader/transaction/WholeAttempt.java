package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Completions;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.Offer;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.TransactionAnswer.DatabaseLocked;
import dev.kvorum.core.request.TransactionAnswer.Done;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.request.TransactionMessage.Abort;
import dev.kvorum.core.request.TransactionMessage.Lock;
import dev.kvorum.core.request.TransactionMessage.LockDatabase;
import dev.kvorum.core.request.TransactionMessage.Prepare;
import dev.kvorum.core.request.TransactionMessage.Survey;
import dev.kvorum.core.request.View;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One try of the requests that share a {@link WholeCommand}. It surveys all shards, locks the database in each, and
 * lets them vote. A clearing then commits like any transaction.
 */
final class WholeAttempt implements Try {

    /** What it needs of its convoy. */
    interface Owner {

        boolean isWhole();

        /** Aborts, and begins again after this time. */
        void rest(Failed why, long restMs);

        /** Lets the deadlines of readers move on for a while (rule W6). */
        void onProgress();

        void fail(Failed why);

        void onVoted();

        void awaitRoom(Runnable offerAgain);

        void onCommitted(long round);

        void end();
    }

    private static final Failed BUSY = Failed.notApplied(
            ErrorCode.OVERLOADED, "long scripts, transactions or a slow shard have kept the database busy: try again");

    /** All answers are small. */
    private static final int MAX_REQUESTS = 256;

    private static final int UNHURRIED_MS = 2_000;

    /** The locks of a clearing that fails last no longer than this. */
    private static final int MAX_HOLD_MS = 950;

    private static final int LEAST_VOTE_MS = 350;

    /** Rule W5. */
    private static final int REST_TIMES = 4;

    private static final class Part {
        final SlotRange slots;
        boolean wasAskedToLock;

        @Nullable
        DatabaseLocked lock;

        Part(SlotRange slots) {
            this.slots = slots;
        }

        DatabaseLocked granted() {
            return Objects.requireNonNull(lock);
        }
    }

    private final Coordination coordination;
    private final Leadership leadership;
    private final LaneState here;
    private final Owner owner;
    private final List<LeaderRequest> members;
    private final AttemptId id;
    private final Key first;
    private final WholeCommand command;
    private final int bucket;
    private final List<Part> parts = new ArrayList<>();
    private final long begunMs;
    private long lockedSinceMs = Long.MAX_VALUE;
    private long time;
    private Achieved achieved = Achieved.NOTHING;
    private boolean isAborted;

    WholeAttempt(Coordination coordination, Owner owner, List<LeaderRequest> members, AttemptId id) {
        this.coordination = coordination;
        this.leadership = coordination.journal().leadership;
        this.here = leadership.here;
        this.owner = owner;
        this.members = members;
        this.id = id;
        this.first = members.getFirst().key();
        this.command = Objects.requireNonNull(WholeCommand.of(members.getFirst().operation()));
        this.bucket = command.bucketOf(first);
        this.begunMs = here.nowMs();
    }

    @Override
    public AttemptId id() {
        return id;
    }

    @Override
    public void begin() {
        Ring ring = here.ring();
        for (int shard = 0; shard < ring.shards(); shard++) {
            if (SlotRange.of(ring, shard).overlaps(Key.slotsOf(bucket))) {
                parts.add(new Part(SlotRange.of(ring, shard)));
            }
        }
        parts.sort(Comparator.comparingInt(part -> part.slots.first()));
        new Stage(part -> new Survey(lockOf(part), bucket, command), UNHURRIED_MS, this::lock).goOn();
    }

    private Lock lockOf(Part part) {
        return new Lock(id, part.slots, 0, members.getFirst().ageMs(), !command.clears(), List.of());
    }

    private void lock() {
        lockedSinceMs = here.nowMs();
        Function<Part, TransactionMessage> locking = part -> {
            part.wasAskedToLock = true;
            return new LockDatabase(lockOf(part), bucket, command, members.size());
        };
        new Stage(locking, DatabaseLocks.ANSWER_MS, this::vote).goOn();
    }

    /** The vote of a reader frees its lock at once, so nobody waits for the answer. */
    private void vote() {
        time = leadership.clock.nextExpiryTime();
        Growth growth = command.clears() ? Growth.SHRINKS : Growth.READS;
        Map<Key, KvObject> changes = command.clears() ? Intent.clearing(bucket) : Collections.emptyMap();
        int timeoutMs = command.clears() ? (int) Math.max(LEAST_VOTE_MS, MAX_HOLD_MS - heldMs()) : UNHURRIED_MS;
        Function<Part, TransactionMessage> preparing =
                part -> new Prepare(id, part.granted().locked().stamp(), time, growth, false, changes);
        new Stage(preparing, timeoutMs, command.clears() ? new Decision()::goOn : this::answerReaders).goOn();
    }

    private long heldMs() {
        return here.nowMs() - lockedSinceMs;
    }

    private boolean isSurveying() {
        return lockedSinceMs == Long.MAX_VALUE;
    }

    private void answerReaders() {
        ClientReply reply = replyOf(command == WholeCommand.COUNT ? count() : Answer.bulk(view().toBytes()));
        owner.onVoted();
        for (LeaderRequest job : members) {
            job.onRun(reply, List.of());
            job.acknowledge(achieved);
        }
        owner.end();
    }

    private Answer count() {
        return parts.stream().anyMatch(part -> part.granted().keys() < 0)
                ? Answer.NIL
                : Answer.integer(
                        parts.stream().mapToLong(part -> part.granted().keys()).sum());
    }

    private View view() {
        return new View(
                id,
                Hlc.millis(time),
                parts.stream()
                        .map(part -> new View.Part(part.slots, part.granted().leader()))
                        .toList());
    }

    private ClientReply replyOf(Answer answer) {
        return new ClientReply.Answered(answer, List.of(), 0, achieved);
    }

    /** A shard that only changes its leader keeps the survey waiting. One without a majority refuses at once. */
    private boolean isHopeless(Failed failed) {
        return switch (failed.code()) {
            case POSSIBLE_LOSS, STORAGE_FULL -> true;
            case QUORUM_UNAVAILABLE -> isSurveying() && here.nowMs() - begunMs < UNHURRIED_MS / 2;
            default -> false;
        };
    }

    private static Failed causeOf(ClientReply refusal) {
        Failed failed = refusal.failure();
        if (failed != null) {
            return Failed.notApplied(failed.code(), failed.detail());
        }
        return ((ClientReply.Participated) refusal).answer() == Status.CLOSED ? Participant.CLOSED : BUSY;
    }

    void rest(Failed why) {
        long restMs = isSurveying() ? here.nowMs() - begunMs : REST_TIMES * heldMs();
        owner.rest(why, Math.min(restMs, REST_TIMES * DatabaseLocks.ANSWER_MS));
    }

    @Override
    public void abort() {
        isAborted = true;
        parts.stream()
                .filter(part -> part.wasAskedToLock)
                .forEach(part -> ask(part, new Abort(id), UNHURRIED_MS, (_, _) -> {}));
    }

    private void ask(Part part, TransactionMessage message, int timeoutMs, BiConsumer<Part, ClientReply> then) {
        coordination.lane().ask(leadership, first, part.slots.first(), message, timeoutMs, reply -> {
            if (!isAborted) {
                then.accept(part, reply);
            }
        });
    }

    /** Sends one message to each shard, and goes on when all have agreed. */
    private final class Stage {
        private final Function<Part, TransactionMessage> messages;
        private final int timeoutMs;
        private final Runnable next;
        private final ArrayDeque<Part> toAsk = new ArrayDeque<>(parts);
        private int awaited;
        private @Nullable Failed refusal;

        Stage(Function<Part, TransactionMessage> messages, int timeoutMs, Runnable next) {
            this.messages = messages;
            this.timeoutMs = timeoutMs;
            this.next = next;
        }

        void goOn() {
            owner.onProgress();
            while (!toAsk.isEmpty() && awaited < MAX_REQUESTS && (refusal == null || isSurveying())) {
                Part part = toAsk.remove();
                awaited++;
                ask(part, messages.apply(part), timeoutMs, this::onReply);
            }
            if (refusal == null && awaited == 0) {
                next.run();
            } else if (refusal != null && (awaited == 0 || !isSurveying())) {
                // Surveys that did not wait for all answers would pile up at a slow node.
                rest(refusal);
            }
        }

        private void onReply(Part part, ClientReply reply) {
            if (reply instanceof ClientReply.Participated(DatabaseLocked lock, Achieved _)) {
                part.lock = lock;
                leadership.clock.follow(lock.locked().time());
            } else if (reply instanceof ClientReply.Participated(Done done, Achieved by)) {
                here.recorder.follow(done.interval());
                achieved = by;
            } else {
                refusal = causeOf(reply);
                if (isHopeless(refusal)) {
                    owner.fail(refusal);
                    return;
                }
            }
            awaited--;
            goOn();
        }
    }

    /** Rule T4. The coordinator's own shard has an intent like all others. */
    private final class Decision implements Offer {

        void goOn() {
            if (isAborted) {
                return;
            }
            if (!owner.isWhole() || coordination.participant().isClosed()) {
                rest(Participant.CLOSED);
                return;
            }
            switch (coordination.journal().offer(this)) {
                case ShardJournal.Accepted _ ->
                    owner.onCommitted(coordination.journal().want());
                case ShardJournal.Wait _ -> owner.awaitRoom(this::goOn);
                case ShardJournal.Refused(Failed why) -> owner.fail(why);
            }
        }

        @Override
        public Key key() {
            return first;
        }

        @Override
        public @Nullable Growth growth() {
            return null;
        }

        @Override
        public boolean fitsInto(Completions completions) {
            return members.stream().allMatch(job -> completions.hasRoomFor(job.ticket, replyOf(Answer.OK)));
        }

        @Override
        public void write() {
            coordination.decisions().commit(id, first, List.of());
            owner.onVoted();
            for (LeaderRequest job : members) {
                job.onRun(replyOf(Answer.OK), List.of());
                job.dependOn(coordination.journal().want());
                coordination.replies().afterCommit(job);
            }
        }
    }
}
