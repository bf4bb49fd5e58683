package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;

/** Tells a {@link Pacing} of the work in steps. */
final class Meter {

    private static final int STEP_BYTES = 64 << 10;

    private final Pacing pacing;
    private long untoldBytes;

    Meter(Pacing pacing) {
        this.pacing = pacing;
    }

    void count(Key key, KvObject object) {
        count((long) key.bytes().length + object.sizeBytes());
    }

    void count(long bytes) {
        untoldBytes += bytes;
        if (untoldBytes >= STEP_BYTES) {
            tell();
        }
    }

    void tell() {
        if (!pacing.spend(untoldBytes)) {
            throw new BackupFailure(BackupFailure.Code.CANCELLED, "the work was cancelled");
        }
        untoldBytes = 0;
    }
}
