package dev.kvorum.core.request;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * How many replicas must answer a request.
 *
 * @param read the read quorum R: how many replicas a read compares, 1..N
 * @param write the write quorum W: how many replicas must hold a write before it is acknowledged, 1..N
 * @param durability how safe a write must be on a replica before that replica counts
 * @param zones in how many different zones the replicas that acknowledge a write must be, at least 1
 */
public record Levels(int read, int write, Durability durability, int zones) {

    public Levels {
        if (!areLevels(read, write, zones)) {
            throw new IllegalArgumentException(
                    "levels r=" + read + " w=" + write + " zones=" + zones + " must be 1..127");
        }
    }

    /** How many replicas must be reachable for both reads and writes to reach these quorums. */
    public int replicas() {
        return Math.max(read, write);
    }

    private static boolean areLevels(int read, int write, int zones) {
        return read >= 1 && write >= 1 && zones >= 1 && read <= 127 && write <= 127 && zones <= 127;
    }

    void write(WireWriter out) {
        out.putByte(read).putByte(write).putEnum(durability).putByte(zones);
    }

    static Levels read(WireReader in) {
        int read = in.getByte();
        int write = in.getByte();
        Durability durability = in.getEnum(Durability.values());
        int zones = in.getByte();
        if (!areLevels(read, write, zones)) {
            throw new MalformedException("levels r=" + read + " w=" + write + " zones=" + zones);
        }
        return new Levels(read, write, durability, zones);
    }
}
