package dev.kvorum.sim.leader;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.LeaderMessage.Accepted;
import dev.kvorum.core.lane.LeaderMessage.Confirmed;
import dev.kvorum.core.lane.LeaderMessage.Promised;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.SweepStep;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.leader.journal.JournalRecords;
import dev.kvorum.core.leader.journal.KeptJournal;
import dev.kvorum.core.leader.journal.StagedChange;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.transactions.CommitChecker;
import dev.kvorum.sim.watch.Histories;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from the disks which rounds are decided, and checks the rules of leader mode directly. Most breaches would
 * harm clients only after further, well-timed faults.
 */
final class JournalChecker {
    private record Place(int node, int shard) {}

    private record Epoch(int shard, long epoch) {}

    private record Group(Row row, SlotRange slots) {}

    private record Question(int sender, long id) {}

    /** One term of one shard. */
    private static final class Reign {
        final TreeMap<Long, Journal> undecided = new TreeMap<>();
        final Map<NodeId, Long> synced = new HashMap<>();
        final Set<NodeId> promisers = new HashSet<>();
        long decided;
        long decidedTime = Long.MAX_VALUE;
    }

    private final World world;
    private final Ledgers ledgers;
    private final Histories histories;
    private final CommitChecker commits;
    private final int majority;
    private final Proposals proposals = new Proposals();
    private final Map<Epoch, Group> groups = new HashMap<>();
    private final Map<ShardTerm, Reign> reigns = new HashMap<>();
    private final Map<Place, Term> promised = new HashMap<>();
    private final Map<Place, Long> journalEpochs = new HashMap<>();
    private final Map<Question, WriteReplica> writes = new HashMap<>();
    private final Map<Question, Long> askedUs = new HashMap<>();

    /** When the last sweep began to confirm, and the same for the last one that has gone on to its fence. */
    private final Map<Place, Long> confirmingUs = new HashMap<>();

    private final Map<Place, Long> confirmedUs = new HashMap<>();
    private final Set<StoredObject> decided = new HashSet<>();
    private final Map<Key, Long> storedRevisions = new HashMap<>();

    @Nullable
    BiConsumer<SlotRange, Journal> reader;

    JournalChecker(World world, Ledgers ledgers, Histories histories, CommitChecker commits) {
        this.commits = commits;
        this.histories = histories;
        this.world = world;
        this.ledgers = ledgers;
        this.majority = world.settings().factor() / 2 + 1;
    }

    void onSynced(Node node, KeptJournal kept) {
        int shard = kept.shard;
        Journal journal = proposals.withPages(kept.journal());
        promised.put(new Place(node.index(), shard), kept.promised());
        journalEpochs.put(new Place(node.index(), shard), journal.term().epoch());
        learnGroup(node, shard);
        Group group = groups.get(new Epoch(shard, journal.term().epoch()));
        if (group != null) {
            Reign reign = learn(shard, journal);
            reign.synced.merge(node.id(), journal.round(), Math::max);
            while (!reign.undecided.isEmpty() && isDecided(reign, group.row())) {
                decide(reign, group);
            }
        }
    }

    private Row learnGroup(Node node, int shard) {
        Row row = node.decided().rows().get(shard);
        groups.computeIfAbsent(
                new Epoch(shard, row.epoch()), first -> new Group(row, SlotRange.of(node.ring(), shard)));
        return row;
    }

    private Reign learn(int shard, Journal journal) {
        Reign reign = reign(shard, journal.term());
        if (journal.round() > reign.decided) {
            reign.undecided.putIfAbsent(journal.round(), journal);
        }
        return reign;
    }

    private Reign reign(int shard, Term term) {
        return reigns.computeIfAbsent(new ShardTerm(shard, term), first -> new Reign());
    }

    /** After an accepted loss, a majority may consist of new volumes, which no election asks. */
    private boolean isDecided(Reign reign, Row row) {
        List<NodeId> holders = new ArrayList<>(row.replicas());
        holders.removeIf(replica -> reign.synced.getOrDefault(replica, 0L) < reign.undecided.firstKey());
        return row.isEnoughToWrite(holders, majority) && row.hasVoterAmong(holders);
    }

    private void decide(Reign reign, Group group) {
        Journal whole = Objects.requireNonNull(reign.undecided.pollFirstEntry()).getValue();
        commits.onDecided(group.slots(), whole);
        if (reader != null) {
            reader.accept(group.slots(), whole.with(proposals.allOf(whole).toList()));
        }
        Journal journal = whole.objects().stream().anyMatch(stored -> JournalRecords.isRecord(stored.key()))
                        || world.isCrossSlot()
                ? withoutRecords(whole)
                : whole;
        if (journal.round() == 1 && majority > 1) {
            requireNewest(journal);
        }
        reign.decided = journal.round();
        proposals.allOf(journal).forEach(decided::add);
        journal.objects().forEach(stored -> histories.onDecided(stored.key(), stored.object(), reign.decidedTime));
        reign.decidedTime = journal.time();
        tell(group.slots(), slot -> slot.onDecided(journal, world.schedule().nowUs()));
    }

