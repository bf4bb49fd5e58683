package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.HexFormat;

/**
 * A piece or a hash list, as it lies in the store.
 *
 * @param slots those from its first to its last entry
 * @param sha256 in hexadecimal; like the size, after encryption
 */
public record StoredFile(SlotRange slots, long sizeBytes, String sha256) {

    static final int SHA_BYTES = 32;

    static StoredFile read(WireReader in) {
        return new StoredFile(SlotRange.read(in), in.getVar(), HexFormat.of().formatHex(in.getRaw(SHA_BYTES)));
    }

    void write(WireWriter out) {
        slots.write(out);
        out.putVar(sizeBytes).putRaw(HexFormat.of().parseHex(sha256));
    }
}
