package dev.kvorum.sim.check;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.sim.engine.Violation;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that what clients are told about their writes is true. Every write has a unique id, its dot. The checker is
 * told of every object that any node stores, in order. So it sees each dot first at the node that coordinated the
 * write. It requires:
 * <ul>
 *   <li>A dot names one value, and no write is carried out twice.
 *   <li>A write that was acknowledged, or shown to a reader, stays until a write that has seen it replaces it.
 *   <li>A quorum read includes every write that was acknowledged or shown before the read began.
 *   <li>Siblings come from concurrent writes.
 *   <li>An increment or append is computed from a value that its coordinator did not know to be replaced.
 *   <li>While nothing fails, a dependent write knows all earlier writes of its key.
 * </ul>
 */
public final class DotChecker {

    /**
     * What the checker has to know about the simulated cluster, because some guarantees hold only under certain
     * conditions.
     */
    public interface Terms {

        /**
         * The smallest W (replicas that a write waits for) that the key's bucket ever had. A write that asked for fewer
         * replicas is not guaranteed to stay.
         */
        int write(Key key);

        /**
         * Whether the key's bucket is sloppy. Then hints on fallbacks count towards W, and a home may overwrite the key
         * without first reading enough replicas.
         */
        default boolean isSloppy(Key key) {
            return false;
        }

        /**
         * The horizon of the key's shard: some node may have removed keys that were deleted or expired before this
         * time.
         */
        default long horizonMs(Key key) {
            return 0;
        }

        /**
         * Whether all nodes have always gone by about the same time. Otherwise an unacknowledged increment with a
         * timestamp far ahead may set a counter back.
         */
        default boolean hadOneClock() {
            return true;
        }

        /** The virtual time. */
        long nowUs();

        /** The earliest time that any node's wall clock may have shown at this virtual time, which has passed. */
        long slowestClockMs(long us);

        /** How many nodes have lost unsynced data since this virtual time. */
        int lostSince(long us);

        /**
         * Whether no node and no connection fails in this run. Then a shard has only one home at a time. So the checker
         * also requires that a dependent write knows all earlier writes.
         */
        default boolean nothingFails() {
            return false;
        }

        /**
         * Writes of this key that were begun before this virtual time may be gone, because a person accepted a data
         * loss. 0 if nobody did.
         */
        long excusedUntilUs(Key key);

        /** The virtual time at which a node's volume was last replaced by an empty one; 0 if that never happened. */
        long volumeLostUs();
    }

    private final int factor;
    private final Terms terms;

    /**
     * Values that clients were shown, or were told are stored, while fewer replicas than the write quorum W held them.
     * Losing one disk may lose such a value. The comparison with W is made when the client gets the answer, because W
     * may be lowered later.
     */
    private final Set<Promise> belowW = new HashSet<>();

    private final Map<Key, KeyLedger> ledgers = new LinkedHashMap<>();
    private final TreeSet<Key> unsyncedKeys = new TreeSet<>(java.util.Comparator.comparing(Key::toString));

    /** @param factor number of replicas of each shard (N) */
    public DotChecker(int factor, Terms terms) {
        this.factor = factor;
        this.terms = terms;
    }

    /** Called when a client sends a request. */
    public void onAsked(Attempt attempt) {
        ledger(attempt.key()).ask(attempt);
        if (attempt.request().levels().durability() == Durability.OS) {
            unsyncedKeys.add(attempt.key());
        }
    }

    /**
     * Checks an object that a node stores: no deleted value may come back, and a new write must replace older values.
     * If a node applies several writes of a key and stores only the last result, this method still gets every result.
     *
     * @param homeSinceUs the virtual time since which no other node can have been the shard's home. A plain overwrite,
     *     sent without a context, must replace all values that were acknowledged before this time
     * @param homeWrite the bucket's W as the node knows it; a value on fewer replicas may be missed and not replaced
     * @return whether the object has a dot that was never seen before, so this node coordinates the write
     */
    public boolean onStored(Key key, KvObject object, long homeSinceUs, int homeWrite) {
        KeyLedger ledger = ledger(key);
        ledger.removed.requireStillGone(object, () -> terms.horizonMs(key));
        List<Issued> issued = ledger.meet(object);
        for (Issued fresh : issued) {
            fresh.madeUs = terms.nowUs();
            fresh.homeSinceUs = homeSinceUs;
            if (fresh.replacesAll() && (fresh.isChange() || !terms.isSloppy(key))) {
                requireTakenOver(key, fresh, homeSinceUs, homeWrite);
            }
        }
        return !issued.isEmpty();
    }

