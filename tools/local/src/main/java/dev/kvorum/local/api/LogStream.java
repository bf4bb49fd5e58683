package dev.kvorum.local.api;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Sends the log file of a container to a client. If the client asked to follow the log, new lines are sent as they are
 * written, until the pod is deleted or its container restarts.
 */
final class LogStream implements Reply.Writing {

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Path file;
    private final long tailLines;
    private final BooleanSupplier goesOn;

    /** Follows the file for as long as {@code goesOn} holds. */
    LogStream(Path file, long tailLines, BooleanSupplier goesOn) {
        this.file = file;
        this.tailLines = tailLines;
        this.goesOn = goesOn;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException, InterruptedException {
        try (FileChannel channel = FileChannel.open(file)) {
            channel.position(start(channel));
            Object opened = identity();
            boolean last;
            do {
                // Stop following once the path names another file: the container has restarted and logs there.
                last = !goesOn.getAsBoolean() || !identity().equals(opened);
                Channels.newInputStream(channel).transferTo(out);
                out.flush();
                if (!last) {
                    Thread.sleep(PAUSE);
                }
            } while (!last);
        }
    }

    private Object identity() throws IOException {
        return String.valueOf(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    }

    /**
     * The file offset from which the log is sent: 0, or the start of the last {@code tailLines} lines if the client
     * asked for only those.
     */
    private long start(FileChannel channel) throws IOException {
        if (tailLines == Long.MAX_VALUE) {
            return 0;
        }
        long lines = 0;
        ByteBuffer one = ByteBuffer.allocate(1);
        for (long at = channel.size() - 2; at >= 0; at--) {
            channel.read(one.clear(), at);
            if (one.get(0) == '\n' && ++lines == tailLines) {
                return at + 1;
            }
        }
        return tailLines == 0 ? channel.size() : 0;
    }
}
