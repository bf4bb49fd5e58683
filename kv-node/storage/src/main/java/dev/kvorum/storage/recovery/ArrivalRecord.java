package dev.kvorum.storage.recovery;

import dev.kvorum.storage.recovery.Arrival.FormerVolume;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an {@link Arrival} for the column family {@code meta}. The record exists only while the cluster has yet to
 * learn that this node has started over on an empty store. It identifies the replaced data as {@code [volume id, 16
 * bytes][start count u64]}, or is empty if they are unknown.
 */
public final class ArrivalRecord {

    private static final int VOLUME_BYTES = 16;

    private ArrivalRecord() {}

    public static byte[] anew(Optional<FormerVolume> former) {
        return former.map(ArrivalRecord::bytes).orElseGet(() -> new byte[0]);
    }

    public static Arrival read(byte @Nullable [] kept) {
        if (kept == null) {
            return new Arrival.Kept();
        }
        return new Arrival.Anew(kept.length == 0 ? Optional.empty() : Optional.of(former(ByteBuffer.wrap(kept))));
    }

    private static byte[] bytes(FormerVolume former) {
        return ByteBuffer.allocate(VOLUME_BYTES + Long.BYTES)
                .put(HexFormat.of().parseHex(former.volumeId()))
                .putLong(former.boot())
                .array();
    }

    private static FormerVolume former(ByteBuffer kept) {
        byte[] volume = new byte[VOLUME_BYTES];
        kept.get(volume);
        return new FormerVolume(HexFormat.of().formatHex(volume), kept.getLong());
    }
}
