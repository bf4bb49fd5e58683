package dev.kvorum.core.redis.streams;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * A consumer of a {@link ConsumerGroup}.
 *
 * @param number stands for the name in the index of its pending entries
 * @param seenMs when it last tried to read or claim
 * @param activeMs when it last got a pending entry, or {@link #NEVER}
 */
@SuppressWarnings("ArrayRecordComponent") // consumers are never compared
record GroupConsumer(byte[] name, long number, long seenMs, long activeMs) {

    static final long NEVER = -1;

    static GroupConsumer read(byte[] name, byte[] stored) {
        WireReader in = new WireReader(stored);
        return new GroupConsumer(name, in.getVar(), in.getLong(), in.getLong());
    }

    WireWriter stored() {
        return new WireWriter(32).putVar(number).putLong(seenMs).putLong(activeMs);
    }

    GroupConsumer seenAt(long nowMs) {
        return new GroupConsumer(name, number, nowMs, activeMs);
    }

    GroupConsumer activeAt(long nowMs) {
        return new GroupConsumer(name, number, nowMs, nowMs);
    }
}
