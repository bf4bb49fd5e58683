package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;

/**
 * What {@code WATCH} saw of a key. A program runs only if its watched keys are unchanged.
 *
 * @param digest of the object; in a leader bucket it changes with the revision
 * @param sinceMs later writes of the key have no timestamp before this time
 */
public record Watched(Key key, long digest, boolean wasLive, long sinceMs) {

    /** Notes the answer to a read of the key. */
    public static Watched of(Key key, ClientReply.Value read) {
        long sinceMs = read.decidedHlc() == 0 ? read.nowHlcMs() : Hlc.millis(read.decidedHlc());
        return new Watched(key, read.object().digest(), read.object().newest(read.nowHlcMs()) != null, sinceMs);
    }

    /** Once the horizon has passed the watch, an absent key may have been written, deleted and removed meanwhile. */
    public boolean isUnchanged(KvObject object, long nowMs, long horizonMs) {
        return wasLive == (object.newest(nowMs) != null)
                && (object.isAbsent() ? horizonMs <= sinceMs : object.digest() == digest);
    }
}
