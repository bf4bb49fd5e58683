package dev.kvorum.server.door;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/** Collects what the nodes of this JVM log, until it is closed. */
public final class LoggedLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger;
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();

    public LoggedLines() {
        this("dev.kvorum");
    }

    public LoggedLines(String loggerName) {
        logger = (Logger) LoggerFactory.getLogger(loggerName);
        start();
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(event.getFormattedMessage());
    }

    public long count(String text) {
        return lines.stream().filter(line -> line.contains(text)).count();
    }

    public boolean has(String text) {
        return count(text) > 0;
    }

    public List<String> all() {
        return List.copyOf(lines);
    }

    /** Action, bucket and outcome of each line of this user in the audit log, which tests share. */
    public List<String> auditOf(String user) {
        return lines.stream()
                .map(JsonObject::new)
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
