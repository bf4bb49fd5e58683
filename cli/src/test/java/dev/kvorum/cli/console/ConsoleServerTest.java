package dev.kvorum.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.console.ConsoleServer.Access;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ConsoleServerTest {

    private static final String HOST = "Host: 127.0.0.1\r\n";

    private final List<Question> forwarded = new CopyOnWriteArrayList<>();

    @Test
    void aCallNeedsTheTokenOfThisConsole() throws IOException {
        try (var console = start(Access.WRITE);
                var other = start(Access.WRITE)) {
            assertThat(send(console, "GET /api/ring", HOST)).startsWith("401");
            assertThat(send(console, "POST /api/write?bucket=b", HOST)).startsWith("401");
            assertThat(send(console, "GET /api/ring", HOST + token(other))).startsWith("401");
            assertThat(forwarded).isEmpty();
            assertThat(call(console, "GET /api/ring")).startsWith("200");
        }
    }

    @Test
    void aForeignHostIsRefusedEvenWithTheToken() throws IOException {
        try (var console = start(Access.READ)) {
            for (String host : List.of("", "Host: a.test\r\n", "Host: 127.0.0.1.a.test\r\n", HOST + "Host: a\r\n")) {
                assertThat(send(console, "GET /api/ring", host + token(console)))
                        .startsWith("403");
                assertThat(send(console, "GET /", host)).startsWith("403");
            }
            assertThat(forwarded).isEmpty();
        }
    }

    @Test
    void writingMustBeAllowed() throws IOException {
        try (var reading = start(Access.READ);
                var writing = start(Access.WRITE)) {
            assertThat(call(reading, "POST /api/write?bucket=a")).startsWith("403");
            assertThat(call(writing, "POST /api/write?bucket=b")).startsWith("200");
            assertThat(forwarded).containsExactly(new Question.Batch("/v1/buckets/b/batch?timeout=8s", ""));
        }
    }

    @Test
    void onlyListedCallsAndPagesExist() throws IOException {
        try (var console = start(Access.WRITE)) {
            for (String request : List.of(
                    "GET /api/invitation",
                    "GET /api/ring/../users",
                    "GET /api/write?bucket=b",
                    "POST /api/backups",
                    "GET /Reply.class",
                    "GET /../console/main.js")) {
                assertThat(call(console, request)).as(request).startsWith("404");
            }
            assertThat(forwarded).isEmpty();
        }
    }

    @Test
    void parametersStayParameters() throws IOException {
        try (var console = start(Access.READ)) {
            assertThat(call(console, "GET /api/keys?bucket=..%2Fring")).startsWith("400");
            assertThat(call(console, "GET /api/history?uid=..%2Fmetrics")).startsWith("400");
            assertThat(call(console, "GET /api/key?bucket=b&key=YQ%22%7D")).startsWith("400");
            assertThat(call(console, "GET /api/keys?bucket=b&prefix=a+%2B%26r%0A&w=1"))
                    .startsWith("200");
            assertThat(forwarded)
                    .containsExactly(new Question.Listing("/v1/buckets/b/keys?limit=100&prefix=a%20%2B%26r%0A"));
        }
    }

    @Test
    void thePageComesUnderItsPolicyAndWithoutTheToken() throws IOException {
        try (var console = start(Access.READ)) {
            assertThat(send(console, "GET /", HOST))
                    .contains("main.js", "default-src 'none'", "trusted-types 'none'", "nosniff")
                    .doesNotContain("unsafe-", console.address().replaceFirst(".*=", ""));
        }
    }

    private ConsoleServer start(Access access) throws IOException {
        return new ConsoleServer(0, access, question -> {
            forwarded.add(question);
            return Reply.json(200, "{}");
        });
    }

    private static String token(ConsoleServer console) {
        return console.address().replaceFirst(".*=", "Authorization: Bearer ") + "\r\n";
    }

    private static String call(ConsoleServer console, String request) throws IOException {
        return send(console, request, HOST + token(console));
    }

    /** The answer from its status on. */
    private static String send(ConsoleServer console, String request, String headers) throws IOException {
        URI address = URI.create(console.address());
        try (var socket = new Socket(InetAddress.ofLiteral(address.getHost()), address.getPort())) {
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\n" + headers + "Connection: close\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8).substring("HTTP/1.1 ".length());
        }
    }
}
