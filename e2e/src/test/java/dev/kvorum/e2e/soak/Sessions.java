package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;

/** Writes ever new keys that expire. The nodes must remove them, or their disks would grow. */
final class Sessions implements Application {

    private static final long LIFE_MS = 20_000;

    /** The nodes judge an expiry by the cluster's clock, which may differ a little from this one. */
    private static final long CLOCK_MS = 1_000;

    private static final Values VALUES = new Values(4_000);

    private record Session(String key, long sentMs, long acknowledgedMs) {}

    private final Deque<Session> unread = new ArrayDeque<>();
    private final Deque<Session> expiring = new ArrayDeque<>();
    private long count;

    @Override
    public boolean step(RoamingClient client, SplittableRandom random) {
        long nowMs = System.currentTimeMillis();
        if (!expiring.isEmpty() && nowMs > expiring.getFirst().acknowledgedMs + LIFE_MS + CLOCK_MS) {
            check(client, expiring.getFirst());
            expiring.removeFirst();
        } else if (!unread.isEmpty() && nowMs > unread.getFirst().sentMs + LIFE_MS / 2) {
            check(client, unread.getFirst());
            expiring.add(unread.removeFirst());
        } else {
            String key = "session:" + ++count;
            client.call("SET", key, VALUES.of(key, 1), "PX", Long.toString(LIFE_MS));
            unread.add(new Session(key, nowMs, System.currentTimeMillis()));
        }
        return true;
    }

    @Override
    public void verify(RoamingClient client) {
        unread.forEach(session -> check(client, session));
        expiring.forEach(session -> check(client, session));
    }

    private static void check(RoamingClient client, Session session) {
        long sentMs = System.currentTimeMillis();
        long version = VALUES.versionIn(client.call("GET", session.key), session.key);
        if (version == Versions.ABSENT) {
            assertThat(System.currentTimeMillis() - session.sentMs)
                    .as("the age at which %s is gone", session.key)
                    .isGreaterThan(LIFE_MS - CLOCK_MS);
        } else {
            assertThat(sentMs - session.acknowledgedMs)
                    .as("the age at which %s still exists", session.key)
                    .isLessThan(LIFE_MS + CLOCK_MS);
        }
    }
}
