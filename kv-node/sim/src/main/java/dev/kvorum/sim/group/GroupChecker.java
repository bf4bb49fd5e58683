package dev.kvorum.sim.group;

import static dev.kvorum.sim.course.RaftLaws.require;

import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.ConsensusEffect.LeaderChanged;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusMessage;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Append;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Appended;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Ballot;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Heartbeat;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVoteReply;
import dev.kvorum.core.consensus.packet.ConsensusMessage.VoteReply;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.sim.course.RaftLaws;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the safety of a whole Raft group: one leader in a term, logs that match, and the same committed entries and
 * states on all nodes. It is told every entry that a replica stores, commits or applies, and every new leader, and it
 * sees all disks.
 */
final class GroupChecker {

    /** A configuration of the group (its voters and learners) that some leader has written to its log. */
    private record Proposed(Position position, Configuration configuration) {}

    private final GroupWorld world;
    private final RuleChecker rules;
    private final RaftLaws laws = new RaftLaws();
    private final TreeMap<Long, Long> committedIn = new TreeMap<>();
    private final TreeMap<Long, Long> hashes = new TreeMap<>();
    private final TreeMap<Integer, Long> judged = new TreeMap<>();
    private final TreeMap<Integer, Long> leaderHeardMs = new TreeMap<>();
    private final TreeSet<ReplicaId> damaged = new TreeSet<>();
    private final List<Proposed> proposed = new ArrayList<>();

    GroupChecker(GroupWorld world, Configuration founding) {
        this.world = world;
        rules = new RuleChecker(world, founding);
        proposed.add(new Proposed(Position.START, founding));
        hashes.put(0L, Registers.EMPTY.hash());
    }

    /** How many entries the group has committed. */
    long committed() {
        return laws.committed.isEmpty() ? 0 : laws.committed.lastKey();
    }

    /**
     * All configurations of the group that a replica uses or may use later: the last committed one, and newer ones that
     * may still be committed.
     */
    List<Configuration> possible() {
        long latest = 0;
        for (Proposed one : proposed) {
            Entry there = laws.committed.get(one.position.index());
            if (there != null && there.term() == one.position.term()) {
                latest = Math.max(latest, one.position.index());
            }
        }
        List<Configuration> possible = new ArrayList<>();
        for (Proposed one : proposed) {
            Entry there = laws.committed.get(one.position.index());
            if (one.position.index() >= latest && (there == null || there.term() == one.position.term())) {
                possible.add(one.configuration);
            }
        }
        return possible;
    }

    void onDamaged(ReplicaId id) {
        damaged.add(id);
    }

    boolean isDamaged(ReplicaId id) {
        return damaged.contains(id);
    }

    void onStart(GroupNode node) {
        judged.put(node.index(), node.mark().index());
        leaderHeardMs.remove(node.index());
        rules.onStart(node);
        requireState(node, node.mark().index(), node.state());
    }

    private void requireState(GroupNode node, long index, Registers state) {
        Long hash = hashes.putIfAbsent(index, state.hash());
        require(hash == null || hash == state.hash(), "%s holds another state at %d than others", node, index);
    }

    // ---- log matching

    void onStore(GroupNode node, List<Entry> entries) {
        rules.onStore(node, entries);
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            Position before = i > 0
                    ? entries.get(i - 1).position()
                    : node.disk().visible().positionAt(entry.index() - 1);
            boolean isNew = before != null && laws.onStored(node, entry, before);
            if (isNew && entry.kind() == Entry.Kind.CONFIGURATION) {
                Configuration configuration = Configuration.read(new WireReader(entry.payload()));
                proposed.add(new Proposed(entry.position(), configuration));
            }
        }
    }

    // ---- leaders

    void onLeader(GroupNode node, LeaderChanged changed) {
        if (changed.role() != Role.LEADER) {
            return;
        }
        world.mail().onLeader(node.index());
        laws.onLeader(node, node.id(), changed.term());
        Entry last = lastCommittedBefore(changed.term());
        DiskImage log = node.disk().visible();
        if (last != null && log.mark.index() < last.index()) {
            Entry there = log.log.get(last.index());
            require(
                    there != null && there.term() == last.term(),
                    "%s leads in term %d without the committed entry %s",
                    node,
                    changed.term(),
                    last);
        }
    }

    /**
     * The last entry that was committed in a term before the given one. The leader of the given term must have this
     * entry. Entries committed in later terms do not count, because a node may learn late that it has won an old
     * election.
     */
    private @Nullable Entry lastCommittedBefore(long term) {
        for (Entry entry : laws.committed.descendingMap().values()) {
            if (committedIn.getOrDefault(entry.index(), 0L) < term) {
                return entry;
            }
        }
        return null;
    }

    // ---- commits

    void onStepped(GroupNode node, Consensus machine) {
        rules.onStepped(node, machine);
        long from = judged.getOrDefault(node.index(), 0L);
        for (long index = from + 1; index <= machine.commitIndex(); index++) {
            Entry entry = node.disk().visible().log.get(index);
            if (entry != null) {
                committedIn.putIfAbsent(index, machine.term());
                laws.onCommitted(node, entry);
            }
        }
        judged.put(node.index(), Math.max(from, machine.commitIndex()));
    }

    /**
     * Called when a replica has applied log entries or installed a snapshot. {@code mark} is the log position and the
     * group's configuration that belong to its new state.
     */
    void onMark(GroupNode node, Mark mark) {
        rules.onMark(node, mark);
    }

    void onApplied(GroupNode node, Entry entry, Registers state) {
        rules.onApplied(entry);
        laws.onCommitted(node, entry);
        requireState(node, entry.index(), state);
    }

    // ---- packets

    void onReceived(GroupNode node, ConsensusPacket packet, long nowMs) {
        Consensus machine = node.machine();
        boolean isLeader = packet.message() instanceof Heartbeat || packet.message() instanceof Append;
        if (isLeader
                && machine != null
                && machine.term() == packet.term()
                && packet.to().equals(node.id())) {
            leaderHeardMs.put(node.index(), nowMs);
        }
    }

    void onSend(GroupNode node, ConsensusPacket packet, long nowMs) {
        require(!damaged.contains(node.id()), "%s speaks though it lost what it had synced: %s", node, packet);
        DiskImage durable = node.disk().durable();
        HardState hard = durable.hardState;
        ConsensusMessage message = packet.message();
        if (message instanceof VoteReply(Ballot ballot) && ballot == Ballot.GRANTED) {
            boolean isKept = hard.term() == packet.term() && packet.to().equals(hard.vote());
            require(isKept, "%s tells a vote that is not durable: %s", node, packet);
        } else if (message instanceof Appended(long matchIndex)) {
            boolean isKept = hard.term() == packet.term() && durable.lastIndex() >= matchIndex;
            require(isKept, "%s acknowledges what is not durable: %s", node, packet);
        } else if (message instanceof PreVoteReply(Ballot ballot) && ballot == Ballot.GRANTED) {
            requireNoLease(node, nowMs);
        }
    }

    private void requireNoLease(GroupNode node, long nowMs) {
        Consensus machine = node.machine();
        Long heardMs = leaderHeardMs.get(node.index());
        boolean hearsLeader = machine != null
                && machine.leader() != null
                && heardMs != null
                && nowMs - heardMs < world.settings().config().timing().electionMs();
        require(!hearsLeader && !node.leads(), "%s helps another while it hears its leader", node);
    }
}
