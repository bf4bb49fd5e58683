package dev.kvorum.core.redis.streams;

/** An entry that was delivered to a consumer, which has not acknowledged it yet. */
@SuppressWarnings("ArrayRecordComponent") // these records are never compared
record Pending(StreamId id, long consumerNumber, byte[] consumerName, long deliveredMs, long deliveries) {

    Pending(StreamId id, GroupConsumer consumer, long deliveredMs, long deliveries) {
        this(id, consumer.number(), consumer.name(), deliveredMs, deliveries);
    }

    long idleMs(long nowMs) {
        return Math.max(0, nowMs - deliveredMs);
    }

    /** The count with one more delivery. {@code XCLAIM} can set it to the highest number, where it then stays. */
    long nextDeliveries() {
        return Math.max(deliveries, deliveries + 1);
    }
}
