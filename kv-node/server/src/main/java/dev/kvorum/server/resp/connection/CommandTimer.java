package dev.kvorum.server.resp.connection;

import dev.kvorum.core.node.connection.PendingReply;
import dev.kvorum.core.node.connection.ReplyQueue;
import dev.kvorum.server.metrics.CommandMeter;
import org.jspecify.annotations.Nullable;

/** Counts each command of a connection when its reply is written, with the time since the command was read. */
public final class CommandTimer {
    /** A reply that has to wait carries the row and the start of the present command along. */
    abstract static class TimedReply extends PendingReply {
        private final CommandTimer timer;
        private CommandMeter.@Nullable Row command;
        private long readNs;

        TimedReply(CommandTimer timer) {
            this.timer = timer;
        }

        final void enter(ReplyQueue queue) {
            command = timer.present;
            readNs = timer.startNs;
            timer.present = null;
            queue.add(this);
        }

        @Override
        protected final void onRemoved() {
            timer.count(command, readNs);
        }
    }

    private final CommandMeter meter;
    private CommandMeter.@Nullable Row present;
    private String lastName = "NULL";
    private long startNs;
    private boolean hasFailed;

    CommandTimer(CommandMeter meter) {
        this.meter = meter;
    }

    /** The command has passed its checks, and is about to run. */
    public void begin(String name, long readNs) {
        present = meter.command(name);
        lastName = name;
        startNs = readNs;
        hasFailed = false;
    }

    /** The command was refused. If it has begun, it counts as failed instead. */
    public void reject(String name) {
        if (present == null) {
            meter.command(name).add(CommandMeter.REJECTED, 1);
        }
    }

    /** The present command has worked only so long, and was blocked for the rest of its time. */
    public void worked(long tookNs) {
        startNs = System.nanoTime() - tookNs;
    }

    String lastName() {
        return lastName;
    }

    void onError(String line) {
        hasFailed = true;
        meter.error(line);
    }

    /** The present command has written or queued its reply. */
    void afterCommand() {
        count(present, startNs);
        present = null;
    }

    private void count(CommandMeter.@Nullable Row command, long sinceNs) {
        if (command != null) {
            command.called(System.nanoTime() - sinceNs);
            if (hasFailed) {
                command.add(CommandMeter.FAILED, 1);
            }
        }
        hasFailed = false;
    }
}
