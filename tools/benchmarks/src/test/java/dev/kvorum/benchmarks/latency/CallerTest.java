package dev.kvorum.benchmarks.latency;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.benchmarks.servers.GivenServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fake nodes are sockets, into which a test writes the replies beforehand. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallerTest {

    @Test
    void requestsGoToEachNodeInTurn() throws IOException {
        try (var listener = listen();
                var caller = caller(listener, 2);
                var first = listener.accept();
                var second = listener.accept()) {
            reply(first, "+OK");
            reply(second, "+OK +QUEUED +QUEUED *2 :-1 :1");

            assertThat(caller.call(Request.SET)).isPositive();
            assertThat(caller.call(Request.TRANSACTION)).isPositive();

            assertThat(received(first)).isEqualTo("SET key:000000000000 vvv");
            assertThat(received(second)).isEqualTo("MULTI DECR count:0 INCR count:0 EXEC");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET, $-1, $-1",
        "MGET, *2 $1 v $-1, $-1",
        "TRANSACTION, +OK +QUEUED +QUEUED *2 :1 -OOM, -OOM",
        "PIPELINE, +OK +OK +OK +OK +OK +OK +OK +OK +OK -TRYAGAIN, -TRYAGAIN"
    })
    void anErrorOrAMissingValueIsNotMeasured(Request request, String replies, String bad) throws IOException {
        try (var listener = listen();
                var caller = caller(listener, 1);
                var node = listener.accept()) {
            reply(node, replies);

            assertThatThrownBy(() -> caller.call(request))
                    .isInstanceOf(Caller.BadReply.class)
                    .hasMessageEndingWith(bad);
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 2, InetAddress.ofLiteral("127.0.0.1"));
    }

    private static Caller caller(ServerSocket listener, int nodes) throws IOException {
        String address = ",127.0.0.1:" + listener.getLocalPort();
        return new Caller(GivenServers.parse(address.repeat(nodes).substring(1)), 0, 1, 3);
    }

    private static void reply(Socket node, String lines) throws IOException {
        node.getOutputStream().write((lines + " ").replace(" ", "\r\n").getBytes(US_ASCII));
    }

    /** The words of the commands. */
    private static String received(Socket node) throws IOException {
        byte[] bytes = new byte[1_024];
        String text = new String(bytes, 0, node.getInputStream().read(bytes), US_ASCII);
        return text.replaceAll("[*$]\\d+\r\n", "").replace("\r\n", " ").strip();
    }
}
