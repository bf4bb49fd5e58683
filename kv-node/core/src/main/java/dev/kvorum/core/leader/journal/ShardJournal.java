package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Evicting;
import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage.Promised;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.PartialRound;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The journal of one shard in one term. It wins the election, takes changes through {@link #offer}, gets their rounds
 * decided, and publishes the objects. Every change of the shard is decided in {@link #onDecided}.
 */
public final class ShardJournal {

    /** What the journal says to an {@link Offer}. */
    public sealed interface Result {}

    /** The changes are in the next round. */
    public record Accepted() implements Result {}

    /** The changes may be offered again when the leader is resumed. */
    public enum Wait implements Result {
        ROOM,
        RECORD_ROOM
    }

    /** The changes will have no effect. */
    public record Refused(Failed why) implements Result {}

    private static final Failed TOO_MANY_INTENTS = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "too many transactions across slots are waiting for their commit: send fewer at once");

    public final Leadership leadership;
    public final HeldKeys keys;
    public final JournalRecords records;
    public final JournalMarks marks;
    public final Completions completions;
    public final TermLog log;

    private final LaneState here;
    private final Journals journals;
    private final JournalListener listener;
    private final Election election;
    private final Rounds rounds;
    private final AdoptedPatches adopted;
    private final Followers followers;
    private final Proposer proposer = new Proposer();
    private final Publishing publishing;
    private final List<StagedPublication> staged = new ArrayList<>(0);

    public ShardJournal(Journals journals, Leadership leadership, JournalListener listener) {
        this.journals = journals;
        this.leadership = leadership;
        this.here = leadership.here;
        this.listener = listener;
        election = new Election(leadership);
        rounds = new Rounds(leadership);
        adopted = rounds.adopted;
        followers = new Followers(leadership, rounds);
        keys = new HeldKeys(leadership, rounds, journals.loads, this::onLoaded);
        publishing = new Publishing(leadership, rounds, keys, listener, journals.publications);
        records = new JournalRecords(leadership, rounds, publishing);
        completions = new Completions(leadership, rounds, records);
        log = new TermLog(leadership, rounds);
        marks = new JournalMarks(leadership, rounds, records, log, journals.listeners);
    }

    /** Rule 3. */
    public boolean serves() {
        return rounds.hasDecided();
    }

    /** The number of the last round that was proposed. */
    public long sent() {
        return rounds.sent();
    }

    public long decided() {
        return rounds.decided();
    }

    public long decidedTime() {
        return rounds.decidedTime();
    }

    /** While this holds, a page must be loaded before it is changed, or an old patch would follow the change. */
    public boolean hasAdoptedPatches() {
        return !adopted.isEmpty();
    }

    /** While this holds, the store may have a former expiry of a key that is not in memory (rule N2). */
    public boolean hasAdoptedRenewals() {
        return adopted.hasRenewals();
    }

    public boolean isFollowedBy(NodeId replica) {
        return followers.include(replica);
    }

    /** Whether this node itself has promised a later term. */
    public boolean isOutbid() {
        return journals.promises.promised(leadership.shard).isAfter(leadership.term);
    }

    // ---- the election

    public void stand() {
        election.begin();
    }

    public void onPromised(NodeId from, Promised promised) {
        Journal found = election.onPromised(from, promised);
        if (found != null) {
            adopt(found);
        }
    }

    private void adopt(Journal journal) {
        leadership.clock.reach(journal.time());
        log.adopt(journal);
        for (StoredObject stored : journal.objects()) {
            if (JournalRecords.isRecord(stored.key())) {
                adoptRecord(stored);
            } else {
                keys.change(stored, KvObject.ABSENT);
            }
        }
        publishing.startFlushes();
        adopted.adopt(journal);
        completions.adopt(journal);
        journal.objects().stream().filter(StagedChange::isCommit).forEach(commit -> closeSlot(commit, Long.MAX_VALUE));
        proposer.propose(election.ancestors());
    }

    /** A deletion has done its work once the journal is whole. */
    private void adoptRecord(StoredObject stored) {
        Sibling value = stored.object().newest(0);
        if (value == null) {
            return;
        }
        records.add(stored);
        if (stored.key().bytes()[0] == JournalRecords.REPLY) {
            completions.large.adopt(stored.key(), value.value());
        } else if (ClearMarks.isRecord(stored.key())) {
            marks.adopt(stored);
        } else {
            listener.onRecordAdopted(stored.key(), value.value());
        }
    }

    private void loadPatchedPages() {
        if (publishing.hasRoom()) {
            adopted.loadMore(keys::loadForJournal);
        }
    }

    private void onLoaded(Held held) {
        if (adopted.has(held.key)) {
            applyPatches(held);
        }
        listener.onProgress();
    }

    /** Rule 21. */
    private void applyPatches(Held held) {
        KvObject page = adopted.apply(held.key, Objects.requireNonNull(held.object));
        log.onPatched(held.key, page);
        leadership.becomeDue();
        if (page.isAbsent()) {
            held.round = 0;
            rounds.onSettled(adopted.firstRound());
            keys.dropIfUnused(held);
        } else {
            var stored = new StoredObject(held.key, page);
            keys.adopt(stored, 1);
            publishing.publishAdopted(stored, adopted.firstRound());
        }
    }

    // ---- changes

    /** The one check of space: in the bucket, on the disks, and in the journal. */
    public Result offer(Offer offer) {
        Growth growth = lacksSpace(offer.key()) ? offer.growth() : null;
        if (growth != null && offer.obeysMaxBytes() && !here.evicting.admits(offer.key(), growth)) {
            return new Refused(Evicting.NOTHING_TO_EVICT);
        }
        if (growth != null && leadership.majority.lacksRoom() && !here.disks.admits(growth)) {
            return new Refused(Failed.notApplied(
                    ErrorCode.STORAGE_FULL,
                    "the disks of too many replicas of shard " + leadership.shard + " are full"));
        }
        if (offer.hasIntents() && !rounds.room.hasRoomForRecords()) {
            return new Refused(TOO_MANY_INTENTS);
        }
        if (!offer.makeReady() || !hasRoom()) {
            return Wait.ROOM;
        }
        if (!offer.fitsInto(completions)) {
            return Wait.RECORD_ROOM;
        }
        offer.write();
        return new Accepted();
    }

    /** Whether an offer would now be asked for its growth. */
    public boolean lacksSpace(Key inBucket) {
        return leadership.majority.lacksRoom() || here.evicting.isFull(inBucket);
    }

    /** Whether {@link Wait#ROOM} is over for an offer that is ready. */
    public boolean hasRoom() {
        return rounds.room.hasRoom();
    }

    /** Whether the intents and decisions are no larger than this in the shard, and few in the lane. */
    public boolean hasRecordsUpTo(long maxBytes) {
        return rounds.room.recordBytes() <= maxBytes && rounds.room.hasFewRecords();
    }

    /**
     * Puts an object of an accepted offer, or of an intent that commits, into the next round, and returns that round.
     *
     * @param former the object that it replaces, if the key is not held
     */
    public long change(StoredObject stored, KvObject former) {
        return keys.change(stored, former);
    }

    /** Follows the {@link #change} to an object of an intent, which must be deleted in the same round (rule 32). */
    public void onCommitted(Key key, KvObject object) {
        if (object.valueBytes() > rounds.room.repeatedBytes() && here.table().has(Feature.PUBLICATION_BY_REFERENCE)) {
            rounds.onCommitted(key);
        }
    }

    /** Asks for another round, and returns its number. */
    public long want() {
        return rounds.want();
    }

    /** Makes changes for which no client waits, so the sync of their round may be deferred (rule 31). */
    public void withoutHurry(Runnable changes) {
        if (journals.listeners.stream().anyMatch(each -> each.awaitsChanges(leadership.shard))) {
            changes.run();
        } else {
            rounds.withoutHurry(changes);
        }
    }

    /** A client waits for this round, which may have been deferred. */
    public void hurry(long round) {
        rounds.hurry(round);
    }

    /** Rule 24. */
    public Staging stage(Staging.Source source) {
        return new Staging(leadership, rounds, keys, listener, source);
    }

    /** Follows the {@link #change} of a commit record. Those who listen get these objects when it is decided. */
    public void commitStaged(StoredObject commit, List<StoredObject> ofClients) {
        commitStaged(commit, ofClients, Long.MAX_VALUE);
    }

    /** The same for a transaction that was decided in this interval of the change log. */
    public void commitStaged(StoredObject commit, List<StoredObject> ofClients, long decidedIn) {
        rounds.addStaged(ofClients);
        closeSlot(commit, decidedIn);
    }

    private void closeSlot(StoredObject commit, long decidedIn) {
        var publication = new StagedPublication(commit, decidedIn);
        staged.add(publication);
        listener.onSlotClosed(commit.key(), () -> publication.goOn() && staged.remove(publication));
    }

    // ---- decisions

    /** See {@link Leading#decidesPresentWrites}. The objects of an intent enter a round when the intent ends. */
    public BooleanSupplier decidesPresentWrites() {
        long askedRound = sent() + 1;
        long[] awaited = {Long.MAX_VALUE};
        return () -> {
            // Hurries only once. This is asked after each resumption, and hurrying asks for one, so a round that has to
            // wait for earlier ones would never let the event loop's turn end.
            if (awaited[0] == Long.MAX_VALUE && listener.oldestIntentRound().orElse(Long.MAX_VALUE) > askedRound) {
                awaited[0] = rounds.isWanted() ? sent() + 1 : sent();
                rounds.hurry(awaited[0]);
            }
            return decided() >= awaited[0];
        };
    }

    public void onLagging(NodeId from) {
        followers.onLagging(from);
    }

    /** Rule 5. */
    public void onAccepted(NodeId from, long number) {
        int holders = followers.onAccepted(from, number);
        while (rounds.hasInFlightUpTo(number) && leadership.majority.isEnough(holders)) {
            onDecided(rounds.decideOldest(), leadership.majority.achieved(holders));
            if (rounds.isWanted()) {
                leadership.becomeDue();
            }
        }
    }

    private void onDecided(Round round, Achieved by) {
        marks.onDecided(round);
        log.onDecided(round);
        completions.onDecided(round.senders, by);
        listener.onProgress();
        if (round.number == 1) {
            here.trace(Event.TERM_STARTED, leadership.shard);
            election.announce(by);
            loadPatchedPages();
            listener.onStarted();
        }
        listener.onDecided(by);
        List<StoredObject> changed = new ArrayList<>(round.changes.size());
        for (Round.Change change : round.changes.values()) {
            if (JournalRecords.isRecord(change.stored.key())) {
                records.onDecided(change.stored, round);
            } else {
                changed.add(change.stored);
                publishing.publish(change, round);
            }
        }
        round.staged.forEach(changed::addAll);
        round.forgetContent();
        publishing.onDecided();
        for (Leading.Listener each : journals.listeners) {
            each.onDecided(leadership.shard, rounds.decidedTime(), changed);
        }
    }

    // ---- publication

    /** Rule 10. The intents up to the given round must end first. */
    public void flush(long intentsUpTo, Consumer<OptionalLong> done) {
        publishing.flush(intentsUpTo, done);
    }

    /** Whether no change waits for its round or its publication. */
    public boolean isEmpty() {
        return rounds.isEmpty();
    }

    public boolean hasFlushes() {
        return publishing.hasFlushes();
    }

    public void pausePublishing() {
        publishing.pause();
    }

    /** Whether all rounds from before the pause are published. */
    public boolean isPublished() {
        return publishing.isIdle();
    }

    public void resumePublishing() {
        publishing.resume();
    }

    // ---- the change log

    public void onLogOrder() {
        log.onOrder(publishing);
    }

    private boolean mayAddTo(long interval) {
        return listener.hasIntentUpTo(interval) || staged.stream().anyMatch(each -> each.interval() <= interval);
    }

    // ---- time

    /** Sends the round that this turn of the event loop has filled. */
    public void resume() {
        publishing.beginMore();
        loadPatchedPages();
        publishing.answerFlushes();
        log.goOn(this::mayAddTo);
        marks.renew(publishing);
        if (rounds.isNextDue()) {
            proposer.propose(List.of());
        }
        publishing.hurryIfAwaited();
    }

    public void onTick() {
        // The first round is sent as soon as the election is won.
        if (rounds.sent() == 0) {
            election.onTick();
        }
        completions.onTick();
        proposer.onTick();
        followers.onTick();
        keys.onTick();
        adopted.onTick();
        if (hasAdoptedPatches() && serves()) {
            // The disk may have failed a load.
            adopted.loading().forEach(keys::loadForJournal);
            loadPatchedPages();
        }
        publishing.onTick();
        records.onTick();
        marks.onTick();
        if (serves()) {
            log.goOn(this::mayAddTo);
        }
    }

    public void end() {
        staged.forEach(StagedPublication::end);
        keys.end();
        rounds.end();
        completions.end();
        publishing.end();
        journals.listeners.forEach(each -> each.onTermEnded(leadership.shard));
    }

    /** Turns the next round into a whole or a partial journal, and has it sent to the replicas (rules 18 and 19). */
    private final class Proposer {

        /** Replicas drop published objects with the next round. If no write causes one for so long, it is empty. */
        private static final int TRIM_AFTER_MS = 500;

        /** The same at feature level 21. At 100 writes a second on 256 shards, few then cause a further round. */
        private static final int TRIM_LATE_AFTER_MS = 5_000;
        /** A larger journal is emptied at once, because the replicas keep it in memory. */
        private static final int TRIM_AT_ONCE_BYTES = 64 << 10;

        private long sentMs;
        private long sentBytes;
        private long sentRecordBytes;
        private boolean hasSentRecords;

        /** @param ancestors what the first round of a term builds on; empty for the others */
        void propose(List<Journal.Ancestor> ancestors) {
            boolean isUrgent = rounds.isNextUrgent() || rounds.sent() == 0;
            Durability durability = isUrgent ? leadership.urgent() : leadership.deferred();
            Round round = rounds.closeNext();
            log.onProposing(round);
            round.senders = completions.forRound();
            boolean mayBePartial = round.number > 1 && here.table().has(Feature.PARTIAL_ROUNDS);
            List<Patch> patches = mayBePartial ? patches(round) : adopted.patchesFor(round);
            if (mayBePartial && (!patches.isEmpty() || round.hasObjectsOfIntents() || !isWorthRepeating(round))) {
                proposePart(round, patches, durability);
            } else {
                followers.propose(whole(round, patches, ancestors), durability);
            }
            rounds.onSent(round);
            sentMs = here.nowMs();
            sentBytes = rounds.room.journalBytes();
            sentRecordBytes = completions.bytes();
            hasSentRecords = !round.senders.isEmpty();
        }

        private List<Patch> patches(Round round) {
            List<Patch> patches = new ArrayList<>(0);
            round.changes.forEach((key, change) -> {
                Patch patch = Patch.between(key, change.former, change.stored.object());
                if (patch != null) {
                    patches.add(patch);
                    change.isPatch = true;
                    keys.onPatched(key);
                } else if (isRenewal(change)) {
                    patches.add(Objects.requireNonNull(Patch.renewing(key, change.former, change.stored.object())));
                    change.isPatch = true;
                }
                change.former = KvObject.ABSENT;
            });
            return patches;
        }

        /** Rule N1. A client may also write the value that has expired or been cleared, and is being removed. */
        private boolean isRenewal(Round.Change change) {
            Key key = change.stored.key();
            return !key.isHidden()
                    && Renewal.holdsInTime(change.former, change.stored.object())
                    && !marks.latest().hides(key, change.former)
                    && here.table().has(Feature.RENEWALS);
        }

        private boolean isWorthRepeating(Round round) {
            return rounds.room.heldBytes() - round.bytes <= rounds.room.repeatedBytes() && adopted.isEmpty();
        }

        private void proposePart(Round round, List<Patch> patches, Durability durability) {
            List<StoredObject> objects = new ArrayList<>(round.changes.size() - patches.size());
            for (Round.Change change : round.changes.values()) {
                if (!change.isPatch) {
                    objects.add(change.stored);
                }
            }
            var changes = new Journal(
                    leadership.term,
                    round.number,
                    round.time,
                    objects,
                    List.of(),
                    round.senders,
                    patches,
                    round.interval);
            PartialRound part = PartialRound.of(changes, rounds.published());
            rounds.resize(round, part.changes().length);
            CommitReferences references = round.hasObjectsOfIntents()
                    ? CommitReferences.of(changes, part.published(), round::isInIntent)
                    : null;
            followers.propose(part, references, durability);
        }

        private Journal whole(Round round, List<Patch> patches, List<Journal.Ancestor> ancestors) {
            List<StoredObject> objects = rounds.repeatAll();
            rounds.resize(round, rounds.room.heldBytes() + (patches.isEmpty() ? 0 : adopted.sizeBytes()));
            return new Journal(
                    leadership.term,
                    round.number,
                    round.time,
                    objects,
                    ancestors,
                    round.senders,
                    patches,
                    round.interval);
        }

        void onTick() {
            boolean hasShrunk = sentBytes > 0 || (hasSentRecords && completions.isEmpty());
            long freedBytes = sentBytes + (completions.isEmpty() ? sentRecordBytes : 0);
            int waitMs = here.table().has(Feature.DEFERRED_SYNCS) ? TRIM_LATE_AFTER_MS : TRIM_AFTER_MS;
            if (hasShrunk && rounds.isEmpty() && (freedBytes > TRIM_AT_ONCE_BYTES || here.nowMs() - sentMs >= waitMs)) {
                rounds.withoutHurry(rounds::want);
            }
        }
    }

    /**
     * Reads the chunks of a committed {@link StagedChange} and publishes their objects (rule 25). It makes no
     * difference which leader has written them. The commit record stays in the journal, and its slot stays closed,
     * until the end.
     */
    private final class StagedPublication {

        /** The objects on their way, and one of the largest in its three forms. */
        private static final int MAX_MEMORY_BYTES = 14 << 20;

        private final StoredObject commit;

        private final StagedChange.Reader reader;
        private final ArrayDeque<Key> unread;
        private final long memoryBytes;
        private final Round ofCommit = rounds.next();
        private final long decidedIn;

        private @Nullable Held loading;
        private boolean hasMemory;

        StagedPublication(StoredObject commit, long decidedIn) {
            this.decidedIn = decidedIn;
            this.commit = commit;
            this.reader = new StagedChange.Reader(commit);
            this.unread = new ArrayDeque<>(StagedChange.chunksOf(commit));
            this.memoryBytes = Math.min(MAX_MEMORY_BYTES, 3L * unread.size() * StagedChange.CHUNK_BYTES);
        }

        /** Of the change log; 0 until the commit record is proposed. */
        long interval() {
            return Math.min(decidedIn, log.intervalOf(ofCommit));
        }

        /** Returns true once all objects are published, and the deletion of the record is in the journal. */
        boolean goOn() {
            Round round = publishing.roundOfStaged(commit.key());
            // An adopted patch of a page is older than the page in a chunk, and must not be applied after it.
            if (round == null || !adopted.isEmpty()) {
                return false;
            }
            hasMemory = hasMemory || here.charges.memory().takeForLargeChange(memoryBytes);
            while (hasMemory && !unread.isEmpty()) {
                loading = loading == null ? keys.pin(unread.element()) : keys.loadIfMissing(loading);
                KvObject chunk = loading.object;
                if (chunk == null || !publishing.hasRoom()) {
                    return false;
                }
                keys.unpin(loading);
                loading = null;
                unread.remove();
                publish(chunk.latest(), round.number);
            }
            if (!hasMemory || publishing.hasAnyIn(commit.key())) {
                return false;
            }
            Staging.delete(keys, commit, leadership.clock.nextTime());
            publishing.onStagedPublished(commit.key());
            log.onStagedPublished();
            end();
            return true;
        }

        /** A chunk can be missing only after an accepted loss. What follows it cannot be read then. */
        private void publish(@Nullable Sibling chunk, long number) {
            if (chunk == null || chunk.kind() == Kind.TOMBSTONE) {
                unread.clear();
                return;
            }
            // The commit record keeps its round in the journal, so these need not be counted there.
            var uncounted = new Round(number);
            for (StoredObject stored : reader.read(chunk.value())) {
                log.onStaged(interval(), stored);
                keys.adopt(stored, number);
                publishing.publishAdopted(stored, uncounted);
            }
        }

        void end() {
            if (hasMemory) {
                hasMemory = false;
                here.charges.memory().releaseLargeChange(memoryBytes);
            }
        }
    }
}
