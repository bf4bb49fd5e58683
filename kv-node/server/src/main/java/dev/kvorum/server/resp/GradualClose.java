package dev.kvorum.server.resp;

import dev.kvorum.server.door.RespConnections.Report;
import dev.kvorum.server.json.CommandJson.CloseOrder;
import dev.kvorum.server.resp.connection.Acceptor;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.connection.RespLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Closes idle connections of one event loop at an even pace. It chooses only among those that were open when it was
 * made, so no client has to reconnect twice. Runs on the loop's thread.
 */
public final class GradualClose {

    private static final int LOOK_MS = 50;

    private final RespLoop loop;
    private final CloseOrder order;
    private final int connections;
    private final int candidates;
    private final List<RespConnection> left = new ArrayList<>();
    private final Promise<Report> ended = Promise.promise();
    private long begunMs;
    private int wanted;
    private int closed;

    public GradualClose(Acceptor acceptor, CloseOrder order) {
        this.loop = acceptor.loop();
        this.order = order;
        left.addAll(acceptor.connections());
        connections = left.size();
        left.removeIf(connection -> connection.client().routing().isByMap());
        candidates = left.size();
        Collections.shuffle(left);
    }

    public int candidates() {
        return candidates;
    }

    /** Closes up to this many of the candidates. */
    public Future<Report> run(int count) {
        wanted = count;
        begunMs = loop.nowMs();
        look();
        return ended.future();
    }

    private void look() {
        long nowMs = loop.nowMs();
        long passedMs = Math.min(order.withinMs(), nowMs - begunMs);
        long due = Math.min(wanted, 1 + wanted * passedMs / order.withinMs());
        left.removeIf(connection -> connection.machine().isClosed() || (closed < due && close(connection, nowMs)));
        int missing = Math.min(wanted - closed, left.size());
        if (missing == 0 || passedMs == order.withinMs()) {
            ended.complete(new Report(connections, connections - candidates, closed, missing));
        } else {
            loop.after(LOOK_MS, this::look);
        }
    }

    private boolean close(RespConnection connection, long nowMs) {
        boolean isIdle = connection.isIdleSince(nowMs - order.idleMs());
        if (isIdle) {
            connection.endWhenAnswered();
            closed++;
        }
        return isIdle;
    }
}
