package dev.kvorum.cli.follow;

import dev.kvorum.cli.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys that have changed and are not yet being copied, the oldest first and each once. When they exceed their
 * memory, it forgets them and demands a new pass. Any thread may call.
 */
final class Backlog {

    private static final int BYTES_OF_ENTRY = 120;
    private static final long MIN_WAIT_NS = Duration.ofSeconds(1).toNanos();

    private final long maxBytes;
    private final LongConsumer listener;
    private final Map<Bytes, Long> sinceNs = new LinkedHashMap<>();
    private long bytes;
    private long nextInterruptionNs = Long.MIN_VALUE;
    private @Nullable String passReason;

    Backlog(long maxBytes) {
        this(maxBytes, _ -> {});
    }

    /** The listener gets the time of each change. */
    Backlog(long maxBytes, LongConsumer listener) {
        this.maxBytes = maxBytes;
        this.listener = listener;
    }

    synchronized void add(byte[] key, long nowNs) {
        listener.accept(nowNs);
        if (passReason == null && sinceNs.putIfAbsent(new Bytes(key), nowNs) == null) {
            bytes += key.length + BYTES_OF_ENTRY;
            if (bytes > maxBytes) {
                demandPass("keys change faster than they are copied");
            }
        }
    }

    synchronized void demandPass(String reason) {
        passReason = passReason == null ? reason : passReason;
        sinceNs.clear();
        bytes = 0;
    }

    synchronized boolean needsPass() {
        return passReason != null;
    }

    /** Why a pass is needed, if one is. From now on changes are kept again. */
    synchronized Optional<String> beginPass() {
        Optional<String> reason = Optional.ofNullable(passReason);
        passReason = null;
        return reason;
    }

    /**
     * Whether a pass should stop to copy these keys. They wait for a second, so that a busy key is not copied after
     * every page. Unless their memory is filling up, they also wait as long as the last interruption took, because
     * after one of over a second, the next changes are old enough already.
     */
    synchronized boolean interruptsPass(long nowNs) {
        return nowNs - oldestNs(nowNs) > MIN_WAIT_NS && (nowNs >= nextInterruptionNs || bytes > maxBytes / 8);
    }

    synchronized void interrupted(long startNs, long endNs) {
        nextInterruptionNs = endNs + (endNs - startNs);
    }

    synchronized List<byte[]> take(int most) {
        List<byte[]> keys = new ArrayList<>();
        for (var next = sinceNs.keySet().iterator(); next.hasNext() && keys.size() < most; next.remove()) {
            keys.add(next.next().array());
            bytes -= keys.getLast().length + BYTES_OF_ENTRY;
        }
        return keys;
    }

    synchronized boolean contains(byte[] key) {
        return sinceNs.containsKey(new Bytes(key));
    }

    synchronized int size() {
        return sinceNs.size();
    }

    /** When the oldest change was heard of, or else the given time. */
    synchronized long oldestNs(long otherwiseNs) {
        return sinceNs.isEmpty() ? otherwiseNs : sinceNs.values().iterator().next();
    }
}
