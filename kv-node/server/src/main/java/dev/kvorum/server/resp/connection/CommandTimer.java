package dev.kvorum.server.resp.connection;

import dev.kvorum.server.metrics.CommandMeter;
import org.jspecify.annotations.Nullable;

/**
 * Counts each command of a connection when its reply is written, with the time since the command was read. A reply that
 * has to wait carries its command's row and start along.
 */
public final class CommandTimer {

    private final RespConnection connection;
    private CommandMeter.@Nullable Row present;
    private String lastName = "NULL";
    private long startNs;
    private boolean hasFailed;

    CommandTimer(RespConnection connection) {
        this.connection = connection;
    }

    /** The command has passed its checks, and is about to run. */
    public void begin(String name) {
        present = connection.loop().commandMeter().command(name);
        lastName = name;
        startNs = connection.turnNs();
        hasFailed = false;
    }

    /** The command was refused. If it has begun, it counts as failed instead. */
    public void reject(String name) {
        if (present == null) {
            connection.loop().commandMeter().command(name).add(CommandMeter.REJECTED, 1);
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
        connection.loop().commandMeter().error(line);
    }

    void onQueued(PendingReply reply) {
        reply.command = present;
        reply.readNs = startNs;
        present = null;
    }

    void onWritten(PendingReply reply) {
        count(reply.command, reply.readNs);
    }

    /** A command that holds the connection queues its reply later. */
    void afterCommand() {
        if (!connection.listening().holds()) {
            count(present, startNs);
            present = null;
        }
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
