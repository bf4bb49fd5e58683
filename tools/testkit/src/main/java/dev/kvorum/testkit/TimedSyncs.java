package dev.kvorum.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Replaces each {@code fsync} and {@code fdatasync} of some processes by a fixed wait, and counts them. Nothing is
 * synced, so the time does not depend on this machine's disk, and the processes' data must be disposable. Unlike {@link
 * SlowSyncs}, it intercepts the system calls with seccomp, and so also reaches programs that bypass the C library, as
 * those in Go do. It needs gcc and Linux 5.19, but not root.
 */
public final class TimedSyncs implements AutoCloseable {

    private final Cleanup cleanup;
    private final Path counter;
    private final List<String> prefix;

    /** Fails if this machine cannot intercept syncs. */
    public TimedSyncs(Duration each) throws IOException {
        Path directory = Files.createTempDirectory("kvorum-syncs-").toAbsolutePath();
        cleanup = new Cleanup("rm -rf -- \"$1\"", directory.toString());
        counter = Files.write(directory.resolve("count"), new byte[Long.BYTES]);
        prefix = List.of(
                Gcc.compile("timed-syncs", directory).toString(),
                counter.toString(),
                Long.toString(TimeUnit.MICROSECONDS.convert(each)));
        Shell probe = Shell.of("true");
        wrap(probe.builder());
        Shell.Result result = probe.runWithin(Duration.ofMinutes(1));
        if (result.code() != 0) {
            close();
            throw new IOException("cannot delay syncs: " + result.both().strip());
        }
    }

    /**
     * Changes a command so that its syncs are timed. The process keeps its id. It is killed when the pipe to its
     * standard input is closed, so it does not outlive this JVM.
     */
    public ProcessBuilder wrap(ProcessBuilder command) {
        return command.command(
                Stream.concat(prefix.stream(), command.command().stream()).toArray(String[]::new));
    }

    /** The syncs that all wrapped processes have finished so far. */
    public long count() {
        try {
            return ByteBuffer.wrap(Files.readAllBytes(counter))
                    .order(ByteOrder.nativeOrder())
                    .getLong();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void close() {
        cleanup.close();
    }
}
