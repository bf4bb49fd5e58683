package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes opening these regular files hang, as on a mount that does not answer. Another process holds a write lease on
 * each, which the kernel honours for 45 s.
 */
final class HungFiles implements AutoCloseable {

    private static final String HOLDER = """
            import fcntl, os, signal, sys, time
            signal.signal(signal.SIGIO, signal.SIG_IGN)
            signal.alarm(40)
            files = [os.open(name, os.O_RDONLY) for name in sys.argv[1:]]
            for file in files:
                while True:
                    try:
                        fcntl.fcntl(file, fcntl.F_SETLEASE, fcntl.F_WRLCK)
                        break
                    except BlockingIOError:
                        time.sleep(0.01)
            while any(fcntl.fcntl(file, fcntl.F_GETLEASE) == fcntl.F_WRLCK for file in files):
                time.sleep(0.01)
            print("a reader waits for each file", flush=True)
            signal.pause()
            """;

    private final Process holder;

    HungFiles(List<Path> files) throws IOException {
        holder = Shell.of("python3", "-c", HOLDER)
                .arguments(files.stream().map(Path::toString).toArray(String[]::new))
                .startMerged();
    }

    static boolean isAvailable() {
        return Shell.has("python3");
    }

    void awaitReaders() throws IOException {
        assertThat(holder.inputReader().readLine()).isEqualTo("a reader waits for each file");
    }

    @Override
    public void close() {
        boolean hasHeld = holder.isAlive();
        holder.destroyForcibly();
        assertThat(hasHeld).as("whether the files hung until now").isTrue();
    }
}