    /** A new leader serves the objects that it adopts, unless a commit record in their slot replaces them. */
    private void requireNewest(Journal adopted) {
        for (StoredObject stored : adopted.objects()) {
            Key key = stored.key();
            Violation.unless(
                    stored.object().highestHlc() >= storedRevisions.getOrDefault(key, 0L)
                            || ledgers.isExcused(key)
                            || isSuperseded(adopted.term(), key)
                            || adopted.objects().stream()
                                    .anyMatch(any -> any.key().slot() == key.slot() && StagedChange.isCommit(any)),
                    "rule 33: a new leader adopts %s, although a store has a later object",
                    stored);
        }
    }

    /** A first round can reach its majority on the disks long after a later term has begun. */
    private boolean isSuperseded(Term term, Key key) {
        return reigns.entrySet().stream()
                .filter(reign ->
                        reign.getValue().decided > 0 && reign.getKey().term().isAfter(term))
                .map(reign -> groups.get(
                        new Epoch(reign.getKey().shard(), reign.getKey().term().epoch())))
                .anyMatch(group -> group != null && group.slots().contains(key.slot()));
    }

    /** Records leave the journal unpublished. One that reached a store would count as undecided. */
    private static Journal withoutRecords(Journal journal) {
        return new Journal(
                journal.term(),
                journal.round(),
                journal.time(),
                journal.objects().stream()
                        .filter(stored -> !JournalRecords.isRecord(stored.key()))
                        .toList());
    }

    private void tell(SlotRange slots, Consumer<Decisions> news) {
        for (Ledger ledger : ledgers.open()) {
            for (Decisions decisions : ledger.bySlot.values()) {
                if (slots.contains(decisions.slot)) {
                    news.accept(decisions);
                }
            }
        }
    }

    void onSent(Node node, int to, ReplicationMessage message) {
        switch (message) {
            case Promised promise -> onPromised(node, promise);
            case Propose propose -> {
                propose.journal().ancestors().forEach(this::onAdopted);
                onPropose(node, propose.shard(), proposals.onWhole(propose.shard(), propose.journal()));
            }
            case LeaderMessage.ProposePart propose ->
                onPropose(node, propose.shard(), proposals.onPart(propose.shard(), propose.part()));
            case LeaderMessage.ProposeByReference propose -> onSent(node, to, proposals.restore(propose));
            case Accepted accepted -> onAccepted(node, accepted);
            case LeaderMessage.Confirm confirm -> firstAskedUs(node.index(), confirm.id());
            case LeaderMessage.Unconfirmed reply -> onUnconfirmed(to, reply);
            case Confirmed answer ->
                answer.terms().forEach(term -> onVouched(node, term, firstAskedUs(to, answer.id())));
            case ReplicationMessage.ReadReplica read when world.isLed(read.key()) -> onRead(node, read);
            case WriteReplica write
            when isJournaled(write.key()) -> writes.put(new Question(node.index(), write.id()), write);
            case WriteAck ack -> onAcknowledged(node, writes.get(new Question(to, ack.id())));
            case SweepStep step -> onSweep(node, step);
            default -> {}
        }
    }

    /** A key of another leader bucket may lie in a slot whose journal is checked. */
    private boolean isJournaled(Key key) {
        return world.isLed(key) || world.isCheckedApart(key);
    }

    private void onAcknowledged(Node node, @Nullable WriteReplica write) {
        if (write != null) {
            Violation.unless(
                    write.durability() != Durability.DEFERRED
                            || !node.disk().newest(write.key()).equals(write.object())
                            || node.disk().isDurable(write.key(), write.object())
                            || node.disk().hasStaged(write.key(), write.object()),
                    "rule 31: %s has not synced %s",
                    node,
                    write);
            tell(SlotRange.ofSlot(write.key().slot()), slot -> slot.onAcknowledged(node, write.key(), write.object()));
        }
    }

    private long firstAskedUs(int sender, long id) {
        return askedUs.computeIfAbsent(
                new Question(sender, id), first -> world.schedule().nowUs());
    }

    private void onSweep(Node node, SweepStep step) {
        Place place = new Place(node.index(), step.shard());
        if (step.stage() == SweepStep.Stage.CONFIRM) {
            confirmingUs.put(place, world.schedule().nowUs());
        } else if (step.stage() == SweepStep.Stage.FENCE) {
            confirmedUs.put(place, confirmingUs.getOrDefault(place, 0L));
            tell(SlotRange.of(node.ring(), step.shard()), slot -> slot.onFence(step.horizonMs()));
        }
    }

