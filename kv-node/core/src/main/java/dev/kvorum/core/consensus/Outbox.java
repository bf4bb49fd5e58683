package dev.kvorum.core.consensus;

import dev.kvorum.core.consensus.ConsensusEffect.Send;
import dev.kvorum.core.consensus.packet.ConsensusCodec;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Numbers the writes to the disk, and holds each Raft packet back until the write that it depends on is durable. A vote
 * waits for the write of term and vote, an acknowledgement for that of the entries. If the packets left earlier, a
 * crash could make this replica forget a vote or an entry on which other replicas rely. Writes become durable in order,
 * so waiting for one write also covers all earlier ones.
 */
final class Outbox {

    /**
     * How many outgoing packets may wait for a disk write to become durable. Only a hanging disk reaches this limit;
     * then the oldest packets are dropped, as if the network had lost them.
     */
    private static final int MAX_HELD = 4_096;

    private record Held(long opId, ConsensusPacket packet) {}

    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private long lastOp;
    private long storedOp;

    long nextOp() {
        return ++lastOp;
    }

    long lastOp() {
        return lastOp;
    }

    boolean isStored(long opId) {
        return opId <= storedOp;
    }

    /** Sends the packet as soon as the write number {@code opId} is durable, at once if it is already. */
    void sendOnce(long opId, ConsensusPacket packet, Consumer<? super ConsensusEffect> out) {
        if (isStored(opId)) {
            out.accept(new Send(packet));
            return;
        }
        if (held.size() == MAX_HELD) {
            held.removeFirst();
        }
        held.add(new Held(opId, packet));
    }

    /**
     * Drops the packets that wait for the disk, because a new term has begun and they belong to the old one. A waiting
     * acknowledgement could even be false by the time it is sent: the new leader may overwrite the acknowledged entries
     * within the same disk sync.
     */
    void forgetHeld() {
        held.clear();
    }

    void onStored(long opId, Consumer<? super ConsensusEffect> out) {
        storedOp = Math.max(storedOp, opId);
        while (!held.isEmpty() && isStored(held.getFirst().opId)) {
            out.accept(new Send(held.removeFirst().packet));
        }
    }

    /**
     * How many disk writes have been started since the write {@code opId}, itself included; 0 when it is durable. The
     * simulator compares replica states by this distance and not by the write's number, because two replicas that
     * behave alike may have numbered their writes differently.
     */
    long distance(long opId) {
        return isStored(opId) ? 0 : lastOp - opId + 1;
    }

    void describe(WireWriter out) {
        out.putList(held, one -> out.putVar(distance(one.opId)).putBytes(ConsensusCodec.encode(one.packet)));
    }
}
