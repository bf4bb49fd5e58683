package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.PageCopies;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Completions;
import dev.kvorum.core.leader.journal.LargeReplies;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.Offer;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.program.LongRun;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.transaction.Convoys.Convoy;
import dev.kvorum.core.redis.tree.ReadAhead;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.Changes;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.request.TransactionAnswer;
import dev.kvorum.core.request.TransactionAnswer.Done;
import dev.kvorum.core.request.TransactionAnswer.Listed;
import dev.kvorum.core.request.TransactionAnswer.Locked;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.request.TransactionMessage.Abort;
import dev.kvorum.core.request.TransactionMessage.ListKeys;
import dev.kvorum.core.request.TransactionMessage.Lock;
import dev.kvorum.core.request.TransactionMessage.Prepare;
import dev.kvorum.core.request.TransactionMessage.WritePages;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One try of a {@link Convoy}: it locks and runs until it lacks nothing, and then begins its {@link Vote}. */
final class Attempt implements Try {

    private static final Failed TOO_MANY_RUNS = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request ran out of time, because a script across slots had to run again for each further key or"
                    + " element: declare its keys, or give them the same {hash tag}");

    private static final Failed LOCKS_LOST = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request ran out of time after older transactions or a new leader had taken its keys: try again");

    private static final Failed SLOW_RUN = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "a long command or script across slots did not end in time: split it, or send fewer at once");

    private static final Failed SLOW_COPY = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "copying a large value to another slot did not end in time: give both keys the same {hash tag}");

    private static final Failed TOO_MUCH_TO_LIST = Failed.notApplied(
            ErrorCode.VALUE_TOO_LARGE,
            "a script or transaction across slots may read about 2 million keys or 4 GiB to list or count keys: begin"
                    + " the pattern with a longer prefix, or send the command alone");

    /** Another attempt would fail in the same way. */
    private static final List<ErrorCode> LASTING =
            List.of(ErrorCode.STORAGE_FULL, ErrorCode.BUCKET_FULL, ErrorCode.POSSIBLE_LOSS, ErrorCode.VALUE_TOO_LARGE);

    private static final int ANSWER_MS = 2_000;

    /** The size of an answer is not known beforehand, so only so many are awaited at once. */
    private static final int MAX_REQUESTS = 32;

    /** An attempt that passes one of these is a long one. */
    private static final int LONG_BYTES = 256 << 10;

    private static final int LONG_RUNS = 16;

    private static final long LONG_LISTED_STEPS = 1 << 22;

    /** Writes to the listed ranges wait meanwhile. */
    private static final long MAX_LISTED_STEPS = 1 << 30;

    /** Without guessed answers, a script would run out of time before it has found its share of more keys. */
    private static final int MAX_KEYS_OF_RETRY = 4_096;

    /** So many runs may only descend a tree. */
    private static final int RUNS_BEFORE_READ_AHEAD = 3;

    private final AttemptId id;
    private final LockedKeys keys;
    private final Coordination coordination;
    private final LaneTransactions lane;
    private final ShardJournal journal;
    private final Leadership leadership;
    private final LaneState here;
    private final Participant participant;
    private final Convoy convoy;
    private @Nullable ConvoyRun run;
    private int runs;
    private int awaitedLocks;
    private long locksSinceMs;
    private boolean hasGuessedAnswers;
    private boolean isAborted;

    Attempt(Coordination coordination, Convoy convoy, AttemptId id) {
        this.coordination = coordination;
        this.lane = coordination.lane();
        this.journal = coordination.journal();
        this.leadership = journal.leadership;
        this.here = leadership.here;
        this.participant = coordination.participant();
        this.convoy = convoy;
        this.id = id;
        this.keys = new LockedKeys(leadership, id.slot());
    }

    @Override
    public AttemptId id() {
        return id;
    }

    @Override
    public void begin() {
        Set<Key> named = new LinkedHashSet<>();
        for (LeaderRequest job : convoy.members) {
            ClientRequest request = job.request();
            named.addAll(Programs.named(request.key(), request.operation()));
            Key receipt = Programs.receiptKey(request);
            if (receipt != null) {
                named.add(receipt);
            }
        }
        if (convoy.mayWithhold && here.table().has(Feature.RENEWALS)) {
            keys.withheld.addAll(WithheldStrings.onlyRenewed(convoy.members));
        }
        keys.begin(named, lane.recentPages.of(convoy.first));
        beginLocking();
    }

    private void beginLocking() {
        locksSinceMs = here.nowMs();
        lockMore();
    }

    private void lockMore() {
        if (!onGrown()) {
            return;
        }
        askMore();
        if (awaitedLocks == 0 && !keys.hasToAsk()) {
            convoy.members.forEach(job -> job.recorder.onLockWait(here.nowMs() - locksSinceMs));
            onLocked();
        }
    }

    private void askMore() {
        while (keys.hasToAsk() && awaitedLocks < MAX_REQUESTS) {
            LockedKeys.Part part = keys.nextToAsk();
            var lock = new Lock(id, part.slots, part.stamp, convoy.ageMs, convoy.sharesLocks, part.nextKeys());
            awaitedLocks++;
            TransactionMessage request = keys.request(part, lock);
            ask(part, request, reply -> onLockReply(part, request, reply));
        }
    }

    private void onLockReply(LockedKeys.Part part, TransactionMessage request, ClientReply reply) {
        awaitedLocks--;
        TransactionAnswer answer = reply instanceof ClientReply.Participated it ? it.answer() : null;
        if (answer instanceof Locked locked) {
            keys.take(part, locked);
            lockMore();
            return;
        }
        if (answer instanceof Listed page) {
            keys.take(part, page);
            lockMore();
            return;
        }
        if (request instanceof ListKeys && reply instanceof Failed failed && failed.code() == ErrorCode.OVERLOADED) {
            // A new leader may need seconds to catch up (rule 26).
            convoy.onBehindLong();
        }
        if (answer == Status.PENDING_LONG) {
            convoy.onBehindLong();
        } else if (answer != Status.PENDING) {
            onRefused(reply);
            return;
        }
        convoy.obstacle = KeyLocks.LOCKED;
        keys.askAgain(part);
        askMore();
    }

    /** Charges the locked objects and the last run's results. Returns false if the attempt has ended for that. */
    private boolean onGrown() {
        long maxBytes = maxLockedBytes();
        if (keys.bytes > maxBytes) {
            onTooMuch(2 * keys.listedBytes > keys.bytes ? tooManyNames() : Participant.tooLarge("read", maxBytes));
            return false;
        }
        if (keys.listedSteps > MAX_LISTED_STEPS) {
            onTooMuch(TOO_MUCH_TO_LIST);
            return false;
        }
        long resultBytes = run == null ? 0 : run.resultBytes;
        boolean isLarge =
                keys.bytes + keys.withheldBytes + resultBytes > LONG_BYTES || keys.listedSteps > LONG_LISTED_STEPS;
        if (isLarge || runs > LONG_RUNS || convoy.bounds.isWide()) {
            convoy.onLongProgress();
        }
        return convoy.hold(keys.bytes, resultBytes);
    }

    /** Guessed answers lead a loop past its end, so the script may not need all that the attempt has read. */
    private void onTooMuch(Failed why) {
        if (hasGuessedAnswers && convoy.members.size() == 1 && keys.objects.size() <= MAX_KEYS_OF_RETRY) {
            convoy.mayGuessAnswers = false;
            convoy.restart();
        } else {
            convoy.fail(why);
        }
    }

    private Failed tooManyNames() {
        return Failed.notApplied(
                ErrorCode.VALUE_TOO_LARGE,
                "the keys that a script or transaction lists across slots may take at most " + maxLockedBytes()
                        + " bytes of memory: use a narrower pattern, or fewer calls of SCAN in each request");
    }

    private long maxLockedBytes() {
        return LongRun.maxMemoryBytes(here) / 2;
    }

    private void onLocked() {
        if (run != null && run.hasGuessedRight() && !keys.cameLate()) {
            beginVote(run);
        } else {
            runInTurn();
        }
    }

    private void runInTurn() {
        if (isAborted) {
            return;
        }
        ClientRequest request = convoy.members.getFirst().request();
        if (convoy.bounds.isWide()) {
            runOnWorker();
        } else if (here.deferrals.admits(request)) {
            ConvoyRun brief = newRun();
            brief.runOn(here, here.deferrals::isOverdue);
            onRun(brief);
        } else {
            // The convoy watches the deadlines itself.
            here.deferrals.defer(request, Long.MAX_VALUE, this::runInTurn, _ -> {});
        }
    }

    private void runOnWorker() {
        convoy.onLongProgress();
        if (convoy.hold(keys.bytes, convoy.runBytes)) {
            convoy.obstacle = runs > LONG_RUNS ? TOO_MANY_RUNS : SLOW_RUN;
            ConvoyRun wide = newRun();
            here.trace(ReplicationEffect.Event.LONG_RUN, leadership.shard);
            leadership.lane.onWorker(wide, () -> onRun(wide));
        }
    }

    private ConvoyRun newRun() {
        runs++;
        var allowance = new ConvoyRun.Allowance(convoy.bounds, convoy.runBytes, convoy.mayGuessAnswers);
        run = new ConvoyRun(leadership, convoy.members, allowance, keys);
        return run;
    }

    private void onRun(ConvoyRun ended) {
        if (isAborted) {
            return;
        }
        hasGuessedAnswers |= ended.hasGuessedAnswers();
        List<PageCopies.Wanted> copies = keys.copies.takeWanted();
        if (ended.killed >= 0) {
            convoy.members.get(ended.killed).answer(LongRun.KILLED);
            convoy.restart();
        } else if (ended.results.stream().anyMatch(result -> Programs.NEEDS_WITHHELD.equals(result.reply()))) {
            convoy.mayWithhold = false;
            convoy.restart();
        } else if (ended.needsMore && !convoy.widen(ended.wantedBytes) && lacksNothing(ended)) {
            convoy.fail(Participant.tooLarge("keep", convoy.runBytes));
        } else if (!copies.isEmpty() && lacksNothing(ended)) {
            // A run that rests on other guesses might not need these copies.
            new Copying(copies).goOn();
        } else {
            if (runs > RUNS_BEFORE_READ_AHEAD && !ended.missing.isEmpty()) {
                // Pages that are never used must leave most of the limit to those that are.
                long randomBytes = runs > LONG_RUNS ? maxLockedBytes() / 4 - keys.bytes : 0;
                ended.readAhead(new ReadAhead((maxLockedBytes() - keys.bytes) / 8, randomBytes));
            }
            if (runs > LONG_RUNS) {
                convoy.obstacle = TOO_MANY_RUNS;
            }
            keys.add(ended.missing);
            beginLocking();
        }
    }

    private boolean lacksNothing(ConvoyRun ended) {
        return ended.missing.isEmpty() && !keys.listed.lacksAny();
    }

    private void beginVote(ConvoyRun last) {
        if (convoy.sharesLocks && !last.changes.isEmpty()) {
            convoy.sharesLocks = false;
            convoy.restart();
        } else {
            lane.recentPages.note(convoy.first, last.usedPages());
            new Vote(last).begin();
        }
    }

    /** The reply is dropped if the attempt was aborted meanwhile. */
    private void ask(LockedKeys.Part part, TransactionMessage message, Consumer<ClientReply> then) {
        boolean mayTakeLong = message instanceof Prepare || message instanceof WritePages;
        int timeoutMs = convoy.needsTime() && mayTakeLong ? Convoy.LONG_STEP_MS : ANSWER_MS;
        lane.ask(leadership, convoy.first, part.slots.first(), message, timeoutMs, reply -> {
            if (!isAborted) {
                then.accept(reply);
            }
        });
    }

    /** Ends the attempt after a participant's refusal or failure. */
    private void onRefused(ClientReply reply) {
        if (reply instanceof Failed failed) {
            ErrorCode code = failed.code();
            Failed why = Failed.notApplied(code, failed.detail());
            if (LASTING.contains(code)) {
                convoy.fail(why);
            } else if (code == ErrorCode.OVERLOADED) {
                convoy.pause(why);
            } else {
                convoy.onUnavailable(why);
            }
        } else if (reply instanceof ClientReply.Participated it && it.answer() == Status.CLOSED) {
            convoy.pause(Participant.CLOSED);
        } else {
            convoy.obstacle = LOCKS_LOST;
            convoy.restart();
        }
    }

    /** A participant that misses the message asks. */
    @Override
    public void abort() {
        isAborted = true;
        if (run != null) {
            run.kill();
        }
        keys.parts.values().stream().filter(part -> part.wasAsked).forEach(part -> ask(part, new Abort(id), _ -> {}));
    }

    /** Makes the copies that a run has lacked, one message at a time, and then runs again (rule T19). */
    private final class Copying {

        private final ArrayDeque<PageCopy> copies = new ArrayDeque<>();

        Copying(List<PageCopies.Wanted> wanted) {
            wanted.forEach(each -> copies.add(new PageCopy(each, ConvoyRun.unique(here))));
        }

        void goOn() {
            convoy.onLongProgress();
            convoy.obstacle = SLOW_COPY;
            PageCopy copy = copies.peek();
            if (copy == null) {
                runInTurn();
            } else if (copy.hasToWrite()) {
                write(copy);
            } else if (copy.hasToRead()) {
                read(copy);
            } else {
                keys.onCopied(copies.remove());
                goOn();
            }
        }

        private void read(PageCopy copy) {
            LockedKeys.Part part = keys.partOf(copy.wanted.source());
            ask(part, new Lock(id, part.slots, part.stamp, convoy.ageMs, false, copy.nextToRead()), reply -> {
                if (!(reply instanceof ClientReply.Participated(Locked pages, Achieved _))) {
                    onRefused(reply);
                } else if (convoy.hold(keys.bytes, reply.heapBytes())) {
                    copy.onRead(pages.objects());
                    goOn();
                }
            });
        }

        private void write(PageCopy copy) {
            LockedKeys.Part part = keys.partOf(copy.wanted.target());
            ask(part, new WritePages(id, part.stamp, copy.takeToWrite(leadership.clock.nextExpiryTime())), reply -> {
                if (reply instanceof ClientReply.Participated(Done _, Achieved _)) {
                    goOn();
                } else {
                    onRefused(reply);
                }
            });
        }
    }

    /** Asks all participants to prepare, and commits if they have (rules T3 to T5 and T13). */
    private final class Vote implements Offer {

        private final ConvoyRun run;
        private final boolean needsRound;

        /** The changes of the coordinator's slot go into the round of the decision, unless staged or withheld. */
        private final Map<Key, KvObject> own = new LinkedHashMap<>();

        private final Map<Key, KvObject> prepared = new LinkedHashMap<>();

        /** The locks in the coordinator's slot, if they stay until the decision. */
        private @Nullable Branch kept;

        private Achieved achieved = Achieved.NOTHING;
        private int awaited;

        Vote(ConvoyRun run) {
            this.run = run;
            // A script that only publishes needs a completion record too.
            this.needsRound = !run.changes.isEmpty()
                    || run.results.stream()
                            .anyMatch(result -> !result.reply().notices().isEmpty());
            run.changes.forEach(
                    (key, object) -> (key.slot() == id.slot() ? own : prepared).put(key, keys.toPrepare(key, object)));
        }

        void begin() {
            long replyBytes = run.results.stream()
                    .mapToLong(result -> LargeReplies.sizeOf(result.reply()))
                    .sum();
            if (needsRound && convoy.members.size() > 1 && replyBytes > LargeReplies.MAX_SENDER_BYTES) {
                // Their completion records would share one round, so each goes alone.
                convoy.fail(ReplyLimit.TOO_LARGE_TO_JOIN);
                return;
            }
            LockedKeys.Part ownPart = keys.parts.get(leadership.shard);
            if (Changes.sizeBytes(own) > Participant.MAX_JOURNAL_BYTES
                    || own.values().stream().anyMatch(Renewal::isWithheld)) {
                prepared.putAll(own);
                own.clear();
            } else if (needsRound && ownPart != null && ownPart.hasOwnSlot) {
                kept = participant.branch(id, ownPart.stamp);
                if (kept == null) {
                    convoy.restart();
                    return;
                }
                kept.hasAllLocks = true;
            }
            var byShard = Changes.grouped(prepared, key -> keys.ring.shardOf(key.slot()));
            int maxBytes = Bounds.wide(here.charges.memory().programBytes()).changeBytes();
            if (byShard.values().stream().anyMatch(changes -> Changes.sizeBytes(changes) > maxBytes)) {
                convoy.fail(Participant.tooLarge("change in each shard", maxBytes));
                return;
            }
            keys.parts.forEach((shard, part) -> {
                if (kept == null || part.hasOtherSlots) {
                    prepare(part, byShard.getOrDefault(shard, Collections.emptyMap()));
                }
            });
            goOn();
        }

        private void prepare(LockedKeys.Part part, Map<Key, KvObject> changes) {
            Growth growth = changes.isEmpty() ? Growth.READS : run.growth;
            awaited++;
            ask(part, new Prepare(id, part.stamp, run.time, growth, kept != null, changes), this::onReply);
        }

        private void onReply(ClientReply reply) {
            if (reply instanceof ClientReply.Participated(Done vote, Achieved by)) {
                here.recorder.follow(vote.interval());
                achieved = by;
                awaited--;
                goOn();
            } else {
                onRefused(reply);
            }
        }

        /** Called after each vote, and again if the decision has waited for room in the journal. */
        void goOn() {
            if (awaited > 0 || isAborted) {
                return;
            }
            if (!needsRound) {
                convoy.onVoted(run, keys.slots.size());
                convoy.members.forEach(job -> job.acknowledge(achieved));
                convoy.end();
            } else if (!convoy.isWhole() || (kept != null && kept.hasEnded)) {
                convoy.restart();
            } else if (participant.isClosed()) {
                convoy.pause(Participant.CLOSED);
            } else {
                switch (journal.offer(this)) {
                    case ShardJournal.Accepted _ -> convoy.onCommitted(journal.want());
                    case ShardJournal.Wait _ -> convoy.awaitRoom(this::goOn);
                    case ShardJournal.Refused(Failed why) -> convoy.fail(why);
                }
            }
        }

        @Override
        public Key key() {
            return convoy.first;
        }

        /** The participants have judged the changes of the other slots. */
        @Override
        public @Nullable Growth growth() {
            return own.isEmpty() ? null : run.growth;
        }

        @Override
        public boolean makeReady() {
            return !journal.hasAdoptedPatches();
        }

        @Override
        public boolean fitsInto(Completions completions) {
            return IntStream.range(0, convoy.members.size())
                    .allMatch(at -> completions.hasRoomFor(
                            convoy.members.get(at).ticket, run.results.get(at).reply()));
        }

        /** Rule T4. */
        @Override
        public void write() {
            if (kept != null) {
                participant.commitOwnSlot(kept, own);
            }
            if (!prepared.isEmpty()) {
                coordination
                        .decisions()
                        .commit(
                                id,
                                convoy.first,
                                prepared.keySet().stream()
                                        .map(Key::slot)
                                        .distinct()
                                        .toList());
            }
            convoy.onVoted(run, keys.slots.size());
            for (LeaderRequest job : convoy.members) {
                job.dependOn(journal.want());
                coordination.replies().afterCommit(job);
            }
        }
    }
}
