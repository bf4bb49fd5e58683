package dev.kvorum.core.authority.command;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** The id of a command: 128 random bits, the same in all its retries. */
public record CommandId(long high, long low) {

    public static final int BYTES = 16;

    public static CommandId mint(RandomGenerator random) {
        return new CommandId(random.nextLong(), random.nextLong());
    }

    public static CommandId read(WireReader in) {
        return new CommandId(in.getLong(), in.getLong());
    }

    public void write(WireWriter out) {
        out.putLong(high).putLong(low);
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
