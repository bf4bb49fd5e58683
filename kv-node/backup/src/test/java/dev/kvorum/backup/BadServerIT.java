package dev.kvorum.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.kvorum.backup.store.BackupStore;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.keys.backup.AccessKey;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An S3 server on loopback that is full, slow, overloaded, dying, or none at all. */
class BadServerIT {
    private static final AccessKey KEY = new AccessKey("id", "made-up", null);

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
    void aLockedBucketThatLosesAnAnswerHasTheFileAllTheSame(@TempDir Path directory) throws IOException {
        Map<String, byte[]> objects = new ConcurrentHashMap<>();
        server.createContext("/", call -> {
            try (call) {
                String name = call.getRequestURI().getPath();
                if (call.getRequestMethod().equals("GET")) {
                    answer(call, 200, new String(objects.getOrDefault(name, new byte[0]), StandardCharsets.UTF_8));
                } else if (objects.putIfAbsent(name, call.getRequestBody().readAllBytes()) != null) {
                    byte[] refusal =
                            "<Error><Code>ObjectLockedByBucketPolicy</Code></Error>".getBytes(StandardCharsets.UTF_8);
                    call.sendResponseHeaders(403, refusal.length);
                    call.getResponseBody().write(refusal);
                }
            }
        });

        try (BackupStore store = store(Duration.ofMinutes(1));
                var replica = new Replica(directory.resolve("node"))) {
            var carrier = new Carrier(store, Map.of());
            carrier.put("manifest", new byte[] {'a'});
            carrier.put("manifest", new byte[] {'a'});
            Path piece = Files.writeString(directory.resolve("piece"), "keys");
            try (var scratch = replica.storage.transfers().scratch()) {
                assertThat(carrier.upload("piece", piece, SlotRange.ALL, scratch)
                                .sizeBytes())
                        .isEqualTo(4);
            }

            assertThatThrownBy(() -> carrier.put("manifest", new byte[] {'b'}))
                    .hasFieldOrPropertyWithValue("code", Code.STORE_DENIED)
                    .hasMessageContaining("retention lock");
        }
    }

    @Test
    void aPodWithoutAnIdentityDoesNotTakeTheRoleOfItsHost() {
        var place = new Place.S3(
                "bucket", "test", "http://127.0.0.1:" + server.getAddress().getPort(), true, null, List.of());
        var settings = new StoreSettings(place, "", new TreeMap<>());
        server.createContext("/", call -> answer(call, 200, ""));

        System.setProperty("aws.disableEc2Metadata", "true");
        try (var store = BackupStore.open(settings, Map.of("KUBERNETES_SERVICE_HOST", "x"), Duration.ofMinutes(1))) {
            assertThatThrownBy(() -> store.delete("file"))
                    .hasFieldOrPropertyWithValue("code", Code.STORE_MISCONFIGURED)
                    .hasMessageContainingAll("no workload identity", "kvorum restart");
        } finally {
            System.clearProperty("aws.disableEc2Metadata");
        }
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

    @ParameterizedTest
    @CsvSource({
        "400, XMinioAdminBucketQuotaExceeded, STORE_FULL",
        "403, QuotaExceeded, STORE_FULL",
        "400, ExpiredToken, STORE_DENIED"
    })
    void aLargeUploadThatIsRefusedEarlyKeepsItsCause(int status, String word, Code code) throws IOException {
        try (var early = new ServerSocket(0, 0, server.getAddress().getAddress());
                BackupStore store = store(early.getLocalPort(), KEY, Duration.ofMinutes(1))) {
            Thread.ofVirtual()
                    .start(() -> refuseAfterTheHeaders(early, status, "<Error><Code>" + word + "</Code></Error>"));

            assertThatThrownBy(() -> store.put("file", 16 << 20, () -> new ByteArrayInputStream(new byte[16 << 20])))
                    .hasFieldOrPropertyWithValue("code", code)
                    .hasMessageContaining(word);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "507, XMinioStorageFull, STORE_FULL",
        "404, NoSuchBucket, STORE_MISSING",
        "200, quota, STORE_UNAVAILABLE"
    })
    void aLargeUploadThatIsCutOffGetsTheCauseOfASmallOne(int status, String word, Code code) {
        // The server says "100 Continue" by itself, and closes a connection whose large body is left unread.
        server.createContext("/", HttpExchange::close);
        server.createContext(
                "/bucket/file.probe",
                call -> answer(call, status, status == 200 ? "" : "<Error><Code>" + word + "</Code></Error>"));

        assertThatThrownBy(() -> put(Duration.ofMinutes(1), new byte[16 << 20]))
                .hasFieldOrPropertyWithValue("code", code)
                .hasMessageContainingAll("s3://bucket/file", word);
    }

    /** Like a server written in Go, it reads only a small body before it closes the connection. */
    private static void refuseAfterTheHeaders(ServerSocket listener, int status, String body) {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                var in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
                long length = in.lines()
                        .takeWhile(line -> !line.isEmpty())
                        .filter(line -> line.startsWith("Content-Length: "))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .sum();
                var _ = in.skip(length < 256 << 10 ? length : 0);
                String answer = "HTTP/1.1 " + status + " No\r\nConnection: close\r\nContent-Length: " + body.length()
                        + "\r\n\r\n" + body;
                socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
            } catch (IOException closed) {
                // The client has hung up, or the test has ended.
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "503, ServiceUnavailable, STORE_UNAVAILABLE",
        "400, IDPCommunicationError, STORE_UNAVAILABLE",
        "403, AccessDenied, STORE_DENIED"
    })
    void aFailingWorkloadIdentityIsNamedAndNoOtherIsTried(int status, String word, Code code, @TempDir Path directory)
            throws IOException {
        server.createContext(
                "/",
                call -> answer(
                        call, status, "<ErrorResponse><Error><Code>" + word + "</Code></Error></ErrorResponse>"));
        server.createContext(
                "/other",
                call -> answer(
                        call,
                        200,
                        "{\"AccessKeyId\":\"other\",\"SecretAccessKey\":\"made-up\","
                                + "\"Token\":\"made-up\",\"Expiration\":\"2999-01-01T00:00:00Z\"}"));
        server.createContext("/bucket", call -> answer(call, 200, ""));

        withWorkloadIdentity(
                directory,
                store -> assertThatThrownBy(() -> store.delete("file"))
                        .hasFieldOrPropertyWithValue("code", code)
                        .hasMessageContainingAll("STS", word));
    }