    private void onRead(Node node, ReplicationMessage.ReadReplica read) {
        Place place = new Place(node.index(), node.ring().shardOf(read.key().slot()));
        Violation.unless(
                firstAskedUs(node.index(), read.id()) >= confirmedUs.getOrDefault(place, 0L),
                "rule 11: a sweep has overtaken %s of %s",
                read,
                node);
    }

    private void onPromised(Node node, Promised promise) {
        Term synced = promised.getOrDefault(new Place(node.index(), promise.shard()), Term.NONE);
        Violation.unless(!promise.term().isAfter(synced), "rule 1: %s has not synced %s", node, promise);
        reign(promise.shard(), promise.term()).promisers.add(node.id());
    }

    private void onPropose(Node node, int shard, Journal journal) {
        Row row = learnGroup(node, shard);
        Term term = journal.term();
        Reign reign = learn(shard, journal);
        Violation.unless(term.epoch() == row.epoch(), "rule 4: %s leads in %s at epoch %d", node, term, row.epoch());
        if (reign.decided == 0) {
            long votes = row.voters().stream()
                    .filter(voter -> voter.equals(node.id()) || reign.promisers.contains(voter))
                    .count();
            Violation.unless(
                    votes >= Math.min(row.toSeeAll(majority), row.voters().size()),
                    "rule 2: %s leads in %s with the promises of %d voters",
                    node,
                    term,
                    votes);
        }
    }

    /** After a split, the ancestor's rounds are those of another shard. */
    private void onAdopted(Journal.Ancestor ancestor) {
        reigns.forEach((of, reign) -> {
            if (of.term().equals(ancestor.term())) {
                reign.undecided.headMap(ancestor.round(), true).values().stream()
                        .flatMap(round -> round.objects().stream())
                        .forEach(histories::onAdopted);
            }
        });
    }

    private void onAccepted(Node node, Accepted accepted) {
        long synced = reign(accepted.shard(), accepted.term()).synced.getOrDefault(node.id(), 0L);
        Violation.unless(synced >= accepted.round(), "rule 5: %s has not synced %s", node, accepted);
        onVouched(
                node,
                new ShardTerm(accepted.shard(), accepted.term()),
                world.schedule().nowUs());
    }

    /** The forwarder confirms without a message, which it may do unless it has promised a higher term. */
    private void onUnconfirmed(int forwarder, LeaderMessage.Unconfirmed reply) {
        if (!promised.getOrDefault(new Place(forwarder, reply.shard()), Term.NONE)
                .isAfter(reply.term())) {
            onVouched(
                    world.nodes().get(forwarder),
                    new ShardTerm(reply.shard(), reply.term()),
                    world.schedule().nowUs());
        }
    }

    private void onVouched(Node node, ShardTerm term, long atUs) {
        Group group = Objects.requireNonNull(
                groups.get(new Epoch(term.shard(), term.term().epoch())));
        tell(group.slots(), slot -> slot.onVouched(node, atUs));
        commits.onVouched(group.slots(), node, atUs);
    }

    void onRebuilt(Node node, int shard, long epoch) {
        Row row = node.decided().rows().get(shard);
        if (row.epoch() == epoch
                && row.replicas().contains(node.id())
                && !row.voters().isEmpty()) {
            Violation.unless(
                    journalEpochs.getOrDefault(new Place(node.index(), shard), 0L) == epoch,
                    "rule 12: %s reports shard %d without a journal of epoch %d",
                    node,
                    shard,
                    epoch);
        }
    }

    void onStore(Node node, Key key, KvObject object) {
        Violation.unless(object.siblingCount() == 1, "L2: %s stores %s with siblings: %s", node, key, object);
        proposals.remember(key, object);
        storedRevisions.merge(key, object.highestHlc(), Math::max);
        requireDecided(key, object);
        histories.onDecided(key, object, Long.MAX_VALUE);
        tell(
                SlotRange.ofSlot(key.slot()),
                slot -> slot.onStored(key, object.siblings().getFirst()));
    }

    /** A single replica sends no rounds, and its disk may skip one, so not all of them are known here. */
    void requireDecided(Key key, KvObject object) {
        Violation.unless(
                object.isAbsent() || majority == 1 || decided.contains(new StoredObject(key, object)),
                "L2: %s = %s was in no decided journal",
                key,
                object);
    }

    void onRemove(Key key, KvObject object) {
        tell(SlotRange.ofSlot(key.slot()), slot -> slot.onRemoved(key, object));
    }
}