    /**
     * Called when a node removes a dead key from its disk. From now on, reads and writes of the key need not include
     * the removed object's version.
     *
     * @param clocksMs the latest time that any clock has shown so far
     */
    public void onRemoved(Key key, KvObject object, long clocksMs) {
        ledger(key).removed.add(object, clocksMs);
    }

    /** The tombstone or expired object of this key that a node last removed from its disk; null if none was removed. */
    public @Nullable KvObject lastRemoved(Key key) {
        return ledger(key).removed.last;
    }

    private void requireTakenOver(Key key, Issued fresh, long homeSinceUs, int homeWrite) {
        Violation.unless(fresh.survivors().isEmpty(), "I4: %s left siblings although it replaces all", fresh);
        for (Promise promise : ledger(key).promises()) {
            if (promise.madeUs() < homeSinceUs
                    && promise.holders() >= homeWrite
                    && !ledger(key).removed.with(fresh.claim()).covers(promise.version())
                    && !isVoid(key, promise)) {
                throw new Violation(
                        "I4: " + fresh + " does not replace " + promise + ", promised before its home took over");
            }
        }
    }

    /** Called when a client is told that its write is stored. Returns the value or tombstone that it wrote. */
    public Sibling onWritten(Attempt attempt, ClientReply.Written reply, long nowUs) {
        KeyLedger ledger = ledger(attempt.key());
        Issued written = find(ledger, attempt, reply);
        requireContext(attempt, reply.context(), written);
        KvObject before = reply.before();
        if (before != null) {
            ledger.recognize(before);
        }
        if (attempt.request().operation() instanceof Operation.Modify modify) {
            requireTold(attempt, modify, reply, written.sibling);
        }
        Violation.unless(
                !terms.nothingFails() || !attempt.goesByState() || written.knowsAllBefore(ledger.removed),
                "I16: %s was made without knowing all that was made before, while nothing failed",
                written);
        var levels = attempt.request().levels();
        requireAchieved(attempt, reply.achieved(), levels.write());
        if (levels.write() >= terms.write(attempt.key())) {
            promise(attempt, reply, written, nowUs);
        }
        return written.sibling;
    }

    private void promise(Attempt attempt, ClientReply.Written reply, Issued written, long nowUs) {
        Promise promise = new Promise(
                promised(attempt, reply, written.sibling.dot()),
                holders(attempt, reply.achieved()),
                nowUs,
                attempt.startedUs());
        note(attempt.key(), promise);
        ledger(attempt.key()).owe(written.sibling.dot(), promise);
        ledger(attempt.key()).acknowledged.put(written.sibling.dot(), promise);
        if (attempt.request().operation() instanceof Operation.Add
                && 2 * attempt.request().levels().write() > factor) {
            requireNewCount(attempt, written, promise);
        }
    }

    private void note(Key key, Promise promise) {
        ledger(key).promise(promise);
        if (promise.holders() < terms.write(key)) {
            belowW.add(promise);
        }
    }

    /** Replicas sure to hold an acknowledged write: only one if hints counted towards W, as hints may be dropped. */
    private int holders(Attempt attempt, Achieved achieved) {
        boolean isHinted = achieved.repair() == Achieved.Repair.HINTED;
        Violation.unless(
                !isHinted || (terms.isSloppy(attempt.key()) && attempt.isUnconditional()),
                "I5: hints were counted for %s",
                attempt);
        return isHinted ? 1 : achieved.replicas();
    }

    /**
     * Checks that no two increments of a counter return the same number. That is allowed only if the first increment
     * may have been lost, for example in a data loss that an administrator accepted, or in the cases of {@link Counts}.
     */
    private void requireNewCount(Attempt attempt, Issued written, Promise promise) {
        KeyLedger ledger = ledger(attempt.key());
        Promise former = ledger.counts.give(written, promise, ledger.issued(), factor / 2, terms::slowestClockMs);
        Violation.unless(
                former == null || isVoid(attempt.key(), former) || !terms.hadOneClock(),
                "I15: %s was given %s, like the client of %s",
                attempt,
                Values.countOf(written.sibling.value()),
                former);
    }

