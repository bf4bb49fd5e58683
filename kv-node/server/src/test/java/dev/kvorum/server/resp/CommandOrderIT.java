package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.RawSocket;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that one connection's commands on a key keep their order, with a node that answers the newest request first.
 */
class CommandOrderIT extends RespTalk {

    /**
     * One test case per line. The columns are the initial key and value, how many requests reach the store at once, the
     * pipelined commands, and their replies. The last two are a command that checks the final state, and its reply.
     */
    private static final String CONVERSATIONS = """
            k 5 | 1 | INCR k; EXPIRE k 60           | :6 :1                  | TTL k | :60
            k 5 | 1 | INCR k; DEL k                 | :6 :1                  | GET k | $-1
            k 5 | 1 | INCR k; SET k 0               | :6 +OK                 | GET k | $1 0
            k 5 | 1 | INCR k; GETSET k 0            | :6 $1 6                | GET k | $1 0
            k 5 | 1 | INCR k; GET k                 | :6 $1 6                | GET k | $1 6
            k a | 1 | APPEND k x; SET k y           | :2 +OK                 | GET k | $1 y
            k a | 1 | APPEND k x; STRLEN k          | :2 :2                  | GET k | $2 ax
            k a | 1 | EXPIRE k 9 NX; SET k y        | :1 +OK                 | TTL k | :-1
            o 1 | 1 | SET k v; GET k; DEL k; GET k  | +OK $1 v :1 $-1        | GET k | $-1
            k 1 | 1 | SET k 2; INCR k; SET k 5      | +OK :3 +OK             | GET k | $1 5
            o 1 | 2 | MSET k 1 l 2; INCR k; MGET l k | +OK :2 *2 $1 2 $1 2   | GET k | $1 2
            o 1 | 3 | MSET k 1 l 2; DEL l k; EXISTS k l o | +OK :2 :1        | GET k | $-1
            o 1 | 1 | MSET k 1 k 2; GET k           | +OK $1 2               | GET k | $1 2
            k 1 | 1 | GET k; GET k; STRLEN k; INCR k; GET k; GET k | $1 1 $1 1 :1 :2 $1 2 $1 2 | GET k | $1 2
            k 1 | 1 | EXISTS k k; DEL k k           | :2 :1                  | GET k | $-1
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = CONVERSATIONS)
    void commandsOnOneKeyTakeEffectInTheOrderInWhichTheyWereSent(
            String before, int atOnce, String sent, String answers, String then, String left) {
        says("SET " + before, "+OK\r\n");
        fixture.run(fixture.requests::hold);
        socket.send(sent.replace("; ", "\r\n") + "\r\n");
        fixture.waitUntilHeld(atOnce);
        fixture.run(fixture.requests::release);
        String expected = answers.replace(" ", "\r\n") + "\r\n";
        assertThat(socket.read(expected.length())).isEqualTo(expected);
        says(then, left.replace(" ", "\r\n") + "\r\n");
    }

    @Test
    void readsOfAHotKeyShareARequestOnlyIfTheyHadArrivedBeforeIt() {
        assertThat(requestsFor("GET k\r\nGET k\r\nGET k\r\n", "GET o\r\n")).isEqualTo(3);
        assertThat(requestsFor("MGET k k k\r\n", "GET o\r\n")).isEqualTo(2);
        assertThat(requestsFor("GET k\r\n", "GET k\r\nGET o\r\n")).isEqualTo(3);
    }

    /** Sends the second part while the first request is in flight. */
    private int requestsFor(String first, String second) {
        AtomicInteger requests = new AtomicInteger();
        fixture.run(() -> fixture.requests.failWhen(request -> {
            requests.incrementAndGet();
            return null;
        }));
        fixture.run(fixture.requests::hold);
        socket.send(first);
        fixture.waitUntilHeld(1);
        socket.send(second + "PING\r\n");
        fixture.waitUntilHeld(2);
        fixture.run(fixture.requests::release);
        socket.readThrough("+PONG\r\n");
        return requests.get();
    }

    @Test
    void commandsOnOtherKeysDoNotWait() {
        fixture.run(fixture.requests::hold);
        socket.send("SET a 1\r\nINCR a\r\nSET b 1\r\nMGET a b c\r\nGET d\r\n");
        fixture.waitUntilHeld(4);
        fixture.run(fixture.requests::release);
        assertThat(socket.readThrough("$-1\r\n$-1\r\n"))
                .isEqualTo("+OK\r\n:2\r\n+OK\r\n*3\r\n$1\r\n2\r\n$1\r\n1\r\n$-1\r\n$-1\r\n");
    }

    @Test
    void aLongLineForOneKeyIsWorkedOffWhole() {
        fixture.run(fixture.requests::hold);
        socket.send("INCR n\r\nAPPEND n 0\r\nSET n 1\r\n".repeat(3_000));
        fixture.waitUntilHeld(1);
        fixture.run(fixture.requests::release);
        assertThat(socket.read(12)).isEqualTo(":1\r\n:2\r\n+OK\r");
        assertThat(socket.read(2_999 * 13 + 1)).isEqualTo("\n" + ":2\r\n:2\r\n+OK\r\n".repeat(2_999));
    }

    @Test
    void whoWaitedBehindACommandThatGotNoAnswerIsNotMadeToWaitAsLongAgain() {
        ClientReply.Failed late = ClientReply.Failed.unknown(ErrorCode.TIMEOUT, "because");
        int hastyPort = fixture.listen(fixture.respDoor(
                DoorFixture.config(Map.of("KVORUM_REQUEST_TIMEOUT_MS", "1")).doors()));
        fixture.run(() -> {
            fixture.requests.failWhen(request -> late);
            fixture.requests.hold();
        });
        try (RawSocket client = new RawSocket(hastyPort)) {
            client.send("SET k 1\r\nSET k 2\r\nSET k 3\r\n");
            fixture.waitUntilHeld(1);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
            fixture.run(fixture.requests::release);
            String notBegun =
                    "-TIMEOUT timeout timed out waiting for an earlier command of this connection on the same key\r\n";
            assertThat(client.read(26 + 2 * notBegun.length()))
                    .isEqualTo("-TIMEOUT timeout because\r\n" + notBegun.repeat(2));
        }
    }
}
