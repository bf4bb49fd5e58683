package dev.kvorum.server.keyring;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs failures that anybody on the network can cause, in at most one line a minute. For any thread. */
public final class FailureLog {

    private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);
    private static final long QUIET_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_CHARS = 300;

    private final String subject;
    private long quietUntilNs = System.nanoTime();
    private long unlogged;

    FailureLog(String subject) {
        this.subject = subject;
    }

    public synchronized void add(@Nullable Object address, String why) {
        long nowNs = System.nanoTime();
        if (nowNs - quietUntilNs < 0) {
            unlogged++;
            return;
        }
        String others = unlogged == 0 ? "" : " (and " + unlogged + " times since the last such line)";
        LOG.warn("{} {} failed{}: {}", subject, address, others, why.substring(0, Math.min(why.length(), MAX_CHARS)));
        quietUntilNs = nowNs + QUIET_NS;
        unlogged = 0;
    }
}
