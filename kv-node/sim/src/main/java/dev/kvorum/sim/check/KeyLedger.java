package dev.kvorum.sim.check;

import dev.kvorum.core.request.Operation;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the checker knows about one key: the requests of clients, the writes with their dots, and the
 * guarantees that clients were given.
 */
final class KeyLedger {

    final Removed removed = new Removed();
    final Counts counts = new Counts();

    /** The promises that writers got, by the dot of their write. */
    final TreeMap<Dot, Promise> acknowledged = new TreeMap<>();

    private final List<Promise> promises = new ArrayList<>();
    private final TreeMap<Dot, Promise> owed = new TreeMap<>();
    private final TreeMap<Long, Attempt> attempts = new TreeMap<>();
    private final TreeSet<Long> denied = new TreeSet<>();
    private final TreeMap<Dot, Issued> issued = new TreeMap<>();
    private final TreeMap<Long, Dot> dotsOfValues = new TreeMap<>();
    private Version made = Version.EMPTY;
    private int expiresAsked;
    private int expiresIssued;
    private int countsAsked;
    private int countsIssued;

    List<Promise> promises() {
        return promises;
    }

    void promise(Promise promise) {
        promises.add(promise);
    }

    /**
     * The writes that a client saw acknowledged or got from a read, by dot. The store must keep each until a write that
     * has seen it replaces it. Every answer to a client says how many replicas hold the write; the map keeps the answer
     * with the highest count.
     */
    SortedMap<Dot, Promise> owed() {
        return owed;
    }

    void owe(Dot dot, Promise promise) {
        owed.merge(dot, promise, (former, next) -> next.holders() > former.holders() ? next : former);
    }

    void ask(Attempt attempt) {
        attempts.put(attempt.number(), attempt);
        if (attempt.request().operation() instanceof Operation.Expire) {
            expiresAsked++;
        }
        countsAsked += attempt.request().operation() instanceof Operation.Add ? 1 : 0;
    }

    /** Called when a client was told {@code not_applied}: no node may have stored the write, nor store it later. */
    void deny(Attempt attempt) {
        Violation.unless(
                !dotsOfValues.containsKey(attempt.number()), "I14: %s is there but was called not applied", attempt);
        if (denied.add(attempt.number()) && attempt.request().operation() instanceof Operation.Add) {
            countsAsked--;
            requireCountsAsked();
        }
    }

    private void requireCountsAsked() {
        Violation.unless(
                countsIssued <= countsAsked,
                "I14: %s times was counted, and only %s times was that asked and not refused",
                countsIssued,
                countsAsked);
    }

    Collection<Issued> issued() {
        return issued.values();
    }

    @Nullable
    Issued find(Dot dot) {
        return issued.get(dot);
    }

    /** The dot under which the value of this request was first stored; null if no node has stored it. */
    @Nullable
    Dot dotOf(Attempt put) {
        return dotsOfValues.get(put.number());
    }

    /**
     * Finds the write that has this timestamp and is included in the given version; null if there is none. Used for
     * writes that store no value by which they could be found, such as deletions.
     */
    @Nullable
    Issued findStamped(long hlc, Version context) {
        for (Issued candidate : issued.values()) {
            if (candidate.sibling.hlc() == hlc && context.covers(candidate.sibling.dot())) {
                return candidate;
            }
        }
        return null;
    }

    /**
     * Records and checks the values of an object that a node stores. Returns the writes that no node has stored before.
     */
    List<Issued> meet(KvObject object) {

        List<Issued> fresh = new ArrayList<>(1);
        for (Sibling sibling : object.siblings()) {
            Issued known = issued.get(sibling.dot());
            if (known == null) {
                Issued first = new Issued(sibling, object, made, attribution(sibling));
                issued.put(sibling.dot(), first);
                fresh.add(first);
                if (first.isChange()) {
                    requireNothingLost(first);
                }
            } else {
                requireSame(known, sibling);
            }
        }
        if (!fresh.isEmpty()) {
            made = made.merge(object.version());
        }
        requireConcurrent(object);
        return fresh;
    }

    /** Checks an object that a client is shown: each of its values must come from a known write. */
    void recognize(KvObject object) {
        for (Sibling sibling : object.siblings()) {
            Issued known = issued.get(sibling.dot());
            Violation.unless(known != null, "I3: %s is shown but nobody wrote it", sibling);
            if (known != null) {
                requireSame(known, sibling);
            }
        }
        requireConcurrent(object);
    }

