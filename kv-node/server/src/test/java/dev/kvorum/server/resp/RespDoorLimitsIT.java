package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.resp.wire.ErrorLines;
import io.vertx.core.Future;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the RESP API with incomplete commands, idle clients, too many clients, and commands during its shutdown. */
class RespDoorLimitsIT {
    @AutoClose
    private final DoorFixture fixture = new DoorFixture();

    @Test
    void aCommandThatStopsHalfWayIsAnsweredAndTheConnectionClosed() {
        try (RawSocket socket = opened(Map.of("KVORUM_HALF_REQUEST_TIMEOUT_MS", "200"))) {
            socket.send("PING\r\n*1\r\n$4\r\nPI");
            assertThat(socket.readAll())
                    .isEqualTo("+PONG\r\n-ERR Protocol error: request is not complete after 200 ms\r\n");
        }
    }

    @Test
    void aConnectionBetweenCommandsStaysOpenUntilItIsIdleForLong() {
        Map<String, String> quick = Map.of("KVORUM_HALF_REQUEST_TIMEOUT_MS", "100", "KVORUM_IDLE_TIMEOUT_MS", "1000");
        try (RawSocket socket = opened(quick)) {
            socket.send("PING\r\n");
            assertThat(socket.read(7)).isEqualTo("+PONG\r\n");
            assertThat(socket.isSilentFor(400)).isTrue();
            socket.send("PING\r\n");
            assertThat(socket.read(7)).isEqualTo("+PONG\r\n");
        }
        try (RawSocket socket = opened(quick)) {
            assertThat(socket.readAll()).as("closed when idle").isEmpty();
        }
    }

    @Test
    void oneConnectionTooManyIsTurnedAway() {
        int port = fixture.listen(door(Map.of("KVORUM_CONNECTIONS", "1")));
        try (RawSocket first = new RawSocket(port)) {
            first.send("PING\r\n");
            assertThat(first.read(7)).isEqualTo("+PONG\r\n");
            try (RawSocket second = new RawSocket(port)) {
                assertThat(second.readAll()).isEqualTo("-BUSY overloaded 1 connections are open; try another node\r\n");
            }
            first.send("PING\r\n");
            assertThat(first.read(7)).isEqualTo("+PONG\r\n");
        }
    }

    @Test
    void aClientThatHasClosedLeavesItsPlaceToOneOther() {
        int port = fixture.listen(door(Map.of("KVORUM_CONNECTIONS", "1")));
        fixture.run(fixture.requests::hold);
        try (RawSocket leaving = new RawSocket(port).send("SET k v\r\n").endSending();
                RawSocket second = new RawSocket(port)) {
            assertThat(second.send("PING\r\n").read(7)).isEqualTo("+PONG\r\n");
            try (RawSocket third = new RawSocket(port)) {
                assertThat(third.readAll()).startsWith("-BUSY overloaded");
            }
            fixture.run(fixture.requests::release);
            assertThat(leaving.readAll()).isNotEmpty();
        }
    }

    /**
     * While a process is paused, the kernel still accepts connections and commands for it. If the pause outlasts the
     * request timeout, the node must close such a connection, because its client may have given up.
     */
    @Test
    void aConnectionThatWaitedForLongerThanARequestMayTakeIsClosed() {
        int port = fixture.listen(door(Map.of("KVORUM_REQUEST_TIMEOUT_MS", "1000")));
        try (RawSocket early = fixture.standStillDuring(() -> silentFor(port, 1_200))) {
            assertThat(early.readUntilGone()).isTrue();
        }
        try (RawSocket later = new RawSocket(port)) {
            later.send("PING\r\n");
            assertThat(later.read(7)).isEqualTo("+PONG\r\n");
        }
    }

    private static RawSocket silentFor(int port, int ms) {
        RawSocket socket = new RawSocket(port).send("PING\r\n");
        assertThat(socket.isSilentFor(ms)).isTrue();
        return socket;
    }

    @Test
    void halfSentCommandsTogetherAreBounded() {
        int port = fixture.listen(door(Map.of("KVORUM_HALF_REQUEST_BYTES", "1048576")));
        String half = "*301\r\n$4\r\nMSET\r\n" + ("$10240\r\n" + "v".repeat(10_240) + "\r\n").repeat(120);
        try (RawSocket socket = new RawSocket(port)) {
            assertThat(socket.send(half).readThrough("\r\n"))
                    .startsWith("-ERR value_too_large command does not fit")
                    .contains("1048576 bytes (halfRequestBytes)");
        }
        try (RawSocket socket = new RawSocket(port)) {
            socket.send(half.substring(0, 700_000)).send("v");
            assertThat(socket.isSilentFor(200))
                    .as("what the first one held is free again")
                    .isTrue();
            try (RawSocket second = new RawSocket(port)) {
                second.send("*71\r\n$4\r\nMSET\r\n" + ("$10240\r\n" + "v".repeat(10_240) + "\r\n").repeat(70));
                assertThat(second.readThrough("\r\n")).isEqualTo("-" + ErrorLines.NO_ROOM + "\r\n");
            }
        }
    }

    @Test
    void aDoorThatClosesAnswersWhatItWasAsked() {
        RespDoor door = door(Map.of());
        int port = fixture.listen(door);
        fixture.run(fixture.requests::hold);
        try (RawSocket asking = new RawSocket(port);
                RawSocket silent = new RawSocket(port)) {
            asking.send("SET k v\r\n");
            silent.send("PING\r\n");
            assertThat(silent.read(7)).isEqualTo("+PONG\r\n");
            Future<?>[] closing = new Future<?>[1];
            fixture.run(() -> closing[0] = door.close(10_000, 0));
            assertThat(silent.readAll()).isEmpty();
            fixture.run(fixture.requests::release);
            assertThat(asking.readAll()).isEqualTo("+OK\r\n");
            fixture.on(() -> closing[0].map("closed"));
        }
    }

    @Test
    void aDoorThatClosesLetsASlowReaderReadItsReply() {
        RespDoor door = door(Map.of("KVORUM_OUTPUT_BUFFER_BYTES", "33554432"));
        String value = "v".repeat(10_000);
        try (RawSocket socket = new RawSocket(fixture.listen(door))) {
            assertThat(socket.send("SET k " + value + "\r\n").read(5)).isEqualTo("+OK\r\n");
            socket.send("MGET" + " k".repeat(1_000) + "\r\n").readThrough("*1000\r\n");
            fixture.run(() -> door.close(60_000, 0));
            socket.endSending();
            fixture.on(() -> fixture.vertx.timer(200));
            assertThat(socket.readAll().length()).isEqualTo(1_000 * ("$10000\r\n" + value + "\r\n").length());
        }
    }

    private RawSocket opened(Map<String, String> variables) {
        return new RawSocket(fixture.listen(door(variables)));
    }

    private RespDoor door(Map<String, String> variables) {
        return fixture.respDoor(DoorFixture.config(variables).doors());
    }
}
