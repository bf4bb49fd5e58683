package dev.kvorum.sim.transactions;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.leader.journal.JournalRecords;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionAnswer;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Checks the rules of the two-phase commit on the leaders' messages, against the journals that the disks have decided.
 * Most breaches would harm clients only after further, well-timed faults.
 */
public final class CommitChecker {
    /** By so much a run may lag behind the time of keys that it has rightly taken for absent. */
    private static final int GUESS_MS = 300;

    private record Question(int sender, long id) {}

    private record Ticket(long session, long id) {}

    private record Asked(int slot, TransactionMessage message, long us) {}

    /** What the decided journals show of one slot. */
    private static final class Slot {
        final Set<AttemptId> intents = new HashSet<>();
        final Set<AttemptId> decisions = new HashSet<>();

        /** For each node, when it last accepted a round, or when the last Confirm that it has answered was sent. */
        final Map<Integer, Long> vouchedUs = new TreeMap<>();

        Journal latest = Journal.NONE;
    }

    private static final class Attempt {
        final Set<Integer> slots = new TreeSet<>();

        /** The slots whose changes were sent to a participant, and those whose intent was then decided. */
        final Set<Integer> asked = new TreeSet<>();

        final Set<Integer> prepared = new TreeSet<>();

        /** By stamp, the participant's time at its first locks. */
        final Map<Long, Long> lockTimes = new HashMap<>();

        final TreeSet<Long> lockingUs = new TreeSet<>();
        long runTime;
        boolean isCommitted;
        boolean isAborted;

        /** A participant may then have learnt of an abort, by an answer that has not left its node. */
        boolean wasAskedAbout;
    }

    private final World world;
    private final ToLongFunction<Key> excusedUntilUs;
    private final TreeMap<Integer, Slot> slots = new TreeMap<>();
    private final Map<AttemptId, Attempt> attempts = new HashMap<>();
    private final Map<Question, Asked> questions = new HashMap<>();
    private final Map<Key, List<KvObject>> preparedObjects = new HashMap<>();
    private final Map<Ticket, Integer> routedSlots = new HashMap<>();
    private final Set<Key> lockedInOwnSlot = new HashSet<>();

    CommitChecker(World world, ToLongFunction<Key> excusedUntilUs) {
        this.world = world;
        this.excusedUntilUs = excusedUntilUs;
    }

    /** Called when a leader sends a message to the leader of this slot, which may be itself. */
    public void onRequest(int slot, TransactionMessage message) {
        AttemptId id = message.attempt();
        Attempt attempt = attempt(id);
        slot(slot);
        slot(id.slot());
        attempt.slots.addAll(List.of(slot, id.slot()));
        message.keys().forEach(key -> attempt.slots.add(key.slot()));
        switch (message) {
            case TransactionMessage.Lock _, TransactionMessage.ListKeys _, TransactionMessage.WritePages _ -> {
                require(!attempt.isAborted, id, "T11: %s resumes after its abort");
                message.keys().stream().filter(key -> key.slot() == id.slot()).forEach(lockedInOwnSlot::add);
                attempt.lockingUs.add(world.schedule().nowUs());
            }
            case TransactionMessage.Survey _, TransactionMessage.LockDatabase _ -> {
                require(!attempt.isAborted, id, "T11: %s resumes after its abort");
                attempt.lockingUs.add(world.schedule().nowUs());
            }
            case TransactionMessage.Prepare prepare -> onPrepare(attempt, prepare, slot);
            case TransactionMessage.Commit _ -> require(attempt.isCommitted, id, "T6: %s commits before its decision");
            case TransactionMessage.Abort _ -> attempt.isAborted = true;
            case TransactionMessage.Ask _ -> attempt.wasAskedAbout = true;
        }
    }