    @Test
    void rejectedCredentialsAreRenewedAndTheirExpiryIsAnOutageOfSts(@TempDir Path directory) throws IOException {
        var issued = new AtomicInteger();
        var firstValid = new AtomicInteger(2);
        server.createContext("/", call -> {
            int number = issued.incrementAndGet();
            answer(call, number <= 2 ? 200 : 503, credentials(number));
        });
        server.createContext("/bucket", call -> {
            int token = Integer.parseInt(call.getRequestHeaders().getFirst("X-Amz-Security-Token"));
            boolean isValid = token >= firstValid.get();
            answer(call, isValid ? 200 : 400, isValid ? "" : "<Error><Code>ExpiredToken</Code></Error>");
        });

        withWorkloadIdentity(directory, store -> {
            store.delete("file");
            assertThat(issued).hasValue(2);
            firstValid.set(3);
            assertThatThrownBy(() -> store.delete("file"))
                    .hasFieldOrPropertyWithValue("code", Code.STORE_UNAVAILABLE)
                    .hasMessageContainingAll("s3://bucket/file", "STS");
        });
    }

    @Test
    void aLargeUploadWhoseCredentialsWereRenewedTooLateIsNoFullStore(@TempDir Path directory) throws IOException {
        server.createContext("/", call -> answer(call, 200, credentials(1)));
        server.createContext("/bucket/file", call -> answer(call, 400, ""));
        server.createContext("/bucket/file.probe", call -> answer(call, 200, ""));
        byte[] large = new byte[1 << 20];

        withWorkloadIdentity(
                directory,
                store -> assertThatThrownBy(
                                () -> store.put("file", large.length, () -> new ByteArrayInputStream(large)))
                        .hasFieldOrPropertyWithValue("code", Code.STORE_UNAVAILABLE)
                        .hasMessageContaining("takes one byte"));
    }

    private static String credentials(int number) {
        return """
                <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                <AccessKeyId>id-%d</AccessKeyId><SecretAccessKey>made-up</SecretAccessKey>
                <SessionToken>%<d</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
                </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                """.formatted(number);
    }

    private void withWorkloadIdentity(Path directory, Consumer<BackupStore> use) throws IOException {
        int port = server.getAddress().getPort();
        Map<String, String> pod = Map.of(
                "aws.disableEc2Metadata",
                "true",
                "aws.configFile",
                directory.resolve("none").toString(),
                "aws.sharedCredentialsFile",
                directory.resolve("none").toString(),
                "aws.region",
                "test",
                "aws.roleArn",
                "arn:aws:iam::1:role/made-up",
                "aws.webIdentityTokenFile",
                Files.writeString(directory.resolve("token"), "made-up").toString(),
                "aws.endpointUrlSts",
                "http://127.0.0.1:" + port,
                "aws.containerCredentialsFullUri",
                "http://127.0.0.1:" + port + "/other");
        pod.forEach(System::setProperty);
        try (BackupStore store = store(port, null, Duration.ofMinutes(1))) {
            use.accept(store);
        } finally {
            pod.keySet().forEach(System::clearProperty);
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
        return store(server.getAddress().getPort(), KEY, patience);
    }

    private static BackupStore store(int port, @Nullable AccessKey key, Duration patience) {
        String endpoint = "http://127.0.0.1:" + port;
        var place = new Place.S3("bucket", "test", endpoint, true, key, List.of());
        return BackupStore.open(new StoreSettings(place, "", new TreeMap<>()), Map.of(), patience);
    }
}
