package dev.kvorum.server.door;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.kvorum.server.access.AccessControl;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/** Collects the audit log of this JVM. Tests that run at the same time tell their lines apart by the user. */
public final class AuditLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    private final Logger logger = (Logger) LoggerFactory.getLogger(AccessControl.AUDIT_LOGGER);
    private final Queue<JsonObject> lines = new ConcurrentLinkedQueue<>();

    public AuditLines() {
        start();
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(new JsonObject(event.getFormattedMessage()));
    }

    /** Action, bucket and outcome of each line of this user. */
    public List<String> of(String user) {
        return lines.stream()
                .filter(line -> user.equals(line.getString("user")))
                .map(line ->
                        line.getString("action") + " " + line.getString("bucket") + " " + line.getString("outcome"))
                .toList();
    }

    @Override
    public void close() {
        logger.detachAppender(this);
    }
}
