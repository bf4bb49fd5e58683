package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.RawSocket;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests clients that send their commands, half-close the connection and then read the replies, as {@code nc} does. */
class HalfClosedIT extends RespTalk {

    @Test
    void everyCommandThatWasSentIsCarriedOutAndAnswered() {
        int commands = 5_000;
        socket.send(IntStream.range(0, commands)
                        .mapToObj(i -> "SET k" + i + " v\r\n")
                        .collect(Collectors.joining()))
                .endSending();
        assertThat(socket.readAll()).isEqualTo("+OK\r\n".repeat(commands));
        try (RawSocket other = new RawSocket(port)) {
            other.send("EXISTS k0 k1023 k1024 k4999\r\n");
            assertThat(other.read(4)).isEqualTo(":4\r\n");
        }
    }

    @Test
    void answersThatComeLaterAreStillSent() {
        fixture.run(fixture.requests::hold);
        socket.send(IntStream.range(0, 3_000)
                        .mapToObj(i -> "STRLEN k" + i + "\r\n")
                        .collect(Collectors.joining()))
                .endSending();
        fixture.waitUntilHeld(1_024);
        fixture.run(fixture.requests::release);
        assertThat(socket.readAll()).isEqualTo(":0\r\n".repeat(3_000));
    }

    @Test
    void aLongAnswerIsSentWhole() {
        int commands = 2_000;
        says("SET big " + "v".repeat(10_000), "+OK\r\n");
        socket.send("GET big\r\n".repeat(commands)).endSending();
        fixture.run(() -> {});
        String one = "$10000\r\n" + "v".repeat(10_000) + "\r\n";
        assertThat(socket.readAll().length()).isEqualTo(commands * one.length());
    }

    @Test
    void aLongAnswerThatBeginsAfterwardsIsSentWhole() {
        int commands = 2_000;
        String one = "$10000\r\n" + "v".repeat(10_000) + "\r\n";
        says("SET big " + "v".repeat(10_000), "+OK\r\n");
        fixture.run(fixture.requests::hold);
        socket.send("GET big\r\n".repeat(commands)).endSending();
        fixture.waitUntilHeld(1);
        fixture.run(fixture.requests::release);
        // Let the event loop run twice, so that the server fills the socket's buffer before the client reads.
        fixture.run(() -> {});
        fixture.run(() -> {});
        assertThat(socket.readAll().length()).isEqualTo(commands * one.length());
    }

    @Test
    void aConnectionThatHasNothingToAnswerEnds() {
        socket.send("SET half").endSending();
        assertThat(socket.readAll()).isEmpty();
    }
}
