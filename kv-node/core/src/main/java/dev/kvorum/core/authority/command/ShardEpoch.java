package dev.kvorum.core.authority.command;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * A shard and one of its epochs. A node names both in a progress report, so that a report about an outdated epoch can
 * be ignored.
 */
public record ShardEpoch(int shard, long epoch) {

    static ShardEpoch read(WireReader in) {
        return new ShardEpoch(Texts.smallNumber(in), in.getVar());
    }

    void write(WireWriter out) {
        out.putVar(shard).putVar(epoch);
    }
}
