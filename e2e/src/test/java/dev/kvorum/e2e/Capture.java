package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A running tcpdump, which records the packets on loopback that go to or come from some nodes, and no others. */
final class Capture implements AutoCloseable {

    private final Path packets;
    private final Path log;
    private final Process tcpdump;

    Capture(Path directory, List<String> addresses) throws IOException {
        assertThat(addresses).as("an empty filter would record everything").isNotEmpty();
        packets = directory.resolve("packets.pcap");
        log = directory.resolve("tcpdump.txt");
        String filter = "host " + String.join(" or host ", addresses);
        tcpdump = new ProcessBuilder("tcpdump", "-i", "lo", "-p", "-n", "-U", "-B", "65536", "-w", "-", filter)
                .redirectOutput(packets.toFile())
                .redirectError(log.toFile())
                .start();
    }

    void awaitStart() {
        SecuredCluster.await()
                .until(() -> !tcpdump.isAlive() || Files.readString(log).contains("listening on"));
        assertThat(log).content().contains("listening on");
    }

    boolean contains(String text) throws IOException {
        return Files.readString(packets, StandardCharsets.ISO_8859_1).contains(text);
    }

    /** Ends the recording, and fails if it has gaps. */
    void stop() throws InterruptedException {
        tcpdump.destroy();
        tcpdump.waitFor();
        assertThat(log).content().contains("\n0 packets dropped by kernel");
    }

    /** How many of the recorded packets match this filter of tcpdump. */
    long count(String filter) {
        return Shell.run("tcpdump", "-n", "-q", "-r", packets.toString(), filter)
                .outOrFail()
                .lines()
                .count();
    }

    @Override
    public void close() {
        tcpdump.destroy();
    }
}
