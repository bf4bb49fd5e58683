package dev.kvorum.server.node;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/** Collects what the nodes of this JVM log, until it is closed. */
final class LoggedLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.kvorum");
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();

    LoggedLines() {
        start();
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(event.getFormattedMessage());
    }

    long count(String text) {
        return lines.stream().filter(line -> line.contains(text)).count();
    }

    boolean has(String text) {
        return count(text) > 0;
    }

    @Override
    public void close() {
        logger.detachAppender(this);
    }
}
