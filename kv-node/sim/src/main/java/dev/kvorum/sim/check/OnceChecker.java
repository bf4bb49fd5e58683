package dev.kvorum.sim.check;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.sim.engine.Violation;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Checks that no id counts twice in a quorum bucket, and that none is lost (L5). Each request appends its own number to
 * one key. That key is thus a counter whose value tells which requests it includes, and whose length is their answer.
 */
public final class OnceChecker {

    /** No other client writes this key, and {@link DotChecker} does not follow it. */
    public static final Key KEY = new Key(0, "once".getBytes(StandardCharsets.UTF_8));

    /** With clocks that are off by more, receipts may expire while their clients still retry. */
    private static final long EXPIRY_ERROR_MS = 10_000;

    /** With clocks that are off by more, an unacknowledged value may win over later ones. */
    private static final long ORDER_ERROR_MS = 1;

    private final DotChecker.Terms terms;
    private final LongSupplier clockErrorMs;
    private final Set<Dot> seen = new HashSet<>();
    private final TreeMap<Long, Integer> requestByLength = new TreeMap<>();
    private final TreeMap<Integer, Long> lengthByRequest = new TreeMap<>();
    private final TreeMap<Integer, Long> lengthWhenAsked = new TreeMap<>();

    /** @param clockErrorMs the most that any node's clock has been off so far */
    public OnceChecker(DotChecker.Terms terms, LongSupplier clockErrorMs) {
        this.terms = terms;
        this.clockErrorMs = clockErrorMs;
    }

    /** Notes a new request, and returns what it appends. */
    public byte[] onAsked(int request) {
        lengthWhenAsked.put(request, requestByLength.isEmpty() ? 0 : requestByLength.lastKey());
        return new WireWriter().putShort(request).toBytes();
    }

    public void onStored(KvObject object) {
        for (Sibling sibling : object.siblings()) {
            if (seen.add(sibling.dot())) {
                requireEachOnce(sibling);
            }
        }
    }

    private void requireEachOnce(Sibling sibling) {
        BitSet included = new BitSet();
        for (WireReader in = new WireReader(sibling.value()); in.remaining() > 0; ) {
            int request = in.getShort();
            if (included.get(request) && hadClocksWithin(EXPIRY_ERROR_MS)) {
                throw new Violation("L5: " + sibling + " counts request " + request + " twice");
            }
            included.set(request);
        }
    }

    /** Called for each attempt that a majority has acknowledged, also if its client no longer waits. */
    public void onTold(int request, long length) {
        if (!hadClocksWithin(ORDER_ERROR_MS) || terms.excusedUntilUs(KEY) > 0) {
            return;
        }
        long first = lengthByRequest.computeIfAbsent(request, _ -> length);
        Violation.unless(first == length, "L5: request %s was told both %s and %s", request, first, length);
        int owner = requestByLength.computeIfAbsent(length, _ -> request);
        Violation.unless(owner == request, "L5: requests %s and %s were both told %s", owner, request, length);
        long before = lengthWhenAsked.getOrDefault(request, 0L);
        Violation.unless(length > before, "L5: request %s was told %s, an earlier one %s", request, length, before);
    }

    private boolean hadClocksWithin(long errorMs) {
        return terms.hadOneClock() && clockErrorMs.getAsLong() <= errorMs;
    }
}
