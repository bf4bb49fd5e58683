package dev.kvorum.server.resp.tools.monitor;

import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.wire.Reply;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;

/** {@code MONITOR}, and the node's part in the monitors of other nodes. Called on a connection's event loop. */
public final class Monitors {

    static final String TOO_MANY = "BUSY overloaded too many clients use MONITOR";

    private static final int MAX_MONITORS = 64;

    private final Inquiries inquiries;
    private final Taps taps;
    private final Map<Feed.Source, Feed> feeds = new HashMap<>();

    public Monitors(NodeView node, Inquiries inquiries) {
        this.inquiries = inquiries;
        this.taps = new Taps(node, inquiries);
        inquiries.serve(
                Topic.MONITORED_COMMANDS,
                in -> Future.succeededFuture(
                        Inquiries.bytes(taps.take(in.getLong(), in.getText(), (int) in.getVar())::write)));
    }

    /** Shows the monitors a command that is about to run. */
    public void onCommand(RespConnection connection, Command command, Arguments arguments) {
        taps.onCommand(connection, command, arguments);
    }

    public void monitor(RespConnection connection, Arguments arguments) {
        if (connection.listening().isMonitor()) {
            connection.reply(Reply.OK);
            return;
        }
        var source = new Feed.Source(connection.admission().userName(), Scope.of(connection));
        connection.listening().runAlone(() -> {
            Monitor monitor = new Monitor(connection);
            inquiries.execute(() -> add(source, monitor));
        });
    }

    private void add(Feed.Source source, Monitor monitor) {
        if (feeds.values().stream().mapToInt(Feed::size).sum() >= MAX_MONITORS) {
            monitor.refuse(TOO_MANY);
        } else {
            feeds.computeIfAbsent(source, _ -> new Feed(source, inquiries, taps, () -> feeds.remove(source)))
                    .add(monitor);
        }
    }
}
