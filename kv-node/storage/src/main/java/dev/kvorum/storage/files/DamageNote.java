package dev.kvorum.storage.files;

import dev.kvorum.storage.files.Starts.Trust;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads and writes the file {@code damage}, which says why the data in this directory must not be used again. Without
 * it the next open could miss the damage, because an open reads only a part of the data. The file {@code starts} has a
 * flag for the same fact, so the data stay unused even if this file is lost or damaged.
 */
public final class DamageNote {

    private DamageNote() {}

    /** The damage that an earlier process recorded. */
    public static Optional<Damage> read(StoreFiles files, Starts starts) throws IOException {
        Optional<byte[]> note = DurableFiles.read(files.damage());
        if (note.isEmpty()) {
            return starts.trust() == Trust.FORSAKEN ? Optional.of(unreadable("missing")) : Optional.empty();
        }
        String[] lines = new String(note.get(), StandardCharsets.UTF_8).split("\n", 2);
        boolean whole = lines.length == 2 && !lines[0].isBlank() && !lines[1].isBlank();
        return Optional.of(whole ? new Damage(lines[0], lines[1]) : unreadable("damaged"));
    }

    /** Records damage, durably on return. If damage was recorded before, the earlier note stays. */
    static void write(StoreFiles files, Damage damage) throws IOException {
        if (!DurableFiles.exists(files.damage())) {
            byte[] text = (damage.file() + "\n" + damage.what()).getBytes(StandardCharsets.UTF_8);
            DurableFiles.replace(files.damage(), ByteBuffer.wrap(text));
        }
    }

    private static Damage unreadable(String how) {
        return new Damage(StoreFiles.DAMAGE, "is " + how + "; it recorded damage to this volume");
    }
}
