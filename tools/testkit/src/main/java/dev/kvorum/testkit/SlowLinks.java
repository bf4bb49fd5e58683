package dev.kvorum.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Delays the TCP and UDP packets to and from some ports on loopback, as the distance between zones does. Not every
 * kernel has netem, so the packets wait in a netfilter queue. It needs root, iptables and gcc.
 */
public final class SlowLinks implements AutoCloseable {

    private final List<Cleanup> rules = new ArrayList<>();
    private final Process queue;
    private Duration roundTrip = Duration.ZERO;

    /**
     * Begins without a delay.
     *
     * @param network the nodes' addresses, such as {@code 127.1.0.0/16} or {@code 127.0.0.1}
     * @param ports up to 15 ports on which the nodes listen for each other. Without any, all packets between two
     *     addresses of the network are delayed, which suits nodes that have one port for clients and for each other.
     */
    public SlowLinks(String network, int... ports) throws IOException {
        if (!network.matches("127(\\.\\d+){3}(/([89]|\\d\\d))?")) {
            throw new IllegalArgumentException(network + " is not on loopback");
        }
        Path directory = Files.createTempDirectory("kvorum-links-");
        try {
            queue = Shell.of(Gcc.compile("slow-links", directory).toString()).start();
        } finally {
            Directories.delete(directory);
        }
        try {
            String number = answer();
            for (String match : matches(network, ports)) {
                add("POSTROUTING -t mangle -w -o lo " + match + " -j NFQUEUE --queue-bypass --queue-num " + number);
            }
        } catch (IOException | RuntimeException | AssertionError failed) {
            close();
            throw failed;
        }
    }

    private static List<String> matches(String network, int... ports) {
        if (ports.length == 0) {
            return List.of("-s " + network + " -d " + network);
        }
        String list = IntStream.of(ports).mapToObj(Integer::toString).collect(Collectors.joining(","));
        return Stream.of("tcp", "udp")
                .flatMap(protocol -> Stream.of("d", "s")
                        .map(end -> "-p %s -%2$s %3$s -m multiport --%2$sports %4$s"
                                .formatted(protocol, end, network, list)))
                .toList();
    }

    public static boolean isAvailable() {
        return "root".equals(System.getProperty("user.name")) && Shell.has("iptables") && Shell.has("gcc");
    }

    /** Each direction gets half of the time. It also applies to the packets that are waiting. */
    public synchronized void delay(Duration roundTrip) {
        this.roundTrip = roundTrip;
        exchange();
    }

    /** The bytes of all packets so far, in both directions and with their IP headers. */
    public synchronized long bytes() {
        return exchange();
    }

    /** Tells the queue its delay, which it answers with its count of bytes. */
    private long exchange() {
        try {
            queue.outputWriter().write(TimeUnit.MICROSECONDS.convert(roundTrip) / 2 + "\n");
            queue.outputWriter().flush();
            return Long.parseLong(answer());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Holds all packets until the next {@link #delay}. */
    public void hang() {
        delay(Duration.ofDays(1));
    }

    private void add(String rule) {
        Shell.run(("iptables -A " + rule).split(" ", -1)).mustSucceed();
        rules.add(new Cleanup("iptables -D " + rule));
    }

    private String answer() throws IOException {
        String line = queue.inputReader().readLine();
        if (line == null) {
            throw new IOException("cannot delay packets: run as root, on a kernel that has nfnetlink_queue");
        }
        return line;
    }

    /** Delivers the packets that are waiting. */
    @Override
    public void close() throws IOException {
        try (var _ = queue.getOutputStream()) {
            rules.forEach(Cleanup::close);
        }
        queue.onExit().join();
    }
}
