package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.Apply;
import dev.kvorum.core.consensus.ConsensusEffect.Send;
import dev.kvorum.core.consensus.ConsensusEffect.Store;
import dev.kvorum.core.consensus.ConsensusEffect.StoreSnapshot;
import dev.kvorum.core.consensus.ConsensusInput.Applied;
import dev.kvorum.core.consensus.ConsensusInput.Received;
import dev.kvorum.core.consensus.ConsensusInput.Recovered;
import dev.kvorum.core.consensus.ConsensusInput.Stored;
import dev.kvorum.core.consensus.ConsensusInput.Tick;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.log.Saved;
import dev.kvorum.core.consensus.packet.ConsensusMessage;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Appended;
import dev.kvorum.core.consensus.packet.ConsensusMessage.Ballot;
import dev.kvorum.core.consensus.packet.ConsensusMessage.PreVoteReply;
import dev.kvorum.core.consensus.packet.ConsensusMessage.VoteReply;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Runs the Raft state machine of replica 0 on a fake disk. The test plays all other replicas. */
public final class OneReplica {

    static final int GROUP = 3;
    static final long ELECTION_MS = ConsensusConfig.standard().timing().electionMs();

    final Consensus machine;

    /** If set, the replica's disk writes complete only when the test calls {@link #sync}. */
    boolean storesWait;

    /** Whether applying committed entries never completes. */
    boolean appliesWait;

    private final ArrayDeque<ConsensusInput> unsynced = new ArrayDeque<>();
    private long nowMs = 10_000;

    OneReplica(Saved saved, Damage damage, ConsensusConfig config) {
        machine = new Consensus(GROUP, id(0), config, new SplittableRandom(7));
        input(new Recovered(saved, damage));
    }

    /** Replica 0 of a new group with this many voters. */
    static OneReplica of(int voters) {
        return of(Saved.nothing(configuration(voters)));
    }

    static OneReplica of(Saved saved) {
        return new OneReplica(saved, new Damage.None(), ConsensusConfig.standard());
    }

    /**
     * Replica 0 as the leader of a new group with this many voters. It is in term 1, and has committed the no-op entry
     * that begins its term.
     */
    static OneReplica leading(int voters) {
        OneReplica replica = of(voters);
        replica.win();
        replica.hear(1, new Appended(replica.machine.last().index()));
        if (voters > 3) {
            replica.hear(2, new Appended(replica.machine.last().index()));
        }
        return replica;
    }

    public static ReplicaId id(int number) {
        return new ReplicaId(new NodeId(number * 0x1111_0000_0000_0000L, 0, number), 0, number);
    }

    static Configuration configuration(int voters) {
        TreeSet<ReplicaId> ids = new TreeSet<>();
        for (int i = 0; i < voters; i++) {
            ids.add(id(i));
        }
        return Configuration.ofVoters(ids);
    }

    public static Entry entry(long index, long term) {
        return Entry.of(new Position(index, term), Entry.Kind.COMMAND, new byte[] {(byte) index, (byte) term});
    }

    static Entry configurationEntry(long index, long term, Configuration configuration) {
        return Entry.of(new Position(index, term), Entry.Kind.CONFIGURATION, configuration.toPayload());
    }

    /** Lets the election timeout expire, and grants the votes of replicas 1 and 2 as far as they are needed. */
    void win() {
        pass(2 * ELECTION_MS);
        for (int voter = 1; voter <= 2 && machine.role() == Role.PRE_CANDIDATE; voter++) {
            hear(voter, machine.term() + 1, new PreVoteReply(Ballot.GRANTED));
        }
        for (int voter = 1; voter <= 2 && machine.role() == Role.CANDIDATE; voter++) {
            hear(voter, new VoteReply(Ballot.GRANTED));
        }
    }

    /** Advances the clock by {@code ms}, tick by tick, and returns the replica's outputs during that time. */
    List<ConsensusEffect> pass(long ms) {
        List<ConsensusEffect> effects = new ArrayList<>();
        for (long end = nowMs + ms; nowMs < end; ) {
            nowMs = Math.min(end, nowMs + Consensus.TICK_MS);
            effects.addAll(input(new Tick()));
        }
        return effects;
    }

    /** Delivers a message that carries this replica's current term. */
    List<ConsensusEffect> hear(int from, ConsensusMessage message) {
        return hear(from, machine.term(), message);
    }

    List<ConsensusEffect> hear(int from, long term, ConsensusMessage message) {
        return input(new Received(new ConsensusPacket(GROUP, id(from), id(0), term, message)));
    }

    List<ConsensusEffect> input(ConsensusInput input) {
        List<ConsensusEffect> effects = new ArrayList<>();
        machine.step(nowMs, input, effects::add);
        for (ConsensusEffect effect : List.copyOf(effects)) {
            switch (effect) {
                case Store store -> unsynced.add(new Stored(store.opId()));
                case StoreSnapshot store -> unsynced.add(new Stored(store.opId()));
                case Apply apply
                when !appliesWait ->
                    effects.addAll(input(new Applied(apply.mark().index())));
                default -> {}
            }
        }
        if (!storesWait) {
            effects.addAll(sync());
        }
        return effects;
    }

    /** Completes all waiting disk writes, and returns what the replica does in response. */
    List<ConsensusEffect> sync() {
        List<ConsensusEffect> effects = new ArrayList<>();
        while (!unsynced.isEmpty()) {
            effects.addAll(input(unsynced.removeFirst()));
        }
        return effects;
    }

    static <T extends ConsensusEffect> List<T> only(List<ConsensusEffect> effects, Class<T> type) {
        return effects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Picks from {@code effects} the messages of this type that were sent to replica {@code to}. */
    static <T extends ConsensusMessage> List<T> sent(List<ConsensusEffect> effects, int to, Class<T> type) {
        return only(effects, Send.class).stream()
                .map(Send::packet)
                .filter(packet -> packet.to().equals(id(to)))
                .map(ConsensusPacket::message)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }
}