    /**
     * Checks the context that a client gets back with its write. The context must include the write. It must not
     * include siblings that the client has not seen, because the client's next write with this context would replace
     * them.
     */
    private static void requireContext(Attempt attempt, Version context, Issued written) {
        Violation.unless(context.covers(written.sibling.dot()), "I6: the context of %s does not cover it", attempt);
        Version sent = attempt.request().context();
        for (Dot survivor : written.survivors()) {
            Violation.unless(
                    !context.covers(survivor) || (sent != null && sent.covers(survivor)),
                    "I4: the context of %s covers %s, which its client was not shown",
                    attempt,
                    survivor);
        }
    }

    /**
     * Checks the answer to an increment or append. It must name the number or length that was stored.
     */
    private void requireTold(Attempt attempt, Operation.Modify modify, ClientReply.Written reply, Sibling written) {
        long told = reply.result().number();
        Violation.unless(
                told == (modify instanceof Operation.Add ? Values.countOf(written.value()) : written.value().length),
                "I15: %s wrote %s, but its client is told %s",
                attempt,
                written,
                told);
    }

    /**
     * The writes that later reads must reflect once this request is acknowledged. Normally these are all writes in the
     * context that the client got back. A change of expiry rewrites only one of the key's siblings, so only that write
     * is guaranteed.
     */
    private static Version promised(Attempt attempt, ClientReply.Written reply, Dot dot) {
        return attempt.request().operation() instanceof Operation.Expire ? Version.EMPTY.withDot(dot) : reply.context();
    }

    private static Issued find(KeyLedger ledger, Attempt attempt, ClientReply.Written reply) {
        Dot dot = ledger.dotOf(attempt);
        Issued written = dot != null ? ledger.find(dot) : ledger.findStamped(reply.contextHlc(), reply.context());
        if (written == null) {
            throw new Violation("I1: " + attempt + " was acknowledged but no node stored it");
        }
        written.attribute(attempt);
        return written;
    }

    private static void requireAchieved(Attempt attempt, Achieved achieved, int asked) {
        Violation.unless(achieved.replicas() >= asked, "I5: %s achieved only %s", attempt, achieved);
        Violation.unless(
                attempt.request().operation() instanceof Operation.Read
                        || achieved.zones() >= attempt.request().levels().zones(),
                "I5: %s achieved only %s",
                attempt,
                achieved);
    }

    /** Called when a client was told {@code not_applied}: its request had no effect and never will have one. */
    public void onNotApplied(Attempt attempt) {
        ledger(attempt.key()).deny(attempt);
    }

    /** Called when the condition of a write did not hold, and the client was shown the present object. */
    public void onConditionFailed(Attempt attempt, KvObject object) {
        ledger(attempt.key()).recognize(object);
        ledger(attempt.key()).deny(attempt);
    }

    /** Called when a client gets the answer to a read. */
    public void onShown(Attempt attempt, ClientReply.Value reply, long nowUs) {
        KeyLedger ledger = ledger(attempt.key());
        KvObject object = reply.object();
        ledger.recognize(object);
        Version context = attempt.request().context();
        Violation.unless(
                context == null || ledger.removed.shownBy(object).covers(context) || mayBeForgotten(attempt),
                "I6: %s was shown %s, which does not cover its context %s",
                attempt,
                object,
                context);
        int asked = attempt.request().levels().read();
        requireCovered(attempt, ledger, ledger.removed.shownBy(object), asked);
        if (reply.achieved().repair() == Achieved.Repair.NONE_NEEDED) {
            requireAchieved(attempt, reply.achieved(), asked);
            Promise promise = new Promise(object.version(), reply.achieved().replicas(), nowUs, attempt.startedUs());
            note(attempt.key(), promise);
            for (Sibling sibling : object.siblings()) {
                ledger.owe(sibling.dot(), promise);
            }
        }
    }

