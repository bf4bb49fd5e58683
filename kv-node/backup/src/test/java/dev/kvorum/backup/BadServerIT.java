package dev.kvorum.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.kvorum.backup.store.BackupStore;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.keys.backup.AccessKey;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An S3 server on loopback that is full, slow, overloaded, dying, or none at all. */
class BadServerIT {

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    private final List<String> received = new CopyOnWriteArrayList<>();

    BadServerIT() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "503, ServiceUnavailable, STORE_UNAVAILABLE",
        "507, XMinioStorageFull, STORE_FULL",
        "403, QuotaExceeded, STORE_FULL",
        "400, ExpiredToken, STORE_DENIED",
        "301, PermanentRedirect, STORE_MISCONFIGURED"
    })
    void aRefusalNamesCauseAndFileButQuotesNoText(int status, String word, Code code) {
        server.createContext(
                "/",
                call -> answer(call, status, "<Error><Code>" + word + "</Code><Message>made-up</Message></Error>"));

        assertThatThrownBy(() -> put(Duration.ofMinutes(1), new byte[1]))
                .hasFieldOrPropertyWithValue("code", code)
                .hasMessageContainingAll("s3://bucket/file", word)
                .hasMessageNotContaining("made-up");
    }

    @Test
    void oneRefusalIsOvercomeWithTheWholeFile() throws IOException {
        server.createContext("/", call -> answer(call, received.isEmpty() ? 503 : 200, ""));

        put(Duration.ofMinutes(1), new byte[] {'a', 'b'});

        assertThat(received).containsExactly("ab", "ab");
    }

    @Test
    void aSilentServerIsSlow() {
        server.createContext("/", _ -> {});

        assertThatThrownBy(() -> put(Duration.ofMillis(100), new byte[1]))
                .hasFieldOrPropertyWithValue("code", Code.STORE_SLOW);
    }

    @Test
    void anAnswerThatBreaksOffIsNoDamage() {
        server.createContext("/", call -> {
            call.sendResponseHeaders(200, 1_000);
            call.getResponseBody().write(new byte[10]);
            call.getResponseBody().flush();
            call.close();
        });
        try (BackupStore store = store(Duration.ofMinutes(1))) {
            assertThatThrownBy(() -> SealedJson.read("file", store.get("file").orElseThrow(), ManifestJson::read))
                    .hasFieldOrPropertyWithValue("code", Code.STORE_UNAVAILABLE);
        }
    }

    @Test
    void aWebPageIsNoEmptyListing() {
        server.createContext("/", call -> answer(call, 200, "<html>Welcome</html>"));
        try (BackupStore store = store(Duration.ofMinutes(1))) {
            assertThatThrownBy(() -> store.list("")).hasMessageContaining("no whole listing");
        }
    }

    private void answer(HttpExchange call, int status, String body) throws IOException {
        try (call) {
            received.add(new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            call.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private void put(Duration patience, byte[] content) throws IOException {
        try (BackupStore store = store(patience)) {
            store.put("file", content.length, () -> new ByteArrayInputStream(content));
        }
    }

    private BackupStore store(Duration patience) {
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        var place = new Place.S3("bucket", "test", endpoint, true, new AccessKey("id", "made-up", null), List.of());
        return BackupStore.open(new StoreSettings(place, "", new TreeMap<>()), Map.of(), patience);
    }
}
