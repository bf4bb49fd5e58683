package dev.kvorum.server.memory;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/**
 * The memory for subscriptions and blocked clients. All take from a common part first, which also holds the topics of
 * other nodes. When that is full, subscriptions and blocked clients each have a reserve, of which one user gets at most
 * a quarter and one bucket half. May be used from any thread.
 */
public final class TopicMemory {

    private final Allowance common;
    private final Reserve ofSubscriptions;
    private final Reserve ofBlocked;

    public TopicMemory(long clientBytes) {
        common = new Allowance(clientBytes / 4);
        ofSubscriptions = new Reserve(clientBytes / 32);
        ofBlocked = new Reserve(clientBytes / 16);
    }

    public long usedBytes() {
        return common.usedBytes() + ofSubscriptions.all.usedBytes() + ofBlocked.all.usedBytes();
    }

    public Holding forOtherNodes() {
        return new Holding(common);
    }

    public Share forSubscriber() {
        return new Share(common, ofSubscriptions);
    }

    public Share forBlockedClient() {
        return new Share(common, ofBlocked);
    }

    /** What one connection has taken. Used by one thread. */
    public static final class Share {

        private final Holding common;
        private final Reserve reserve;
        private final ArrayDeque<Charge> reserved = new ArrayDeque<>(0);

        private Share(Allowance common, Reserve reserve) {
            this.common = new Holding(common);
            this.reserve = reserve;
        }

        /** Returns false, and takes nothing, if this user or bucket may have no more. */
        public boolean take(String user, int bucket, long bytes) {
            var charge = new Charge(user, bucket, bytes);
            return common.tryResize(common.bytes() + bytes) || (reserve.take(charge) && reserved.add(charge));
        }

        /** Frees the reserve first. */
        public void giveBack(long bytes) {
            long left = bytes;
            while (left > 0 && !reserved.isEmpty()) {
                Charge last = reserved.removeLast();
                long freed = Math.min(left, last.bytes);
                reserve.add(new Charge(last.user, last.bucket, -freed));
                if (freed < last.bytes) {
                    reserved.add(new Charge(last.user, last.bucket, last.bytes - freed));
                }
                left -= freed;
            }
            common.resize(Math.max(0, common.bytes() - left));
        }

        public void release() {
            giveBack(Long.MAX_VALUE);
        }
    }

    private record Charge(String user, int bucket, long bytes) {}

    private static final class Reserve {

        private final Allowance all;
        private final long maxBytes;
        private final Map<String, Long> byUser = new HashMap<>();
        private final Map<Integer, Long> byBucket = new HashMap<>();

        Reserve(long maxBytes) {
            this.all = new Allowance(maxBytes);
            this.maxBytes = maxBytes;
        }

        synchronized boolean take(Charge charge) {
            boolean fits = all.usedBytes() + charge.bytes <= maxBytes
                    && byUser.getOrDefault(owner(charge), 0L) + charge.bytes <= maxBytes / 4
                    && byBucket.getOrDefault(charge.bucket, 0L) + charge.bytes <= maxBytes / 2;
            if (fits) {
                add(charge);
            }
            return fits;
        }

        synchronized void add(Charge charge) {
            all.add(charge.bytes);
            byUser.merge(owner(charge), charge.bytes, Long::sum);
            byUser.remove(owner(charge), 0L);
            byBucket.merge(charge.bucket, charge.bytes, Long::sum);
            byBucket.remove(charge.bucket, 0L);
        }

        /** Without authentication all clients are {@code default}, and only their buckets tell them apart. */
        private static String owner(Charge charge) {
            return charge.user.equals("default") ? "default/" + charge.bucket : charge.user;
        }
    }
}
