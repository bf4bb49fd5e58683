package dev.kvorum.core.eviction;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The cold keys that the scan of a cache has found, and their deletions. */
final class Victims {
    private static final int MAX_WAITING = 1_024;
    private static final int MAX_LEAVING = 512;

    /** A longer key counts as several against these limits. */
    private static final int KEY_BYTES = 256;

    /** Each deletion loads its value. */
    private static final int MAX_LEAVING_BYTES = 8 << 20;

    private static final int TIMEOUT_MS = 2_000;
    private static final int RETRY_MS = 250;

    record Victim(Key key, long digest, long bytes, long writtenMs, boolean hasExpired) {}

    /** The time runs from the reply, because a deletion may wait long for the lock of its slot. */
    private record Leaving(long bytes, long untilMs) {}

    long evictedKeys;
    long evictedBytes;

    private final LaneState here;
    private final BiConsumer<ClientRequest, Consumer<ClientReply>> requests;
    private final SequencedMap<Key, Victim> waiting = new LinkedHashMap<>();

    /** A leader answers before it stores the tombstone. Until then the bytes still count, but are as good as free. */
    private final SequencedMap<Key, Leaving> leaving = new LinkedHashMap<>();

    private int waitingCount;
    private int leavingCount;
    private long waitingBytes;
    private long leavingBytes;
    private long notBeforeMs = Long.MIN_VALUE;

    Victims(LaneState here, BiConsumer<ClientRequest, Consumer<ClientReply>> requests) {
        this.here = here;
        this.requests = requests;
    }

    /** Whether the scan should find more, so that this many bytes can be freed. */
    boolean areTooFew(long excessBytes) {
        return waitingBytes + leavingBytes < excessBytes && waitingCount < MAX_WAITING;
    }

    void add(Victim victim) {
        if (waitingCount < 2 * MAX_WAITING
                && !leaving.containsKey(victim.key)
                && waiting.putIfAbsent(victim.key, victim) == null) {
            waitingBytes += victim.bytes;
            waitingCount += weightOf(victim.key);
        }
    }

    private static int weightOf(Key key) {
        return 1 + key.bytes().length / KEY_BYTES;
    }

    /** Another policy may not allow them. */
    void forgetWaiting() {
        waiting.clear();
        waitingBytes = 0;
        waitingCount = 0;
    }

    void onChanged(Key key) {
        Victim victim = waiting.remove(key);
        waitingBytes -= victim == null ? 0 : victim.bytes;
        waitingCount -= victim == null ? 0 : weightOf(key);
        end(key);
    }

    private void end(Key key) {
        Leaving ended = leaving.remove(key);
        leavingBytes -= ended == null ? 0 : ended.bytes;
        leavingCount -= ended == null ? 0 : weightOf(key);
    }

    /** Begins deletions until they free this many bytes. A victim may have waited long, so it is judged again. */
    void evict(long excessBytes, Predicate<Victim> isStillCold) {
        while (!leaving.isEmpty() && leaving.firstEntry().getValue().untilMs <= here.nowMs()) {
            end(leaving.firstEntry().getKey());
        }
        while (!waiting.isEmpty()
                && leavingBytes < Math.min(excessBytes, MAX_LEAVING_BYTES)
                && leavingCount < MAX_LEAVING
                && here.nowMs() >= notBeforeMs) {
            Victim victim = waiting.pollFirstEntry().getValue();
            waitingBytes -= victim.bytes;
            waitingCount -= weightOf(victim.key);
            if (isStillCold.test(victim)) {
                leaving.put(victim.key, new Leaving(victim.bytes, Long.MAX_VALUE));
                leavingCount += weightOf(victim.key);
                leavingBytes += victim.bytes;
                requests.accept(deletion(victim), reply -> onReply(victim, reply));
            }
        }
    }

    private ClientRequest deletion(Victim victim) {
        var bucket = here.table().settings(victim.key);
        int factor = here.ring().factor();
        var levels = new Levels(bucket.read().of(factor), bucket.write().of(factor), Durability.FSYNC, 1);
        var delete = new Operation.Delete(new Condition.Evictable(victim.digest));
        return new ClientRequest(victim.key, delete, levels, null, 0, TIMEOUT_MS);
    }

    /** A failed condition means that a newer object is on its way to this store, which ends the victim's leaving. */
    private void onReply(Victim victim, ClientReply reply) {
        leaving.computeIfPresent(victim.key, (_, one) -> new Leaving(one.bytes, here.nowMs() + TIMEOUT_MS));
        if (reply instanceof ClientReply.Written written && written.result().existed()) {
            evictedKeys++;
            evictedBytes += victim.bytes;
        } else if (reply instanceof ClientReply.Failed) {
            end(victim.key);
            notBeforeMs = here.nowMs() + RETRY_MS;
        }
    }
}
