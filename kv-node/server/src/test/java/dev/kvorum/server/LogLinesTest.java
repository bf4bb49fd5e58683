package dev.kvorum.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LogLinesTest {

    @Test
    void quotedTextCannotBeginALineOfTheLog() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        var out = (OutputStreamAppender<ILoggingEvent>) root.getAppender("out");
        var event = new LoggingEvent("", root, Level.WARN, "got {}", null, new Object[] {"a\r\nERROR \u001b[2J $1"});
        assertThat(new String(out.getEncoder().encode(event), UTF_8)).endsWith(": got a??ERROR ?[2J $1\n");
    }
}
