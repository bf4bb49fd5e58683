package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.server.address.Addresses;
import dev.kvorum.server.door.FakeSelf;
import dev.kvorum.server.door.LoggedLines;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.keyring.KeysDirectory;
import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.net.PeerTls;
import dev.kvorum.server.net.Sockets;
import dev.kvorum.server.peer.Outbox;
import dev.kvorum.server.peer.PeerLink;
import dev.kvorum.server.peer.PeerLinks;
import dev.kvorum.server.thread.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a link keeps every message in its order while it moves from key to key, and between event loops. */
class SuccessorsIT {

    private static final Ports PORTS = new Ports(8080, 6379, 7600, 7601, 9600);
    private static final RingNode LOW = new RingNode(new NodeId(1, 0, 1), "low", "a", 1, "127.73.0.1", PORTS);
    private static final RingNode HIGH = new RingNode(new NodeId(2, 0, 2), "high", "b", 1, "127.73.0.2", PORTS);
    private static final Ring RING =
            Ring.founded("cluster-1", 2, List.of(LOW, HIGH), List.of(List.of(LOW.id(), HIGH.id())));
    private static final int IN_FLIGHT = 200;

    private final Sockets sockets = Sockets.transport();
    private final Vertx vertx = Vertx.builder()
            .with(new VertxOptions().setEventLoopPoolSize(6))
            .withTransport(sockets)
            .build();
    private final Queue<String> troubles = new ConcurrentLinkedQueue<>();
    private final AtomicLong heard = new AtomicLong();

    @AfterEach
    void close() throws Exception {
        LoopbackNodes.await(vertx.close());
    }

    @Test
    void noMessageIsLostOrOvertaken(@TempDir Path directory) throws Exception {
        KeysDirectory keys = new KeysDirectory(directory).write(0, 0, 1, 2);
        Keyring accepting = keys.open("jdk");
        Keyring dialling = keys.open("boringssl");
        start(HIGH, accepting);
        start(LOW, dialling);
        awaitTraffic();
        for (int use : List.of(1, 2, 0, 3, 2, 1)) {
            keys.write(use, 0, 1, 2, 3);
            try (LoggedLines log = new LoggedLines()) {
                dialling.reread();
                // The other node does not accept key 3, so the link must stay where it is.
                LoopbackNodes.awaitTrue(
                        "key " + use + " was tried",
                        () -> use == 3 ? log.has(HIGH.host()) : dialling.linksBehind() == 0);
            }
            awaitTraffic();
        }
        assertThat(troubles).isEmpty();
    }

    private void awaitTraffic() {
        long enough = heard.get() + 10 * IN_FLIGHT;
        LoopbackNodes.awaitTrue("messages arrive", () -> heard.get() > enough);
    }

    private void start(RingNode node, Keyring keyring) throws Exception {
        List<Counter> loops = new ArrayList<>();
        Contexts.create(vertx, sockets, 2).data().forEach(context -> loops.add(new Counter(context, loops)));
        var links = new PeerLinks(new Addresses(), new PeerTls(keyring), PeerLinks.SILENCE, loops);
        LoopbackNodes.await(Contexts.on(loops.getFirst().context, () -> {
            links.begin(RING, new FakeSelf(RING, node.id()));
            return links.listen(node.host(), PORTS.peer());
        }));
    }

    /** A loop with one lane, which sends its next number for each that it hears. A probe's time names the lane. */
    private final class Counter implements PeerLinks.Listener {

        private final Context context;
        private final List<Counter> loops;
        private final Outbox outbox;
        private final Queue<Runnable> handed = new ConcurrentLinkedQueue<>();
        private long sent;
        private long expected;

        Counter(Context context, List<Counter> loops) {
            this.context = context;
            this.loops = loops;
            this.outbox = new Outbox(context, () -> 0, new Allowance(4 << 20), () -> {});
        }

        @Override
        public Context context() {
            return context;
        }

        @Override
        public void onOpened(PeerLink link) {
            if (sent > 0) {
                troubles.add("opened again");
            }
            outbox.open(link);
            IntStream.range(0, IN_FLIGHT).forEach(each -> send(link.peer));
            vertx.setPeriodic(5, late -> takeHanded());
        }

        private void send(NodeId to) {
            outbox.send(to, new ReplicationMessage.Probe(sent++, Standing.VOTING, Pace.STEADY, loops.indexOf(this)));
        }

        @Override
        public void onClosed(PeerLink link) {
            troubles.add("closed");
        }

        @Override
        public void onMessage(NodeId from, ReplicationMessage message) {
            var probe = (ReplicationMessage.Probe) message;
            Counter lane = loops.get((int) probe.wallMs());
            if (!lane.equals(this)) {
                lane.handed.add(() -> lane.onMessage(from, probe));
                return;
            }
            if (probe.id() != expected) {
                troubles.add(probe.id() + " in place of " + expected);
            }
            expected = probe.id() + 1;
            heard.incrementAndGet();
            send(from);
        }

        @Override
        public void takeHanded() {
            for (Runnable next = handed.poll(); next != null; next = handed.poll()) {
                next.run();
            }
        }
    }
}