    private static void requireSame(Issued known, Sibling sibling) {
        Violation.unless(
                known.sibling.equals(sibling), "I2: dot %s names %s and %s", sibling.dot(), known.sibling, sibling);
    }

    /**
     * Checks that the object's siblings come from concurrent writes. If one of these writes had seen another, it should
     * have replaced that one.
     */
    private void requireConcurrent(KvObject object) {
        if (object.siblingCount() < 2) {
            return;
        }
        for (Sibling one : object.siblings()) {
            Issued replacer = issued.get(one.dot());
            for (Sibling other : object.siblings()) {
                Violation.unless(
                        replacer == null || !replacer.kills(other.dot()),
                        "I4: %s stands beside %s, which it replaced",
                        replacer,
                        other.dot());
            }
        }
    }

    /**
     * Checks the value from which an increment or append was computed. It must come from a write that the coordinator
     * had seen, and the coordinator must not have seen a write that replaced it. Otherwise the newer value is lost,
     * although its client was told that it is stored.
     */
    private void requireNothingLost(Issued change) {
        byte[] before = Values.before(change.sibling.value());
        boolean isFirst = before.length == 0;
        for (Issued other : issued.values()) {
            boolean isThere = other != change
                    && change.claim().covers(other.sibling.dot())
                    && (isFirst ? Values.isCount(other.sibling.value()) : Arrays.equals(other.sibling.value(), before))
                    && !isReplaced(other, change);
            if (isThere) {
                Violation.unless(!isFirst, "I15: %s was not counted on by %s", other, change);
                return;
            }
        }
        Violation.unless(isFirst, "I15: what %s was made of had been replaced", change);
    }

    /** Whether {@code one} was replaced by a write that the coordinator of {@code later} had seen. */
    private boolean isReplaced(Issued one, Issued later) {
        for (Issued other : issued.values()) {
            if (other != later && later.claim().covers(other.sibling.dot()) && other.kills(one.sibling.dot())) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Attempt attribution(Sibling sibling) {
        if (sibling.kind() == Kind.TOMBSTONE) {
            return null;
        }
        if (Values.isCount(sibling.value())) {
            countsIssued++;
            requireCountsAsked();
            return null;
        }
        List<Long> numbers = Values.numbersOf(sibling.value());
        if (numbers.isEmpty() || !attempts.keySet().containsAll(numbers)) {
            throw new Violation("I3: " + sibling + " holds a value that no client wrote here");
        }
        Violation.unless(
                new TreeSet<>(numbers).size() == numbers.size(), "I14: %s holds a write twice: %s", sibling, numbers);
        for (long each : numbers) {
            Violation.unless(!denied.contains(each), "I14: %s surfaces but was called not applied", attempts.get(each));
        }
        return firstWith(numbers.getLast(), sibling.dot());
    }

    /**
     * Records that the value of the client request with this number was stored under the given dot, and returns that
     * request. Returns null if the value was stored before under another dot. Then this write must come from a
     * different request, one that changed the value's expiry.
     */
    private @Nullable Attempt firstWith(long number, Dot dot) {
        Attempt attempt = attempts.get(number);
        Dot first = dotsOfValues.putIfAbsent(number, dot);
        if (first == null) {
            return attempt;
        }
        expiresIssued++;
        Violation.unless(
                expiresIssued <= expiresAsked, "I14: %s was carried out twice, as %s and as %s", attempt, first, dot);
        return null;
    }

    /**
     * The dots of all writes that do not count as lost if this is the key's final object. These are the object's own
     * values, the removed tombstones, and every write that those replaced, directly or through other writes.
     */
    Set<Dot> accountedFor(KvObject object) {
        TreeSet<Dot> accounted = new TreeSet<>(removed.dots);
        ArrayDeque<Dot> next = new ArrayDeque<>(removed.dots);
        for (Sibling sibling : object.siblings()) {
            accounted.add(sibling.dot());
            next.add(sibling.dot());
        }
        for (Dot dot = next.poll(); dot != null; dot = next.poll()) {
            Issued replacer = issued.get(dot);
            for (Dot other : issued.keySet()) {
                if (replacer != null && !accounted.contains(other) && replacer.kills(other)) {
                    accounted.add(other);
                    next.add(other);
                }
            }
        }
        return accounted;
    }
}
