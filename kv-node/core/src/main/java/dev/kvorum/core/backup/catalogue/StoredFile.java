package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A piece or a hash list, as it lies in the store.
 *
 * @param slots those from its first to its last entry
 * @param sha256 in hexadecimal; like the size, after encryption
 */
public record StoredFile(SlotRange slots, long sizeBytes, String sha256) {

    static final int SHA_BYTES = 32;

    private static final Pattern SHA = Pattern.compile("[0-9a-f]{64}");

    public StoredFile {
        Checks.requireRange("size", sizeBytes, 0, Long.MAX_VALUE);
        Checks.require(SHA.matcher(sha256).matches(), "sha256", sha256, "use 64 hexadecimal digits");
    }

    public static StoredFile read(WireReader in) {
        return new StoredFile(SlotRange.read(in), in.getVar(), HexFormat.of().formatHex(in.getRaw(SHA_BYTES)));
    }

    public void write(WireWriter out) {
        slots.write(out);
        out.putVar(sizeBytes).putRaw(HexFormat.of().parseHex(sha256));
    }
}
