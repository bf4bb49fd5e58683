package dev.kvorum.cli.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.Run;
import dev.kvorum.cli.connection.Tls;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Wire;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports from a fake Redis Cluster of one node, which announces its address and has only names in its certificate. */
class RedisSourceIT {

    /** Separates a command's first reply from its later ones. */
    private static final String THEN = " then ";

    private final Map<String, String> replies = new ConcurrentHashMap<>();
    private final ServerSocket server;
    private final Path caFile;

    RedisSourceIT(@TempDir Path directory) throws IOException {
        Credential ca = Issuer.ca("tests", Instant.now());
        Credential shown = Issuer.signed(ca, List.of("localhost", "cache.example"), Instant.now(), Duration.ofDays(1));
        caFile = Files.writeString(directory.resolve("ca.crt"), ca.chainPem());
        server = new Tls(ca.chainPem(), "", shown.chainPem(), shown.keyPem())
                .context()
                .getServerSocketFactory()
                .createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        replies.putAll(Map.of(
                "INFO",
                "+",
                "PEXPIRETIME",
                ":-1",
                "SCAN",
                "*2|+0|*1|+k",
                "TYPE",
                "+string",
                "STRLEN",
                ":1",
                "GET",
                "+v"));
        Thread.startVirtualThread(this::serve);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void anAnnouncedAddressIsVerifiedByTheNameOfTheSeed() {
        announceAddress();
        Run run = importFrom("localhost");
        assertThat(run.out()).as(run.err()).contains("\"value\":\"v\"");
        assertThat(importFrom("127.0.0.1").err()).contains("--redis-server-name");
    }

    @Test
    void anOptionGivesTheNameToVerify() {
        announceAddress();
        assertThat(importFrom("127.0.0.1", "--redis-server-name", "cache.example")
                        .code())
                .isZero();
        assertThat(importFrom("localhost", "--redis-server-name", "other.example")
                        .code())
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"subexpiry", "keys_with_volatile_items"})
    void fieldsKeepTheirExpiriesInSmallAndLargeHashes(String counter) {
        replies.put("INFO keyspace", "+db0:keys=2,expires=0,avg_ttl=0," + counter + "=2");
        replies.putAll(Map.of("SCAN", "*2|+0|*2|+small|+large", "TYPE", "+hash", "HLEN", ":3", "HLEN large", ":5000"));
        replies.put("HGETALL", "*6|+a|+1|+b|+2|+gone|+3");
        replies.put("HSCAN", "*2|+0|*6|+a|+1|+b|+2|+gone|+3");
        replies.put("HPEXPIRETIME", "*3|:-1|:900|:-2");

        String value = "\"value\":[[\"a\",\"1\"],[\"b\",\"2\",\"1970-01-01T00:00:00.900Z\"]]";
        assertThat(importFrom("localhost").out().lines()).hasSize(2).allMatch(line -> line.contains(value));
    }

    @Test
    void aTrimThatOvertakesTheReadOfAStreamLeavesNoGap() {
        String facts = "*4|+last-generated-id|+9-0|+first-entry|*2|+%s|*0";
        replies.putAll(Map.of("TYPE", "+stream", "XLEN", ":5000", "XINFO GROUPS k", "*0"));
        replies.put("XINFO STREAM k", facts.formatted("1-0") + THEN + facts.formatted("9-0"));
        replies.put("XRANGE", "*2|*2|+1-0|*2|+a|+b|*2|+9-0|*2|+a|+b");
        assertThat(importFrom("localhost").out()).contains("\"id\":\"9-0\"").doesNotContain("1-0");
    }

    @Test
    void aKeyOfAModuleIsNamed() {
        replies.put("TYPE", "+ReJSON-RL");
        Run run = importFrom("localhost");
        assertThat(run.err()).contains("key \"k\": its type ReJSON-RL cannot be copied");
        assertThat(run.code()).isOne();
    }

    @Test
    void aDatabaseThatKvorumDoesNotListIsFoundAndUnreadableFunctionsAreNamed() {
        replies.putAll(Map.of("INFO keyspace", "+# Keyspace", "INFO server", "+kvorum_state:serving"));
        replies.putAll(Map.of("SELECT 5", "+OK", "FUNCTION", "-NOPERM no"));
        assertThat(importFrom("localhost").err())
                .containsOnlyOnce("end the address with")
                .contains("/5", "may have functions");
    }

    @Test
    void aReplicaWhoseMasterHasRestartedEmptyShowsALossButAFlushDoesNot() throws IOException {
        var address = RedisAddress.parse("rediss://localhost:" + server.getLocalPort())
                .orElseThrow();
        try (var source = new RedisSource(address, "", new Tls(Files.readString(caFile), "", "", "").context(), "")) {
            replies.put("INFO replication", "$28|role:slave|master_replid:aa");
            replies.put("INFO keyspace", "+db0:keys=9,expires=0");
            Census full = source.census();
            replies.put("INFO keyspace", "+# Keyspace");
            assertThat(source.census().lossSince(full)).isEmpty();

            replies.put("INFO replication", "$28|role:slave|master_replid:bb");
            assertThat(source.census().lossSince(full)).contains("Redis has restarted with 0 of its 9 keys");
        }
    }

    @Test
    void aClusterThatHidesItsFlagIsFoundByItsSlots() {
        announceAddress();
        replies.remove("INFO cluster");
        assertThat(importFrom("localhost", "--cluster").code()).isZero();
    }

    private void announceAddress() {
        replies.put("INFO cluster", "+cluster_enabled:1");
        replies.put("CLUSTER SLOTS", "*1|*3|:0|:16383|*2|+127.0.0.1|:" + server.getLocalPort());
    }

    private Run importFrom(String host, String... options) {
        String address = "rediss://" + host + ":" + server.getLocalPort();
        return Run.of(Stream.concat(
                        Stream.of("import", "--dry-run", "--from", address, "--redis-ca", caFile.toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    /** Answers each command by its whole text, or else by its name. */
    private void serve() {
        try (Socket socket = server.accept()) {
            Thread.startVirtualThread(this::serve);
            Wire wire = new Wire(socket);
            while (!server.isClosed()) {
                List<String> words =
                        wire.read().items().stream().map(Reply::text).toList();
                String reply = replies.getOrDefault(
                        String.join(" ", words), replies.getOrDefault(words.getFirst(), "-ERR unknown command"));
                if (reply.contains(THEN)) {
                    replies.put(String.join(" ", words), reply.split(THEN, -1)[1]);
                    reply = reply.split(THEN, -1)[0];
                }
                socket.getOutputStream()
                        .write((reply + "|").replace("|", "\r\n").getBytes(UTF_8));
            }
        } catch (IOException _) {
            // The client has left, or the test is over.
        }
    }
}
