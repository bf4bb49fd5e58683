package dev.kvorum.core.node.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TurnTest {

    static List<Consumer<RefusingServer>> events() {
        return List.of(
                RefusingServer::receiveWrite,
                server -> server.connection().onReady(),
                server -> server.connection().onLoopTurnEnded(),
                server -> {
                    server.connection().endWhenAnswered();
                    server.connection().onReady();
                });
    }

    @ParameterizedTest
    @MethodSource("events")
    void eventWithinACommandFailsInsteadOfParsingItsBytesAgain(Consumer<RefusingServer> event) {
        var server = new RefusingServer();
        server.interruptNextCommand(() -> event.accept(server));

        assertThatThrownBy(server::receiveWrite).hasMessageContaining("within its own turn");
        assertThat(server.submitted()).isZero();
    }
}