    /**
     * Whether this read is excused for missing writes that its client has seen before. It is if data may have been
     * lost, and these writes are older than the horizon. A replica cannot tell whether such an old write was deleted
     * and removed, or lost.
     */
    private boolean mayBeForgotten(Attempt read) {
        boolean mayBeLost = terms.volumeLostUs() > 0 || (unsyncedKeys.contains(read.key()) && terms.lostSince(0) > 0);
        return mayBeLost && Hlc.millis(read.request().contextHlc()) < terms.horizonMs(read.key());
    }

    /** The promises that a read of so many replicas must keep if it begins at this time, the latest first. */
    Stream<Promise> owedTo(Key key, long startedUs, int replicasRead) {
        return ledger(key).promises().reversed().stream()
                .filter(promise -> promise.madeUs() <= startedUs && promise.binds(replicasRead, factor))
                .filter(promise -> !isVoid(key, promise));
    }

    /** This version, together with those of the key's objects that were removed so far. */
    Version withRemoved(Key key, Version version) {
        return ledger(key).removed.with(version);
    }

    /** The writes that this object of the key reflects, with those that were removed before it. */
    Version shownBy(Key key, KvObject object) {
        return ledger(key).removed.shownBy(object);
    }

    private void requireCovered(Attempt read, KeyLedger ledger, Version shown, int replicasRead) {
        for (Promise promise : ledger.promises()) {
            if (promise.madeUs() <= read.startedUs()
                    && promise.binds(replicasRead, factor)
                    && !shown.covers(promise.version())
                    && !isVoid(read.key(), promise)) {
                throw new Violation("I5: " + read + " was shown " + shown + ", which does not cover " + promise);
            }
        }
    }

    /**
     * Checks that no acknowledged write was lost when a replica of the key's shard moved to another node. Of the N
     * replicas, at most N−W may lack a write that W replicas had held.
     *
     * @param objects the key's object on some of the replicas after the move
     */
    public void onMoved(Key key, List<KvObject> objects) {
        for (Promise promise :
                unsyncedKeys.contains(key) ? List.<Promise>of() : ledger(key).promises()) {
            long lacking = objects.stream()
                    .filter(object ->
                            !ledger(key).removed.with(object.version()).covers(promise.version()))
                    .count();
            boolean isHeld = lacking <= factor - Math.min(promise.holders(), terms.write(key));
            Violation.unless(isHeld || isVoid(key, promise), "I1: after a move %s replicas lack %s", lacking, promise);
        }
    }

    /**
     * Checks that each acknowledged or read write is in the key's final object, or was replaced by a later write. It
     * may be gone if so few nodes held it that none need be among the {@code replicas} that survived the run.
     */
    public void onEnd(Key key, KvObject object, int replicas) {
        KeyLedger ledger = ledger(key);
        ledger.recognize(object);
        Set<Dot> accounted = ledger.accountedFor(object);
        ledger.owed()
                .forEach((dot, promise) -> Violation.unless(
                        accounted.contains(dot) || !promise.binds(replicas, factor) || isVoid(key, promise),
                        "I1: %s of %s is gone and nobody entitled replaced it; left is %s",
                        ledger.find(dot),
                        key,
                        object));
    }

    /**
     * Whether the loss of a write is excused, although a client saw it acknowledged or got it from a read. It is if an
     * administrator accepted a data loss, or if fewer than W replicas held the write and a disk was lost since.
     *
     * <p>It is also excused if the key was written with durability {@code os}, which does not wait for the sync, and
     * too many nodes lost unsynced data since. If one node did, another replica still has the write. If several did,
     * they may recover from each other and all miss the write.
     */
    boolean isVoid(Key key, Promise promise) {
        // A value that a client saw before W replicas held it may have been only on a disk that was lost since.
        boolean isGone = (promise.holders() < terms.write(key) || belowW.contains(promise))
                && promise.sinceUs() < terms.volumeLostUs();
        if (isGone || promise.sinceUs() < terms.excusedUntilUs(key)) {
            return true;
        }
        if (!unsyncedKeys.contains(key)) {
            return false;
        }
        int lost = terms.lostSince(promise.sinceUs());
        int left = promise.holders() - lost;
        return lost > 0 && (left < 1 || left < terms.write(key) - 1);
    }

    KeyLedger ledger(Key key) {
        return ledgers.computeIfAbsent(key, unknown -> new KeyLedger());
    }
}
