package dev.kvorum.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Measures {@link SlowLinks}, {@link SlowSyncs} and {@link TimedSyncs}. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DelaysIT {

    private static final String HOST = "127.254.254.1";
    private static final Duration DELAY = Duration.ofMillis(40);
    private static final Duration TOLERANCE = Duration.ofMillis(15);
    private static final int HANG_MS = 200;

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void roundTripsTakeTheirDelayAndNoRuleIsLeft() throws Exception {
        assumeTrue(SlowLinks.isAvailable(), "this needs root, iptables and gcc");
        try (var listener = new ServerSocket(0, 1, InetAddress.ofLiteral(HOST));
                var client = new Socket(HOST, listener.getLocalPort());
                var server = listener.accept();
                var udp = new DatagramSocket(0, listener.getInetAddress())) {
            Callable<?> roundTrip = () -> pass(client, server) + pass(server, client);
            try (var links = new SlowLinks(HOST, listener.getLocalPort(), udp.getLocalPort())) {
                links.delay(DELAY);
                assertTakes(DELAY, roundTrip);
                assertTakes(DELAY.dividedBy(2), () -> passToItself(udp));

                links.hang();
                server.setSoTimeout(HANG_MS);
                assertThatThrownBy(roundTrip::call).isInstanceOf(SocketTimeoutException.class);
                server.setSoTimeout(0);
                links.delay(Duration.ofMillis(1));
                assertThat(server.getInputStream().read()).isOne();
                assertTakes(Duration.ofMillis(1), roundTrip);
                links.hang();
            }
            assertTakes(Duration.ZERO, roundTrip);
            assertThat(Shell.run("iptables", "-w", "-t", "mangle", "-S").orFail())
                    .doesNotContain("ports " + listener.getLocalPort() + ",");
        }
    }

    @Test
    void syncsTakeTheDelayOfTheirProcessAndHangUntilItIsHealed(@TempDir Path directory) throws Exception {
        assumeTrue(SlowSyncs.isAvailable(), "this needs gcc");
        try (var syncs = new SlowSyncs()) {
            Process process = Shell.java(Syncer.class)
                    .in(directory)
                    .environment(Map.of("LD_PRELOAD", syncs.library().toString()))
                    .start();
            try (var _ = process.getOutputStream()) {
                syncs.delayAll(DELAY);
                syncs.hang(ProcessHandle.current().pid());
                assertTakes(DELAY, () -> sync(process, Syncer.FSYNC));
                assertTakes(DELAY, () -> sync(process, Syncer.FDATASYNC));
                syncs.delay(process.pid(), Duration.ofMillis(2));
                assertTakes(Duration.ofMillis(2), () -> sync(process, Syncer.FSYNC));

                syncs.hang(process.pid());
                var hung = new FutureTask<>(() -> sync(process, Syncer.FSYNC));
                assertThat(Thread.ofPlatform().start(hung).join(Duration.ofMillis(HANG_MS)))
                        .isFalse();
                syncs.heal(process.pid());
                assertThat(hung.get()).isEqualTo(Syncer.FSYNC);
                assertTakes(DELAY, () -> sync(process, Syncer.FSYNC));
            }
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void withoutPortsOnlyPacketsWithinTheNetworkAreDelayedAndCounted() throws Exception {
        assumeTrue(SlowLinks.isAvailable(), "this needs root, iptables and gcc");
        InetAddress host = InetAddress.ofLiteral("127.254.253.1");
        try (var listener = new ServerSocket(0, 1, host);
                var peer = new Socket(host, listener.getLocalPort(), InetAddress.ofLiteral("127.254.253.2"), 0);
                var fromPeer = listener.accept();
                var client = new Socket(host, listener.getLocalPort(), InetAddress.ofLiteral(HOST), 0);
                var fromClient = listener.accept();
                var udp = new DatagramSocket(0, host);
                var links = new SlowLinks("127.254.253.0/24")) {
            links.delay(DELAY);
            assertTakes(Duration.ZERO, () -> pass(client, fromClient) + pass(fromClient, client));
            assertThat(links.bytes()).isZero();

            passToItself(udp);
            assertThat(links.bytes()).as("one byte, with headers of IP and UDP").isEqualTo(1 + 20 + 8);
            peer.getOutputStream().write(new byte[20_000]);
            fromPeer.getInputStream().readNBytes(20_000);
            assertThat(links.bytes()).isBetween(20_000L, 21_000L);
            assertTakes(DELAY, () -> pass(peer, fromPeer) + pass(fromPeer, peer));
        }
    }

    @Test
    void timedSyncsTakeTheirTimeAndAreCounted(@TempDir Path directory) throws Exception {
        assumeTrue(SlowSyncs.isAvailable(), "this needs gcc");
        try (var syncs = new TimedSyncs(DELAY)) {
            Process process =
                    syncs.wrap(Shell.java(Syncer.class).in(directory).builder()).start();
            try (var _ = process.getOutputStream()) {
                assertThat(sync(process, Syncer.FSYNC)).isEqualTo(Syncer.FSYNC);
                assertThat(sync(process, Syncer.FDATASYNC)).isEqualTo(Syncer.FDATASYNC);
                assertThat(syncs.count()).isEqualTo(2);
                assertTakes(DELAY, () -> sync(process, Syncer.FSYNC));
                assertTakes(DELAY, () -> sync(process, Syncer.FDATASYNC));
            }
        }
    }

    @Test
    void aProcessWithTimedSyncsIsKilledWhenItsInputCloses() throws Exception {
        assumeTrue(SlowSyncs.isAvailable(), "this needs gcc");
        try (var syncs = new TimedSyncs(DELAY)) {
            Process process =
                    syncs.wrap(new ProcessBuilder(List.of("sleep", "100"))).start();
            process.getOutputStream().close();

            assertThat(process.waitFor()).as("the exit code of SIGKILL").isEqualTo(128 + 9);
        }
    }

    /** No attempt may be faster. A busy machine makes some slower, so it waits for three within the tolerance. */
    private static void assertTakes(Duration expected, Callable<?> action) throws Exception {
        int punctual = 0;
        for (int attempt = 0; attempt < 300 && punctual < 3; attempt++) {
            long begunNs = System.nanoTime();
            action.call();
            Duration took = Duration.ofNanos(System.nanoTime() - begunNs);
            assertThat(took).isGreaterThanOrEqualTo(expected);
            punctual += took.compareTo(expected.plus(TOLERANCE)) < 0 ? 1 : 0;
        }
        assertThat(punctual).as("the attempts that took about %s", expected).isEqualTo(3);
    }

    private static int pass(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(1);
        return to.getInputStream().read();
    }

    private static DatagramPacket passToItself(DatagramSocket socket) throws IOException {
        var packet = new DatagramPacket(new byte[1], 1, socket.getLocalSocketAddress());
        socket.send(packet);
        socket.receive(packet);
        return packet;
    }

    private static int sync(Process syncer, int call) throws IOException {
        syncer.getOutputStream().write(call);
        syncer.getOutputStream().flush();
        return syncer.getInputStream().read();
    }

    /** Syncs its directory for each byte of its input, and then echoes the byte. */
    static final class Syncer {
        static final int FSYNC = 1;
        static final int FDATASYNC = 2;

        private Syncer() {}

        public static void main(String[] arguments) throws IOException {
            try (var file = FileChannel.open(Path.of("."))) {
                for (int call = System.in.read(); call >= 0; call = System.in.read()) {
                    file.force(call == FSYNC);
                    System.out.write(call);
                    System.out.flush();
                }
            }
        }
    }
}