    private void onPrepare(Attempt attempt, TransactionMessage.Prepare prepare, int to) {
        long lagMs = GUESS_MS + (attempt.lockingUs.last() - attempt.lockingUs.first()) / 1_000;
        require(
                Hlc.plus(prepare.time(), lagMs) > attempt.lockTimes.getOrDefault(prepare.stamp(), 0L)
                        || world.witness().hasTimeFallen(),
                prepare.attempt(),
                "T17: %s has run before the time of a participant");
        attempt.runTime = prepare.time();
        prepare.changes().forEach((key, object) -> {
            slot(slotOf(key, to));
            attempt.asked.add(slotOf(key, to));
            preparedObjects.computeIfAbsent(key, _ -> new ArrayList<>()).add(object);
        });
    }

    /** The intent to clear a database belongs to all slots of the shard to which it goes. */
    private static int slotOf(Key key, int to) {
        return ClearMarks.isRecord(key) ? to : key.slot();
    }

    /** Sees only the answers that go to other nodes. */
    public void onSent(Node node, int to, ReplicationMessage message) {
        if (message instanceof ReplicationMessage.Forward forward
                && forward.request().operation() instanceof Operation.Participate(var asked)) {
            questions.putIfAbsent(
                    new Question(node.index(), forward.id()),
                    new Asked(
                            forward.request().key().slot(),
                            asked,
                            world.schedule().nowUs()));
        } else if (message
                instanceof ReplicationMessage.Forwarded(long id, ClientReply.Participated reply, var _, var _)) {
            onAnswer(Objects.requireNonNull(questions.get(new Question(to, id))), reply.answer());
        } else if (message instanceof ReplicationMessage.Forward write && world.isCrossSlot()) {
            routedSlots.put(
                    new Ticket(write.session(), write.id()),
                    write.request().key().slot());
        } else if (message instanceof LeaderMessage.Inquiry inquiry) {
            int routed = routedSlots.getOrDefault(new Ticket(inquiry.session(), inquiry.id()), inquiry.slot());
            Violation.unless(
                    inquiry.slot() == routed, "T20: %s asks about a write that went to slot %d", inquiry, routed);
        }
    }

    private void onAnswer(Asked asked, TransactionAnswer answer) {
        AttemptId id = asked.message.attempt();
        Attempt attempt = attempt(id);
        // The leader counts too, though it sends itself no message.
        boolean isConfirmed = slot(asked.slot).vouchedUs.values().stream()
                        .filter(us -> us >= asked.us)
                        .count()
                >= world.settings().factor() / 2;
        switch (asked.message) {
            case TransactionMessage.Lock lock
            when answer instanceof TransactionAnswer.Locked locked -> onLocked(lock, locked);
            case TransactionMessage.ListKeys list
            when answer instanceof TransactionAnswer.Listed listed -> onLocked(list.lock(), listed.locked());
            case TransactionMessage.Prepare prepare
            when answer instanceof TransactionAnswer.Done -> {
                require(
                        prepare.keys().stream().allMatch(key -> attempt.prepared.contains(slotOf(key, asked.slot)))
                                || attempt.isAborted
                                || attempt.wasAskedAbout,
                        id,
                        "T1: %s gets a vote before its intents are decided");
                require(isConfirmed, id, "T1: %s gets a vote that no majority has confirmed");
            }
            case TransactionMessage.Commit _
            when answer instanceof TransactionAnswer.Done(SlotRange range, long _) -> {
                require(!hasIntents(id, range), id, "T9: the intents of %s are reported gone before that is decided");
                require(isConfirmed, id, "T9: the intents of %s are reported gone without a confirmation");
            }
            case TransactionMessage.Ask _
            when answer == TransactionAnswer.Status.ABORTED ->
                require(isConfirmed, id, "T10: %s is reported as aborted without a confirmation");
            default -> {}
        }
    }

    private void onLocked(TransactionMessage.Lock lock, TransactionAnswer.Locked locked) {
        AttemptId id = lock.attempt();
        require(lock.stamp() == 0 || lock.stamp() == locked.stamp(), id, "T7: %s goes on after losing its locks");
        if (lock.stamp() == 0) {
            attempt(id).lockTimes.putIfAbsent(locked.stamp(), locked.time());
        }
    }

