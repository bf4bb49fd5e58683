package dev.kvorum.sim.check;

import dev.kvorum.core.request.Operation;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.sim.engine.Violation;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A write as its coordinator first stored it: the value, its dot, and what the write was meant to replace. */
final class Issued {

    final Sibling sibling;

    /** The virtual times at which it was made, and at which its coordinator had last taken over. */
    long madeUs;

    long homeSinceUs;

    private final Version claim;
    private final Version before;
    private final TreeSet<Dot> survivors = new TreeSet<>();
    private @Nullable Attempt attempt;

    /**
     * Records a write when its coordinator first stores it.
     *
     * @param object the key's whole object as the coordinator stored it with this write
     * @param before a version that includes all earlier writes of the key
     * @param attempt the client's request, found by the request number that test values contain. Null if the stored
     *     value does not identify it, as with a tombstone; the answer to the client reveals the request later
     */
    Issued(Sibling sibling, KvObject object, Version before, @Nullable Attempt attempt) {
        this.before = before;
        this.sibling = sibling;
        this.claim = object.version();
        this.attempt = attempt;
        for (Sibling other : object.siblings()) {
            if (!other.dot().equals(sibling.dot())) {
                survivors.add(other.dot());
            }
        }
    }

    Set<Dot> survivors() {
        return survivors;
    }

    Version claim() {
        return claim;
    }

    boolean knowsAllBefore(Removed removed) {
        return removed.with(claim).covers(before);
    }

    /** Whether the write replaces every value that its coordinator has seen. It does if the client sent no context. */
    boolean replacesAll() {
        return attempt == null
                ? Values.isCount(sibling.value())
                : attempt.request().context() == null;
    }

    /** Whether the value was computed from an earlier one: a counter, or an append to an existing value. */
    boolean isChange() {
        return Values.isCount(sibling.value())
                || (attempt != null
                        && attempt.request().operation() instanceof Operation.Append
                        && sibling.value().length > Values.LEAST_BYTES);
    }

    /** Whether its client is known to have asked for at most this many replicas. */
    boolean askedForAtMost(int replicas) {
        return attempt != null && attempt.request().levels().write() <= replicas;
    }

    /** Whether it has the later timestamp of two writes that did not know of each other. */
    boolean winsOver(Issued other) {
        return !claim.covers(other.sibling.dot())
                && !other.claim.covers(sibling.dot())
                && sibling.hlc() > other.sibling.hlc();
    }

    /** Records which request caused this write. For some writes this is known only after the client got its answer. */
    void attribute(Attempt answered) {
        Violation.unless(
                attempt == null || attempt.number() == answered.number(),
                "I14: %s and %s were answered with one write",
                attempt,
                answered);
        attempt = answered;
    }

    /**
     * Whether this write was entitled to replace the value with the given dot. It was if its client's context covers
     * the value. If the client sent no context, the coordinator must have seen the value.
     */
    boolean kills(Dot dot) {
        if (dot.equals(sibling.dot())) {
            return false;
        }
        Attempt known = attempt;
        if (known == null || known.request().operation() instanceof Operation.Expire) {
            return claim.covers(dot) && !survivors.contains(dot);
        }
        Version context = known.request().context();
        return context == null ? claim.covers(dot) : context.covers(dot);
    }

    @Override
    public String toString() {
        return sibling.dot() + " of " + (attempt == null ? sibling.kind() : attempt);
    }
}
