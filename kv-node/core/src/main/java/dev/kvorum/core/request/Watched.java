package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.ExpiringHash;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;

/**
 * What {@code WATCH} saw of a key. A program runs only if its watched keys are unchanged.
 *
 * @param digest of the object; in a leader bucket it changes with the revision, except in a hash with expiring fields
 * @param sinceMs later writes of the key have no timestamp before this time, nor do fields expire before it
 */
public record Watched(Key key, long digest, boolean wasLive, long sinceMs) {

    private static final long ODD = 0x9E3779B97F4A7C15L;

    /** Notes the answer to a read of the key. */
    public static Watched of(Key key, ClientReply.Value read) {
        boolean isFromLeader = read.decidedHlc() != 0;
        boolean isLive = read.object().newest(read.nowHlcMs()) != null;
        long writtenMs = isFromLeader ? Hlc.millis(read.decidedHlc()) : read.nowHlcMs();
        long digest = isFromLeader ? lastChangeOf(read.object()) : read.object().digest();
        return new Watched(key, digest, isLive, isLive ? Math.min(writtenMs, read.nowHlcMs()) : writtenMs);
    }

    /** Each request that finds expired fields gives their hash a new revision, so its digest would never hold. */
    private static long lastChangeOf(KvObject object) {
        Sibling value = object.latest();
        return value != null && value.hasExpiringFields()
                ? ExpiringHash.changeId(value.value()) ^ (value.expiresAtMs() * ODD)
                : object.digest();
    }

    /**
     * Once the horizon has passed the watch, an absent key may have been written, deleted and removed meanwhile. The
     * caller must also look for stored fields that have expired after {@code sinceMs}, which may need pages.
     */
    public boolean isUnchanged(KvObject object, long nowMs, long horizonMs) {
        return wasLive == (object.newest(nowMs) != null)
                && (object.isAbsent()
                        ? horizonMs <= sinceMs
                        : object.digest() == digest || lastChangeOf(object) == digest);
    }
}