    public void onVouched(SlotRange range, Node node, long atUs) {
        within(range).values().forEach(slot -> slot.vouchedUs.merge(node.index(), atUs, Math::max));
    }

    public void onDecided(SlotRange range, Journal journal) {
        List<AttemptId> former = new ArrayList<>();
        List<AttemptId> present = new ArrayList<>();
        within(range).forEach((number, slot) -> {
            if (journal.isAfter(slot.latest)) {
                former.addAll(slot.decisions);
                read(journal, number, slot);
                present.addAll(slot.decisions);
            }
        });
        for (AttemptId id : present) {
            Attempt attempt = attempt(id);
            boolean isPrepared = attempt.asked.stream()
                    .allMatch(number -> slot(number).intents.contains(id));
            require(attempt.isCommitted || isPrepared, id, "T10: %s is committed, but lacks an intent");
            require(!attempt.isAborted, id, "T11: %s is both committed and aborted");
            attempt.isCommitted = true;
        }
        former.removeAll(present);
        former.forEach(
                id -> require(!hasIntents(id, SlotRange.ALL), id, "T9: the decision of %s goes before its intents"));
    }

    private void read(Journal journal, int number, Slot slot) {
        slot.latest = journal;
        slot.intents.clear();
        slot.decisions.clear();
        for (var stored : journal.objects()) {
            boolean isRecord = (stored.key().slot() == number || ClearMarks.isIntent(stored.key()))
                    && JournalRecords.isRecord(stored.key())
                    && stored.key().bytes()[0] != JournalRecords.REPLY
                    && !ClearMarks.isRecord(stored.key());
            Sibling value = isRecord ? stored.object().newest(0) : null;
            if (value != null) {
                AttemptId id = AttemptId.read(new WireReader(value.value()));
                (stored.key().bytes()[0] == JournalRecords.DECISION ? slot.decisions : slot.intents).add(id);
                require(journal.time() > attempt(id).runTime, id, "T17: %s is stored before the time of its run");
            }
        }
        slot.intents.forEach(id -> attempt(id).prepared.add(number));
    }

    public int committed() {
        return (int) attempts.values().stream()
                .filter(attempt -> attempt.isCommitted)
                .count();
    }

    /** Whether any coordinator has sent such an object of the key to a participant. */
    boolean wasPrepared(Key key, Predicate<KvObject> test) {
        return preparedObjects.getOrDefault(key, List.of()).reversed().stream().anyMatch(test);
    }

    /** Whether the key was locked by an attempt that its own slot has coordinated. */
    boolean wasCoordinatedBy(Key key) {
        return lockedInOwnSlot.contains(key);
    }

    boolean hasRecords() {
        return slots.values().stream().anyMatch(slot -> !slot.intents.isEmpty() || !slot.decisions.isEmpty());
    }

    private boolean hasIntents(AttemptId id, SlotRange range) {
        return within(range).values().stream().anyMatch(slot -> slot.intents.contains(id));
    }

    /** A single replica's disk may skip a round, and an accepted loss may bring back an old journal. */
    private void require(boolean holds, AttemptId id, String otherwise) {
        if (!holds && world.settings().factor() > 1) {
            Violation.unless(
                    attempt(id).slots.stream()
                            .map(slot -> new Key(world.leaderBucket(), new byte[1]).hiddenIn(slot, new byte[0]))
                            .anyMatch(key -> excusedUntilUs.applyAsLong(key) > 0),
                    otherwise,
                    id);
        }
    }

    private Map<Integer, Slot> within(SlotRange range) {
        return slots.subMap(range.first(), range.end());
    }

    private Slot slot(int number) {
        return slots.computeIfAbsent(number, _ -> new Slot());
    }

    private Attempt attempt(AttemptId id) {
        return attempts.computeIfAbsent(id, _ -> new Attempt());
    }
}
