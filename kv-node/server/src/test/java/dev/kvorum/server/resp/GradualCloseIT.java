package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.door.RespConnections.Report;
import dev.kvorum.server.json.CommandJson.CloseOrder;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GradualCloseIT extends RespTalk {

    private final RespDoors doors = new RespDoors();
    private final List<RawSocket> clients = new ArrayList<>();

    @BeforeEach
    void addDoor() {
        doors.add(door);
        says("PING", "+PONG\r\n");
    }

    @AfterEach
    void closeClients() {
        clients.forEach(RawSocket::close);
    }

    @Test
    void theShareIsClosedOverTheGivenTime() {
        for (int i = 0; i < 9; i++) {
            client("PING\r\n", "+PONG\r\n");
        }
        long beginNs = System.nanoTime();

        assertThat(close(new CloseOrder(50, 500, 0))).isEqualTo(new Report(10, 0, 5, 0));

        assertThat(System.nanoTime() - beginNs).isGreaterThan(390_000_000L);
        fixture.waitUntil("five are open", () -> door.acceptor().connections().size() == 5);
    }

    @Test
    void connectionsWithSomethingToLoseStay() {
        // Subscriptions need the feature level of these traits.
        fixture.node.defaultBucket(BucketSettings.named("default").with(new BucketTraits(false, true, 10_240, false)));
        RawSocket watching = client("WATCH k\r\n", "+OK\r\n");
        client("MULTI\r\n", "+OK\r\n");
        client("SUBSCRIBE news\r\n", ":1\r\n");
        client("PING\r\nBLPOP jobs 0\r\n", "+PONG\r\n");
        client("PING\r\n*2\r\n$3\r\nGET\r\n", "+PONG\r\n");
        fixture.run(fixture.requests::hold);
        client("PING\r\nGET k\r\n", "+PONG\r\n");

        assertThat(close(new CloseOrder(100, 100, 0))).isEqualTo(new Report(7, 0, 1, 6));

        assertThat(socket.readAll()).isEmpty();
        assertThat(watching.send("UNWATCH\r\n").readThrough("\r\n")).isEqualTo("+OK\r\n");
        assertThat(close(new CloseOrder(100, 100, 0)).closed()).isEqualTo(1);
    }

    @Test
    void connectionThatWasUsedLatelyStays() {
        assertThat(close(new CloseOrder(100, 1, 600_000))).isEqualTo(new Report(1, 0, 0, 1));
        says("PING", "+PONG\r\n");
    }

    @Test
    void oneOrderRunsAtATime() {
        fixture.run(() -> {
            Future<Report> first = doors.close(new CloseOrder(100, 600_000, 600_000));
            assertThat(first).isNotNull();
        });
        assertThat(fixture.on(() -> Future.succeededFuture(doors.close(new CloseOrder(1, 1, 0)) == null)))
                .isTrue();
    }

    private RawSocket client(String commands, String reply) {
        RawSocket client = new RawSocket(port);
        clients.add(client);
        assertThat(client.send(commands).readThrough(reply)).endsWith(reply);
        return client;
    }

    private Report close(CloseOrder order) {
        return fixture.on(() -> Objects.requireNonNull(doors.close(order)));
    }
}
