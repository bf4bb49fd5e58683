package dev.kvorum.benchmarks.servers;

import dev.kvorum.testkit.Cleanup;
import dev.kvorum.testkit.Shell;
import dev.kvorum.testkit.SlowLinks;
import dev.kvorum.testkit.TimedSyncs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Puts each server of one cluster into a zone of its own, with a network volume: their packets to each other are
 * delayed, and their syncs take a fixed time. Both happen in the kernel's interfaces, so all stores are treated alike.
 * Clients' packets are not delayed. If the bench is killed, the servers, their files and the firewall rules still go.
 */
public final class Zones implements AutoCloseable {

    /** The time of a round trip between two servers, and of a sync. */
    public record Delays(Duration roundTrip, Duration sync) {}

    /** The syncs of all servers, and the bytes of the packets between them. */
    public record Counts(long syncs, long bytes) {

        public Counts since(Counts before) {
            return new Counts(syncs - before.syncs, bytes - before.bytes);
        }
    }

    private final TimedSyncs syncs;
    private final SlowLinks links;
    private final Cleanup files;

    /**
     * @param directory the servers' files
     * @param network see {@link SlowLinks#SlowLinks}, also for the ports
     */
    Zones(Delays delays, Path directory, String network, int... ports) {
        requireTools(System.getProperty("user.name"), Shell::has);
        // The servers are killed at the same moment, and may create a file during the first attempt.
        files = new Cleanup("rm -rf -- \"$1\" 2>/dev/null || { sleep 1; rm -rf -- \"$1\"; }", directory.toString());
        try {
            syncs = new TimedSyncs(delays.sync());
            links = new SlowLinks(network, ports);
        } catch (IOException | AssertionError failed) {
            throw new IllegalStateException("cannot simulate zones: " + failed.getMessage(), failed);
        }
        links.delay(delays.roundTrip());
    }

    static void requireTools(String user, Predicate<String> isOnPath) {
        if (!user.equals("root")) {
            throw new IllegalStateException("simulating zones needs root, to delay packets on loopback with iptables");
        }
        for (String tool : List.of("gcc", "iptables", "setsid")) {
            if (!isOnPath.test(tool)) {
                throw new IllegalStateException("simulating zones needs " + tool
                        + " on the PATH (Debian: gcc, libc6-dev, iptables and util-linux)");
            }
        }
    }

    ProcessBuilder wrap(ProcessBuilder server) {
        return syncs.wrap(server);
    }

    Counts counts() {
        return new Counts(syncs.count(), links.bytes());
    }

    /** Call it after the servers have ended. */
    @Override
    public void close() {
        try (var _ = files;
                var _ = syncs) {
            links.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
