package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.node.link.FrameWriter;
import dev.kvorum.core.node.link.Handshake;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.server.address.Addresses;
import dev.kvorum.server.door.FakeSelf;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.net.PeerTls;
import dev.kvorum.server.peer.Outbox;
import dev.kvorum.server.peer.PeerLink;
import dev.kvorum.server.peer.PeerLinks;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the links between nodes against a plain socket, which can misbehave as no real node does. */
class PeerLinksIT {

    private static final NodeId SELF = new NodeId(1, 0, 1);
    private static final NodeId PEER = new NodeId(2, 0, 2);
    private static final Duration SILENCE = Duration.ofMillis(400);
    private static final int SOON_S = 10;

    /** A number of messages that is far more than the send and receive buffers of a connection hold. */
    private static final int MANY = 1_000_000;

    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private ServerSocket peer;
    private final Context context = vertx.getOrCreateContext();
    private final Allowance allowance = new Allowance(4 << 20);
    private final Outbox outbox = new Outbox(context, () -> 0, allowance, () -> {});
    private final PeerLinks links =
            new PeerLinks(new Addresses(), new PeerTls(Keyring.open(Map.of())), SILENCE, List.of(new Notes()));

    @BeforeEach
    void linksThatDialThePeer() throws Exception {
        peer = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        Ring ring = Ring.founded(
                "cluster-1",
                2,
                List.of(node(SELF, "self", 1), node(PEER, "peer", peer.getLocalPort())),
                List.of(List.of(SELF, PEER)));
        onContext(() -> links.begin(ring, new FakeSelf(ring, SELF)));
        accept(ring);
    }

    @AfterEach
    void close() throws Exception {
        peer.close();
        onContext(() -> links.close());
        vertx.close().toCompletionStage().toCompletableFuture().get(SOON_S, TimeUnit.SECONDS);
    }

    @Test
    void aPeerThatVanishesWithMuchStillToBeSentIsDialledAnew() throws Exception {
        assertThat(told.poll(SOON_S, TimeUnit.SECONDS)).isEqualTo("opened");
        onContext(() -> {
            for (int i = 0; i < MANY; i++) {
                outbox.send(PEER, new ReplicationMessage.Probe(i, Standing.VOTING, Pace.STEADY, 0));
            }
        });

        assertThat(told.poll(SOON_S, TimeUnit.SECONDS)).isEqualTo("closed");
        peer.setSoTimeout(SOON_S * 1_000);
        peer.accept().close();
    }

    @Test
    void aPeerThatReadsNothingTakesHalfOfTheAllowanceUntilItsLinkCloses() throws Exception {
        assertThat(told.poll(SOON_S, TimeUnit.SECONDS)).isEqualTo("opened");
        long[] usedBytes = {0};
        onContext(() -> {
            for (int i = 0; i < 2 * MANY; i++) {
                outbox.send(PEER, new ReplicationMessage.Probe(i, Standing.VOTING, Pace.STEADY, 0));
            }
            usedBytes[0] = allowance.usedBytes();
        });

        assertThat(usedBytes[0]).isBetween(allowance.mostBytes() / 4, allowance.mostBytes() / 2 + (256 << 10));
        LoopbackNodes.awaitTrue("all is given back", () -> allowance.usedBytes() == 0);
    }

    @Test
    void aFullLinkTakesSmallMessagesAndAnErrorInPlaceOfALargeReply() throws Exception {
        assertThat(told.poll(SOON_S, TimeUnit.SECONDS)).isEqualTo("opened");
        var large =
                new ReplicationMessage.Forwarded(7, ClientReply.Failed.unknown(ErrorCode.TIMEOUT, "x".repeat(10_000)));
        List<Boolean> taken = new ArrayList<>();
        onContext(() -> {
            for (int replies : new int[] {1, 3_000}) {
                for (int dropped = 0; dropped < replies; ) {
                    dropped += outbox.send(PEER, large) ? 0 : 1;
                }
                taken.add(outbox.send(PEER, new ReplicationMessage.Probe(1, Standing.VOTING, Pace.STEADY, 0)));
            }
            taken.add(outbox.send(PEER, new ReplicationMessage.Forwarded(8, large.reply(), true)));
            taken.add(outbox.hasUnsentReplies());
        });

        assertThat(taken)
                .as("the errors have used up the reserve, which a write's reply does not need")
                .containsExactly(true, false, true, true);
        LoopbackNodes.awaitTrue("a closed link owes nothing", () -> !outbox.hasUnsentReplies());
    }

    @Test
    void aPeerIsNotDialledAgainWhileItsGreetingIsAwaited() throws Exception {
        try (Socket unanswered = peer.accept()) {
            assertThat(unanswered.getInputStream().read()).isNotNegative();
            onContext(() -> {});

            onContext(() -> links.hurry(PEER));

            try (Socket _ = peer.accept()) {
                unanswered.setSoTimeout(1);
                assertThatCode(unanswered.getInputStream()::readAllBytes)
                        .as("the node has closed one connection before it opens the next")
                        .doesNotThrowAnyException();
            }
        }
    }

    /**
     * Accepts the node's connection and sends a greeting. After that the fake peer reads nothing, like a host that has
     * lost power.
     */
    private void accept(Ring ring) throws IOException {
        peer.setSoTimeout(SOON_S * 1_000);
        Socket socket = peer.accept();
        Greeting greeting = new FakeSelf(ring, PEER).greeting(null, null);
        socket.getOutputStream().write(FrameWriter.handshake(new Handshake(greeting, Lanes.OF_CLUSTERS)));
    }

    private void onContext(Runnable action) throws Exception {
        BlockingQueue<Boolean> done = new LinkedBlockingQueue<>();
        context.runOnContext(here -> {
            action.run();
            done.add(true);
        });
        assertThat(done.poll(SOON_S, TimeUnit.SECONDS)).isTrue();
    }

    private static RingNode node(NodeId id, String name, int port) {
        return new RingNode(id, name, "zone-a", 1, "127.0.0.1", new Ports(8080, 6379, port, 7601, 9600));
    }

    private final class Notes implements PeerLinks.Listener {

        @Override
        public Context context() {
            return context;
        }

        @Override
        public void onOpened(PeerLink link) {
            outbox.open(link);
            told.add("opened");
        }

        @Override
        public void onClosed(PeerLink link) {
            told.add(outbox.close(link) ? "closed" : "superseded");
        }

        @Override
        public void takeHanded() {}

        @Override
        public void onMessage(NodeId from, ReplicationMessage message) {
            told.add("message");
        }
    }
}
