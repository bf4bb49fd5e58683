package dev.kvorum.server.access;

import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The connections of one door on one event loop. It closes those that do not log in, and those whose login has been
 * revoked. Runs on the loop's thread.
 */
public final class Visitors {

    static final long LOGIN_MS = 10_000;
    static final int MAX_BEFORE_LOGIN = 1_024;

    private final AccessControl keeper;
    private final String door;
    private final Set<ConnectionAuth> open = new LinkedHashSet<>();

    /** Those that must log in, the oldest first, each with the time since when. */
    private final SequencedMap<ConnectionAuth, Long> beforeLogin = new LinkedHashMap<>();

    private final ClientCount plain = new ClientCount();
    private final ClientCount anonymous = new ClientCount();

    Visitors(AccessControl keeper, String door) {
        this.keeper = keeper;
        this.door = door;
    }

    /**
     * Watches a new connection until its channel closes.
     *
     * @param close ends the connection without waiting for the client; called on this loop
     */
    public ConnectionAuth enter(Channel channel, Runnable close) {
        ConnectionAuth visitor = new ConnectionAuth(keeper, this, channel, close);
        open.add(visitor);
        if (keeper.policy().isClosed()) {
            awaitLogin(visitor);
        }
        var _ = channel.closeFuture().addListener(gone -> leave(visitor));
        return visitor;
    }

    /** Must be called at least once a second. */
    public void sweep() {
        long nowMs = keeper.nowMs();
        List.copyOf(open).forEach(visitor -> visitor.sweep(nowMs));
        while (!beforeLogin.isEmpty() && nowMs - beforeLogin.firstEntry().getValue() >= LOGIN_MS) {
            expel(beforeLogin.firstEntry().getKey(), "login_timeout");
        }
        plain.publish((int) open.stream().filter(ConnectionAuth::isPlainClient).count(), nowMs);
        anonymous.publish(
                (int) open.stream()
                        .filter(each -> each.isAnonymousClient(nowMs))
                        .count(),
                nowMs);
        keeper.sweep();
    }

    String door() {
        return door;
    }

    int plain() {
        return plain.count();
    }

    int anonymous() {
        return anonymous.count();
    }

    void awaitLogin(ConnectionAuth visitor) {
        if (open.contains(visitor)) {
            beforeLogin.putIfAbsent(visitor, keeper.nowMs());
        }
        if (beforeLogin.size() > MAX_BEFORE_LOGIN) {
            expel(beforeLogin.firstEntry().getKey(), "too_many_before_login");
        }
    }

    void onAdmitted(ConnectionAuth visitor) {
        beforeLogin.remove(visitor);
    }

    void expel(ConnectionAuth visitor, String why) {
        leave(visitor);
        visitor.audit("connection", null, why);
        visitor.close();
    }

    private void leave(ConnectionAuth visitor) {
        beforeLogin.remove(visitor);
        if (!open.remove(visitor)) {
            return;
        }
        long nowMs = keeper.nowMs();
        if (visitor.isPlainClient()) {
            plain.onClosed(nowMs);
        }
        if (visitor.isAnonymousClient(nowMs)) {
            anonymous.onClosed(nowMs);
        }
    }
}
