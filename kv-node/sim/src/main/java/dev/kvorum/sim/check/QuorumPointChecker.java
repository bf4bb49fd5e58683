package dev.kvorum.sim.check;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.sim.engine.Violation;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Checks the quorum buckets of a restored point against the writes that were acknowledged before it. */
public final class QuorumPointChecker {

    /**
     * What a point must hold.
     *
     * @param beganUs when its attempt began
     * @param failedUs when a node last lost its records, or was left out of a point
     * @param deadMs a value that expires by this time may have been removed
     */
    public record Bounds(CutChecker.Beginning base, long beganUs, long failedUs, long deadMs) {}

    private final DotChecker dots;
    private final List<Key> keys;
    private final int factor;

    /** @param keys all that clients write in quorum buckets */
    public QuorumPointChecker(DotChecker dots, List<Key> keys, int factor) {
        this.dots = dots;
        this.keys = keys;
        this.factor = factor;
    }

    /** Checks one point. The second map has all that base and log hold of each key, so a missed deletion shows. */
    public void check(Bounds bounds, Map<Key, KvObject> restored, Map<Key, KvObject> merged) {
        for (Key key : keys) {
            KeyLedger ledger = dots.ledger(key);
            KvObject object = restored.getOrDefault(key, KvObject.ABSENT);
            KvObject read = merged.getOrDefault(key, KvObject.ABSENT);
            Version shown = dots.withRemoved(key, read.version());
            ledger.acknowledged.forEach((dot, promise) -> {
                if (isOwed(bounds, promise) && !dots.isVoid(key, promise)) {
                    Issued write = Objects.requireNonNull(ledger.find(dot));
                    Violation.unless(
                            shown.covers(promise.version()),
                            "R4: a point has %s at %s, without %s",
                            key,
                            shown,
                            promise);
                    requireShown(key, write, object, bounds.deadMs);
                }
            });
        }
    }

    /** The base may lack what few replicas had before it, and the log what only failed nodes had. */
    private boolean isOwed(Bounds bounds, Promise promise) {
        return promise.madeUs() <= bounds.beganUs
                && (promise.sinceUs() > bounds.base.us() || promise.binds(bounds.base.replicas(), factor))
                && (2 * promise.holders() > factor || promise.sinceUs() > bounds.failedUs);
    }

    private void requireShown(Key key, Issued write, KvObject restored, long deadMs) {
        for (Sibling sibling : restored.live(deadMs)) {
            Violation.unless(
                    !write.kills(sibling.dot()),
                    "R5: a point brings back %s of %s, which %s replaced",
                    sibling,
                    key,
                    write);
        }
        Dot dot = write.sibling.dot();
        Violation.unless(
                !write.sibling.isLive(deadMs)
                        || restored.siblings().contains(write.sibling)
                        || dots.ledger(key).issued().stream().anyMatch(later -> later.kills(dot)),
                "R4: the replay has lost %s, which nothing replaced; left is %s",
                write,
                restored);
    }
}
