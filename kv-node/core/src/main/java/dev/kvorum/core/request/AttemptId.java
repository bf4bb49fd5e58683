package dev.kvorum.core.request;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * Names one try of a transaction across slots.
 *
 * @param slot that of its first key, whose leader coordinates it and keeps its decision
 * @param session a random number of the coordinator's lane and process
 */
public record AttemptId(int slot, long session, long number) {

    public static AttemptId read(WireReader in) {
        return new AttemptId(in.getShort(), in.getLong(), in.getLong());
    }

    public WireWriter write(WireWriter out) {
        return out.putShort(slot).putLong(session).putLong(number);
    }
}
