package dev.kvorum.server.resp.tools.monitor;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.User;
import dev.kvorum.server.access.Verdict;
import dev.kvorum.server.resp.connection.Listening;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.wire.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One connection that has sent {@code MONITOR}. Its feed calls it, and it goes on on the connection's event loop. */
final class Monitor {

    static final String REVOKED = "NOPERM forbidden the user of this monitor has changed, or may no longer read";

    /** The heap that a line takes beside its characters. */
    private static final int LINE_BYTES = 48;

    private final RespConnection connection;
    private final String user;
    private final @Nullable String bucket;
    private volatile boolean hasStopped;
    private boolean hasBegun;
    private long untold;

    Monitor(RespConnection connection) {
        this.connection = connection;
        this.user = connection.admission().userName();
        this.bucket = connection.choices().bucketName();
        connection.listening().becomeMonitor(() -> hasStopped = true);
    }

    boolean hasStopped() {
        return hasStopped;
    }

    /** The first call shows that all nodes collect commands, and only answers {@code MONITOR}. */
    void show(List<String> lines, long dropped) {
        onOwnLoop(() -> {
            if (!mayRead()) {
                connection.admission().visitor().audit("monitor", bucket, "forbidden");
                end(REVOKED);
            } else if (hasBegun) {
                push(lines, dropped);
            } else {
                hasBegun = true;
                connection.listening().end(Reply.OK);
            }
        });
    }

    void refuse(String error) {
        onOwnLoop(() -> end(error));
    }

    private void push(List<String> lines, long dropped) {
        Listening listening = connection.listening();
        untold += dropped;
        if (lines.isEmpty() && untold == 0) {
            return;
        }
        List<String> notice = untold == 0 ? List.of() : List.of(MonitorLine.dropped(untold));
        int bytes = LINE_BYTES
                + lines.stream().mapToInt(line -> line.length() + LINE_BYTES).sum();
        Reply all = new Reply.Sized(bytes, out -> {
            lines.forEach(out::simple);
            notice.forEach(out::simple);
        });
        untold = !listening.isBehind() && listening.push(all) ? 0 : untold + lines.size();
    }

    private boolean mayRead() {
        if (connection.admission().visitor().verdict() != Verdict.ADMITTED
                || !connection.admission().userName().equals(user)) {
            return false;
        }
        User present = connection.admission().visitor().user();
        return present == null
                || (bucket != null
                        && !present.rights().prefixes(Access.READ, bucket).isEmpty());
    }

    private void end(String error) {
        connection.listening().stopMonitor();
        if (hasBegun) {
            connection.refuseAndEnd(error);
        } else {
            connection.listening().end(Reply.error(error));
        }
    }

    private void onOwnLoop(Runnable task) {
        Inquiries.execute(connection.loop().context(), () -> {
            try {
                if (!hasStopped) {
                    task.run();
                }
            } catch (Throwable bug) {
                connection.fail(bug);
            }
        });
    }
}
