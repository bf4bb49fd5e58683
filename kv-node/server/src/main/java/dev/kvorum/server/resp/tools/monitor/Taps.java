package dev.kvorum.server.resp.tools.monitor;

import dev.kvorum.core.access.Account;
import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.thread.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Collects this node's commands for the monitors of all nodes. A tap keeps the lines that one {@link Feed} has yet to
 * fetch, and only counts those for which it has no room. It ends when its feed has stopped asking.
 */
final class Taps {

    private static final int MAX_TAPS = 32;
    private static final int LEASE_MS = 3_000;

    /** What all taps of all nodes may hold. */
    private static final int MAX_BYTES = 512 << 10;

    /**
     * What a feed has fetched.
     *
     * @param seen how many commands the tap has had since it began, which also reveals the lines of a lost answer
     */
    record Lines(long seen, List<String> lines) {

        void write(WireWriter out) {
            out.putVar(seen).putVar(lines.size());
            lines.forEach(out::putText);
        }

        static Lines read(WireReader in) {
            return new Lines(in.getVar(), in.getList(1, WireReader::getText));
        }
    }

    private static final class Tap {
        volatile Viewer viewer;
        long untilMs;
        private List<String> lines = new ArrayList<>();
        private long seen;
        private int roomBytes;

        Tap(Viewer viewer) {
            this.viewer = viewer;
        }

        synchronized void add(Supplier<String> line) {
            seen++;
            if (roomBytes > 0) {
                lines.add(line.get());
                roomBytes -= lines.getLast().length();
            }
        }

        /** Lines that were collected under other permissions are dropped. */
        synchronized Lines take(Viewer present, int nextRoomBytes) {
            Lines taken = new Lines(seen, present.equals(viewer) ? lines : List.of());
            viewer = present;
            lines = new ArrayList<>();
            roomBytes = nextRoomBytes;
            return taken;
        }
    }

    private final NodeView node;
    private final Inquiries inquiries;
    private final Map<Long, Tap> byFeed = new HashMap<>();
    private volatile List<Tap> open = List.of();

    Taps(NodeView node, Inquiries inquiries) {
        this.node = node;
        this.inquiries = inquiries;
    }

    /** Called on the connection's event loop, for each command. */
    void onCommand(RespConnection connection, Command command, Arguments arguments) {
        List<Tap> taps = open;
        if (taps.isEmpty()) {
            return;
        }
        CurrentRing founded = node.founded();
        CurrentRing.Bucket bucket =
                founded == null ? null : connection.choices().bucket(founded);
        for (Tap tap : taps) {
            if (tap.viewer.maySee(connection, bucket, command, arguments)) {
                tap.add(() ->
                        MonitorLine.of(connection.choices().databaseNumber(bucket), connection, command, arguments));
            }
        }
    }

    /** Empties the tap of a feed that asks so many nodes, and opens it if need be. Throws a {@link Refusal}. */
    Lines take(long feed, String user, int nodes) {
        Viewer viewer = viewer(user);
        Tap tap = byFeed.get(feed);
        if (tap == null) {
            if (byFeed.size() >= MAX_TAPS) {
                throw new Refusal(Monitors.TOO_MANY);
            }
            tap = new Tap(viewer);
            byFeed.put(feed, tap);
            inquiries.after(LEASE_MS, () -> closeIfUnused(feed));
        }
        tap.untilMs = Clock.nowMs() + LEASE_MS;
        Lines lines = tap.take(viewer, Math.max(1, MAX_BYTES / Math.max(1, nodes) / byFeed.size()));
        open = List.copyOf(byFeed.values());
        return lines;
    }

    void close(long feed) {
        byFeed.remove(feed);
        open = List.copyOf(byFeed.values());
    }

    private void closeIfUnused(long feed) {
        Tap tap = byFeed.get(feed);
        long leftMs = tap == null ? 0 : tap.untilMs - Clock.nowMs();
        if (leftMs > 0) {
            inquiries.after(leftMs, () -> closeIfUnused(feed));
        } else {
            close(feed);
        }
    }

    private Viewer viewer(String user) {
        if (user.equals(User.ANY_NAME)) {
            return new Viewer(user, null);
        }
        Users users = node.users();
        Account account = users == null ? null : users.account(user);
        if (account == null) {
            throw new Refusal(Monitor.REVOKED);
        }
        return new Viewer(user, account.user().rights());
    }
}
