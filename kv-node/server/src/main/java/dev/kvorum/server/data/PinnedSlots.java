package dev.kvorum.server.data;

import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.transfer.SlotExport;
import java.io.IOException;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Reads the same kind of snapshot as a backup or an export does. Its readers take turns, because it has one cursor. */
record PinnedSlots(SlotExport export) implements WorkerTask.Pin {

    @Override
    public synchronized @Nullable KvObject read(Key key) {
        try {
            return key.equals(export.seek(key.slot(), key.bucket(), key.bytes())) ? export.object() : KvObject.ABSENT;
        } catch (IOException | MalformedException _) {
            return null;
        }
    }

    @Override
    public synchronized boolean list(int slot, Key from, BiPredicate<Key, KvObject> visitor) {
        try {
            Key key = export.seek(slot, from.bucket(), from.bytes());
            while (key != null
                    && key.slot() == slot
                    && key.bucket() == from.bucket()
                    && visitor.test(key, export.object())) {
                key = export.nextKey();
            }
            return true;
        } catch (IOException | MalformedException _) {
            return false;
        }
    }

    @Override
    public void close() {
        export.close();
    }
}
