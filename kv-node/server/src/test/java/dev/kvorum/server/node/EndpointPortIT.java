package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.ring.Ports;
import dev.kvorum.server.config.EndpointConfig;
import dev.kvorum.server.door.DoorFixture;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Nodes that share a host must all start, although only one of them can have port 6380. */
class EndpointPortIT {
    @AutoClose
    private final DoorFixture fixture = new DoorFixture();

    private final List<Integer> tried = new CopyOnWriteArrayList<>();
    private final EndpointOpening opening = new EndpointOpening(fixture.vertx, fixture.node, port -> {
        tried.add(port);
        return Future.failedFuture("in use");
    });

    @Test
    void theUsualPortMayBeTaken() {
        begin(0);
        assertThat(tried).containsExactly(6380);
    }

    @Test
    void aPortThatWasSetMustOpen() {
        assertThatThrownBy(() -> begin(7000)).hasMessageContaining("in use");
        assertThat(tried).containsExactly(7000);
    }

    @Test
    void theUsualPortWaitsForTheRing() {
        fixture.node.becomeUnfounded();
        begin(0);
        assertThat(tried).isEmpty();
        fixture.node.placeOn(0, 1, 2);
        LoopbackNodes.awaitTrue("the port is opened", () -> tried.equals(List.of(6380)));
    }

    @Test
    void theUsualPortIsLeftToANodeThatHasItForAnotherDoor() {
        fixture.node.giveLastNode(new Ports(8081, 6380, 7602, 7603, 9601));
        begin(0);
        assertThat(tried).isEmpty();
    }

    private void begin(int port) {
        fixture.on(() -> opening.begin(new EndpointConfig(port, null)).map("begun"));
    }
}
