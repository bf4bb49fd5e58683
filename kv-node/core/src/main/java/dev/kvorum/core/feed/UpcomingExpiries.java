package dev.kvorum.core.feed;

import dev.kvorum.core.lane.WatchMessage.KeyState;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The earliest expiries among some keys. Later ones may be forgotten, and found again by a scan. */
final class UpcomingExpiries {
    private final Map<Key, KeyState> byKey = new HashMap<>();
    private final TreeSet<KeyState> byTime = new TreeSet<>(
            Comparator.comparingLong(KeyState::expiresAtMs).thenComparing(KeyState::key, Key.STORE_ORDER));
    private long forgottenMs = Long.MAX_VALUE;
    private int bytes;

    /** The revision, or an earlier one if that is needed to stay before the expiry. */
    static long before(long expiresAtMs, long revision) {
        return expiresAtMs > Hlc.millis(revision) ? revision : Hlc.next(expiresAtMs, 0) - 1;
    }

    int bytes() {
        return bytes;
    }

    /** The earliest expiry that was forgotten; {@link Long#MAX_VALUE} if there is none. */
    long forgottenMs() {
        return forgottenMs;
    }

    /** Called before a scan that will note the forgotten keys again. */
    void expectForgotten() {
        forgottenMs = Long.MAX_VALUE;
    }

    long firstMs() {
        return byTime.isEmpty()
                ? forgottenMs
                : Math.min(forgottenMs, byTime.first().expiresAtMs());
    }

    List<KeyState> due(long timeMs, int most) {
        return byTime.stream()
                .takeWhile(state -> state.expiresAtMs() <= timeMs)
                .limit(most)
                .toList();
    }

    boolean has(KeyState due) {
        return due.equals(byKey.get(due.key()));
    }

    void note(KeyState state) {
        KeyState known = byKey.get(state.key());
        if (known != null && known.revision() >= state.revision()) {
            return;
        }
        if (known != null) {
            remove(known);
        }
        if (state.expiresAtMs() != 0) {
            var bare = new KeyState(state.key(), state.revision(), state.expiresAtMs(), null);
            byKey.put(bare.key(), bare);
            byTime.add(bare);
            bytes += Feed.weight(bare);
        }
    }

    /** One expiry always stays, so that each scan leads to a deletion. */
    void trim(long mostBytes) {
        while (bytes > mostBytes && byTime.size() > 1) {
            forgottenMs = Math.min(forgottenMs, byTime.last().expiresAtMs());
            remove(byTime.last());
        }
    }

    void remove(KeyState state) {
        byKey.remove(state.key());
        byTime.remove(state);
        bytes -= Feed.weight(state);
    }
}
