package dev.kvorum.core.wire;

import java.util.HashMap;
import java.util.Map;

/**
 * The receiving end of the {@link SentTexts} of all event loops that write to one link. Only their numbers lead to
 * these texts, so no client can find one here. Not thread-safe.
 */
public final class ReceivedTexts {

    /** Only the eight loops that can have a lane send texts. */
    private static final int MAX_BYTES = 8 * SentTexts.MAX_ROOM_BYTES;

    private final Map<Long, byte[]> byNumber = new HashMap<>(0);
    private long keptBytes;

    long keptBytes() {
        return keptBytes;
    }

    /** A number is never used for a second text, so a lost frame leads to an exception, and not to a wrong script. */
    byte[] read(WireReader in) {
        long written = in.getVar();
        long number = written >>> 1;
        if ((written & SentTexts.IS_NEW) != 0) {
            in.getList(1, WireReader::getVar).forEach(this::forget);
            keep(number, in.getBytes());
        }
        byte[] text = byNumber.get(number);
        if (text == null) {
            throw new MalformedException("text " + number + " has not arrived on this link");
        }
        return text;
    }

    private void keep(long number, byte[] text) {
        forget(number);
        if (keptBytes + text.length + SentTexts.ENTRY_BYTES > MAX_BYTES) {
            throw new MalformedException("more than " + MAX_BYTES + " bytes of texts on one link");
        }
        byNumber.put(number, text);
        keptBytes += text.length + SentTexts.ENTRY_BYTES;
    }

    private void forget(long number) {
        byte[] text = byNumber.remove(number);
        keptBytes -= text == null ? 0 : text.length + SentTexts.ENTRY_BYTES;
    }
}
