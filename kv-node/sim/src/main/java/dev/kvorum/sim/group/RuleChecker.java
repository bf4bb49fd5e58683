package dev.kvorum.sim.group;

import static dev.kvorum.sim.course.RaftLaws.require;

import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.wire.WireReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that replicas follow individual rules of the Raft protocol. A broken rule may do harm only after several
 * further faults, but these checks see it at once. They compare what the state machine does with the replicas' disks.
 * Numbers in comments are sections of Ongaro's dissertation.
 */
final class RuleChecker {

    private final GroupWorld world;
    private final TreeMap<Long, Configuration> decided = new TreeMap<>();
    private final TreeMap<Integer, Long> commits = new TreeMap<>();
    private final TreeSet<Integer> changed = new TreeSet<>();

    RuleChecker(GroupWorld world, Configuration founding) {
        this.world = world;
        decided.put(0L, founding);
    }

    void onStart(GroupNode node) {
        commits.put(node.index(), node.mark().index());
        changed.add(node.index());
        onMark(node, node.mark());
    }

    // ---- configurations

    void onApplied(Entry entry) {
        if (entry.kind() == Entry.Kind.CONFIGURATION) {
            decided.putIfAbsent(entry.index(), configurationOf(entry));
        }
    }

    /**
     * Checks the group configuration that a replica stores with its applied state. It must be the last configuration
     * that was committed up to the state's log position (Ongaro's dissertation, 5.1).
     */
    void onMark(GroupNode node, Mark mark) {
        if (mark.index() > 0) {
            Map.Entry<Long, Configuration> last = Objects.requireNonNull(decided.floorEntry(mark.index()));
            Configuration right = last.getValue();
            // the initial voters are not in the log, so a replica that joined later may know no configuration yet
            boolean isUntold = last.getKey() == 0 && mark.configuration().equals(Configuration.NONE);
            require(
                    isUntold || right.equals(mark.configuration()),
                    "%s has a state at %s with %s, and decided is %s",
                    node,
                    mark.position(),
                    mark.configuration(),
                    right);
        }
    }

    void onStore(GroupNode node, List<Entry> entries) {
        if (!entries.isEmpty()) {
            changed.add(node.index());
        }
        Consensus machine = node.machine();
        if (machine == null || machine.role() != Role.LEADER) {
            return;
        }
        for (Entry entry : entries) {
            if (entry.kind() == Entry.Kind.CONFIGURATION) {
                requireMayChange(node, machine, entry);
            }
        }
    }

    /**
     * Checks a leader that begins a change of configuration. There may be only one change at a time (Ongaro's
     * dissertation, 4.1). And an entry of the leader's own term must be committed first (raft-dev mailing list, July
     * 2015).
     */
    private static void requireMayChange(GroupNode node, Consensus leader, Entry change) {
        DiskImage visible = node.disk().visible();
        long commit = leader.commitIndex();
        Position committed = visible.positionAt(commit);
        require(
                committed == null || committed.term() == change.term(),
                "%s begins the change %s before anything of its term is committed",
                node,
                change);
        for (Entry earlier : visible.log.tailMap(commit, false).values()) {
            require(
                    earlier.kind() != Entry.Kind.CONFIGURATION,
                    "%s begins the change %s while %s is not committed",
                    node,
                    change,
                    earlier);
        }
    }

    /**
     * Checks that a replica uses the latest configuration in its own log, committed or not (Ongaro's dissertation,
     * 4.1).
     */
    private static void requireConfiguration(GroupNode node, Consensus machine) {
        DiskImage visible = node.disk().visible();
        Configuration right = visible.mark.configuration();
        for (Entry entry : visible.log.descendingMap().values()) {
            if (entry.kind() == Entry.Kind.CONFIGURATION) {
                right = configurationOf(entry);
                break;
            }
        }
        require(
                right.equals(machine.configuration()),
                "%s goes by %s, and its log says %s",
                node,
                machine.configuration(),
                right);
    }

    private static Configuration configurationOf(Entry entry) {
        return Configuration.read(new WireReader(entry.payload()));
    }

    // ---- commits

    void onStepped(GroupNode node, Consensus machine) {
        if (machine.role() != Role.LOST && changed.remove(node.index())) {
            requireConfiguration(node, machine);
        }
        long before = commits.getOrDefault(node.index(), 0L);
        if (machine.role() == Role.LEADER && machine.commitIndex() > before) {
            requireMayCommit(node, machine);
        }
        commits.put(node.index(), machine.commitIndex());
    }

    /**
     * Checks that a leader commits an entry only if a majority of voters holds it durably, and the entry is of the
     * leader's own term (Ongaro's dissertation, 3.6.2).
     */
    private void requireMayCommit(GroupNode node, Consensus leader) {
        Position place = node.disk().visible().positionAt(leader.commitIndex());
        if (place == null) {
            return;
        }
        require(place.term() == leader.term(), "%s commits %s by counting in term %d", node, place, leader.term());
        Configuration configuration = leader.configuration();
        List<ReplicaId> holders = configuration.voters().stream()
                .filter(voter -> holds(voter, place))
                .toList();
        require(configuration.isMajority(holders), "%s commits %s, which only %s hold", node, place, holders);
    }

    /**
     * Whether the voter holds the log entry durably. A voter whose disk was lost or damaged counts as holding it,
     * because the checker can no longer see what was on that disk.
     */
    private boolean holds(ReplicaId voter, Position place) {
        if (!world.isHere(voter)) {
            return true;
        }
        DiskImage durable = world.nodes().get(voter.node().low()).disk().durable();
        return durable.mark.index() >= place.index() || place.equals(durable.positionAt(place.index()));
    }
}
