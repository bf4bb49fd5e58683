package dev.kvorum.core.consensus.log;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The replicas that belong to a Raft group (Raft dissertation 4.1, 4.2.1). Voters elect leaders and commit entries;
 * learners only receive the log.
 *
 * @param voters at most {@link #MAX_VOTERS}; none in a replica that has not heard of its group yet
 * @param learners disjoint from the voters
 */
public record Configuration(SortedSet<ReplicaId> voters, SortedSet<ReplicaId> learners) {

    /** Each commit needs a majority of the voters, so more voters would only make commits slower. */
    public static final int MAX_VOTERS = 15;

    /**
     * More than any cluster has. A packet or a stored configuration that claims more learners is rejected as malformed.
     */
    public static final int MAX_LEARNERS = 4_096;

    /** The configuration of a replica that does not know yet which replicas belong to its Raft group. */
    public static final Configuration NONE = new Configuration(new TreeSet<>(), new TreeSet<>());

    public Configuration {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
        if (voters.size() > MAX_VOTERS || learners.size() > MAX_LEARNERS) {
            throw new IllegalArgumentException("a group has at most " + MAX_VOTERS + " voters and " + MAX_LEARNERS
                    + " learners, not " + voters.size() + " and " + learners.size());
        }
        if (!Collections.disjoint(voters, learners)) {
            throw new IllegalArgumentException("a replica is a voter or a learner, not both");
        }
    }

    /** The configuration with which a Raft group is founded: it has voters only. */
    public static Configuration ofVoters(Collection<ReplicaId> voters) {
        return new Configuration(new TreeSet<>(voters), new TreeSet<>());
    }

    /** How many voters are needed to elect a leader or to commit an entry. */
    public int majority() {
        return voters.size() / 2 + 1;
    }

    public boolean isVoter(ReplicaId id) {
        return voters.contains(id);
    }

    public boolean contains(ReplicaId id) {
        return voters.contains(id) || learners.contains(id);
    }

    /** Whether the replicas in {@code some} include a majority of the voters. */
    public boolean isMajority(Collection<ReplicaId> some) {
        return !voters.isEmpty() && some.stream().filter(this::isVoter).count() >= majority();
    }

    /** All replicas of the group, voters first. */
    public List<ReplicaId> all() {
        List<ReplicaId> all = new ArrayList<>(voters);
        all.addAll(learners);
        return all;
    }

    /**
     * The configuration after the change. The caller has checked with {@link ConfigurationChange#objection} that the
     * change is possible.
     */
    public Configuration with(ConfigurationChange change) {
        TreeSet<ReplicaId> newVoters = new TreeSet<>(voters);
        TreeSet<ReplicaId> newLearners = new TreeSet<>(learners);
        switch (change) {
            case ConfigurationChange.AddLearner(ReplicaId id) -> newLearners.add(id);
            case ConfigurationChange.Promote(ReplicaId id) -> {
                newLearners.remove(id);
                newVoters.add(id);
            }
            case ConfigurationChange.Remove(ReplicaId id) -> {
                newVoters.remove(id);
                newLearners.remove(id);
            }
        }
        return new Configuration(newVoters, newLearners);
    }

    public static Configuration read(WireReader in) {
        try {
            return new Configuration(readIds(in, MAX_VOTERS), readIds(in, MAX_LEARNERS));
        } catch (IllegalArgumentException contradictory) {
            throw new MalformedException(String.valueOf(contradictory.getMessage()));
        }
    }

    private static TreeSet<ReplicaId> readIds(WireReader in, int most) {
        int count = in.getCount(ReplicaId.BYTES);
        if (count > most) {
            throw new MalformedException(count + " replicas of one kind, at most " + most + " are read");
        }
        TreeSet<ReplicaId> ids = new TreeSet<>();
        for (int i = 0; i < count; i++) {
            ids.add(ReplicaId.read(in));
        }
        return ids;
    }

    public void write(WireWriter out) {
        out.putList(voters, id -> id.write(out));
        out.putList(learners, id -> id.write(out));
    }

    /** The configuration as the payload of a log entry of kind {@link Entry.Kind#CONFIGURATION}. */
    public byte[] toPayload() {
        WireWriter out = new WireWriter();
        write(out);
        return out.toBytes();
    }

    public static Configuration ofPayload(byte[] payload) {
        WireReader in = new WireReader(payload);
        Configuration configuration = read(in);
        in.end();
        return configuration;
    }

    @Override
    public String toString() {
        return "voters " + voters + ", learners " + learners;
    }
}
