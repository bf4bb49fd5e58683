package dev.kvorum.sim.check;

import dev.kvorum.core.node.link.ScanMessage.Wanted;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Version;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.watch.Histories;
import dev.kvorum.sim.world.WallClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Checks each page of a scan against what clients were promised before it began. A quorum of R replicas must include
 * one that has the promised version or a later one. So a key may be missing only if such a version was ever dead, and
 * may be listed only if such a version was ever live. Pages follow each other without a gap, so this holds for whole
 * scans too.
 */
public final class ScanChecker {

    /** By so much the time of a node may differ from the true one. */
    private static final long CLOCKS_MS = 1_000;

    /** Later promises nearly always include the earlier ones. */
    private static final int MAX_PROMISES = 4;

    /**
     * A page as its client got it.
     *
     * @param read the lowest R that the bucket may have had at the node that was asked
     */
    public record Page(Wanted wanted, int read, long askedUs, List<Key> keys, ScanPosition reached) {}

    /** @param covered the version of an object, with those that were removed before it */
    private record State(Version covered, long deadSinceMs) {}

    private final DotChecker dots;
    private final List<Key> keys;
    private final Histories led;
    private final Map<Key, List<State>> states = new HashMap<>();

    /** @param keys all that clients write in quorum buckets */
    public ScanChecker(DotChecker dots, List<Key> keys, Histories led) {
        this.led = led;
        this.dots = dots;
        this.keys = keys;
        keys.forEach(key -> onSeen(key, KvObject.ABSENT));
    }

    /** Called with each object that a node stores, or that a read has merged from stored ones. */
    public void onSeen(Key key, KvObject object) {
        long deadSinceMs = object.live(0).stream()
                .mapToLong(sibling -> sibling.endMs() == 0 ? Long.MAX_VALUE : sibling.endMs())
                .max()
                .orElse(Long.MIN_VALUE);
        states.computeIfAbsent(key, _ -> new ArrayList<>())
                .add(new State(dots.withRemoved(key, object.version()), deadSinceMs));
    }

    public void onPage(Page page, long nowUs) {
        requireOrder(page);
        led.keys().stream().filter(key -> isWithin(page, key)).forEach(key -> requireDecided(page, key));
        long beginMs = WallClock.trueMs(page.askedUs() / 1_000) - CLOCKS_MS;
        long endMs = WallClock.trueMs(nowUs / 1_000) + CLOCKS_MS;
        for (Key key : keys) {
            if (page.keys().contains(key)) {
                require(page, key, "lists", state -> state.deadSinceMs() > beginMs);
            } else if (isWithin(page, key)) {
                require(page, key, "lacks", state -> state.deadSinceMs() <= endMs);
            }
        }
    }

    private void requireDecided(Page page, Key key) {
        boolean lists = page.keys().contains(key);
        Violation.unless(
                lists ? led.wasLiveSince(key, page.askedUs()) : led.wasDeadSince(key, page.askedUs()),
                "scan: a page that began at %s µs %s %s in spite of a decided write",
                page.askedUs(),
                lists ? "lists" : "lacks",
                key);
    }

    private static void requireOrder(Page page) {
        Wanted wanted = page.wanted();
        Violation.unless(page.reached().compareTo(wanted.after()) > 0, "scan: a page does not advance");
        Violation.unless(page.keys().size() <= wanted.limit(), "scan: %s are above the limit", page.keys());
        Key former = null;
        for (Key key : page.keys()) {
            Violation.unless(isWithin(page, key), "scan: %s does not belong into its page", key);
            Violation.unless(
                    former == null || Key.STORE_ORDER.compare(former, key) < 0, "scan: %s follows %s", key, former);
            former = key;
        }
    }

    private static boolean isWithin(Page page, Key key) {
        ScanPosition position = ScanPosition.behind(key);
        return key.bucket() == page.wanted().bucket()
                && page.wanted().matches(key.bytes())
                && position.compareTo(page.wanted().after()) > 0
                && position.compareTo(page.reached()) <= 0;
    }

    private void require(Page page, Key key, String verb, Predicate<State> explains) {
        List<State> seen = Objects.requireNonNull(states.get(key)).reversed();
        Violation.unless(seen.stream().anyMatch(explains), "scan: a page %s %s, which no replica explains", verb, key);
        dots.owedTo(key, page.askedUs(), page.read())
                .limit(MAX_PROMISES)
                .forEach(promise -> Violation.unless(
                        seen.stream()
                                .anyMatch(state ->
                                        explains.test(state) && state.covered().covers(promise.version())),
                        "scan: a page that began at %s µs %s %s in spite of %s",
                        page.askedUs(),
                        verb,
                        key,
                        promise));
    }
}
