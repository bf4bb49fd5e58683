package dev.kvorum.core.version;

import dev.kvorum.core.step.Invariants;

/**
 * The unique id of one write: the {@code sequence}-th that {@code actor} made. An actor is a random 64-bit number that
 * identifies a writing process. Its sequence counter is kept in memory only, so a process that starts draws a new
 * actor. Otherwise it could give the same id to two different writes.
 *
 * @param actor the process that made the write; any 64 bits, ordered as an unsigned number
 * @param sequence from 1 upwards, counted per actor over all keys
 */
public record Dot(long actor, long sequence) implements Comparable<Dot> {

    public Dot {
        Invariants.check(sequence >= 1, "sequence %d of actor %x is below 1", sequence, actor);
    }

    @Override
    public int compareTo(Dot other) {
        int byActor = Long.compareUnsigned(actor, other.actor);
        return byActor != 0 ? byActor : Long.compare(sequence, other.sequence);
    }

    @Override
    public String toString() {
        return Long.toHexString(actor) + ":" + sequence;
    }
}
