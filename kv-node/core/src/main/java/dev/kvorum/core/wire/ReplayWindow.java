package dev.kvorum.core.wire;

import java.util.Arrays;

/**
 * Remembers which forwarded requests of one sender have arrived, like IPsec's anti-replay window (RFC 4303 §3.4.3): the
 * highest number, and one bit for each of the {@value #WIDTH} before it. Older numbers count as repeated.
 */
public final class ReplayWindow {

    private static final int WIDTH = 8_192;

    private final long[] bits = new long[WIDTH / 64];
    private long session;
    private long formerSession;
    private long newest;

    /** Whether the request with this number arrives for the first time. From now on the number counts as repeated. */
    public boolean take(long senderSession, long id) {
        if (senderSession == formerSession) {
            return false;
        }
        if (senderSession != session) {
            restart(senderSession, id);
        }
        if (id > newest) {
            advance(id);
        } else if (newest - id >= WIDTH || isSet(id)) {
            return false;
        }
        set(id);
        return true;
    }

    private void restart(long senderSession, long id) {
        formerSession = session;
        session = senderSession;
        newest = Math.max(0, id - 1);
        Arrays.fill(bits, 0);
    }

    private void advance(long id) {
        if (id - newest >= WIDTH) {
            Arrays.fill(bits, 0);
        } else {
            for (long skipped = newest + 1; skipped <= id; skipped++) {
                bits[word(skipped)] &= ~bit(skipped);
            }
        }
        newest = id;
    }

    private boolean isSet(long id) {
        return (bits[word(id)] & bit(id)) != 0;
    }

    private void set(long id) {
        bits[word(id)] |= bit(id);
    }

    private static int word(long id) {
        return (int) (id % WIDTH) >>> 6;
    }

    private static long bit(long id) {
        return 1L << (id & 63);
    }
}
