package dev.kvorum.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.cli.connection.Connection;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.connection.Target;
import dev.kvorum.cli.output.Streams;
import dev.kvorum.cli.output.Terminal;
import dev.kvorum.keys.Issuer;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class ConnectionIT {

    @TempDir
    private Path directory;

    @AutoClose
    private FakeKubernetes kube;

    @BeforeEach
    void start() throws Exception {
        kube = new FakeKubernetes(directory, "*.demo-nodes.shop.svc");
    }

    @Test
    void aMissingLoginNamesTheUsersAndTheirBindingIsEnough() throws Exception {
        assertThat(kube.run("capacity").err()).contains("requires authentication", "Add --user app;");
        kube.has("secrets_demo-keys.forbidden", "");
        kube.has("secrets_demo-admin.forbidden", "");

        assertThat(kube.run("--user app capacity -o json")).isEqualTo(new Run(0, "{ }\n", ""));
        assertThat(kube.run("ring").err()).contains("Secret demo-admin");
    }

    @Test
    void aNewClusterIsEnteredAsItsFirstUserUnlessOthersHaveOtherBuckets() throws Exception {
        String user = "{'metadata':{'name':'%s'},'spec':{'cluster':{'name':'demo'},'defaultBucket':'%s'}}";
        kube.has("kvclusters_demo", "{'spec':{}}");
        kube.has("kvusers", "{'items':[" + user.formatted("demo-app", "default") + "]}");
        kube.has("secrets_demo-keys.forbidden", "");
        String ca = Files.readString(directory.resolve("ca.crt"));
        kube.hasSecret(
                "demo-app-kvuser",
                Map.of(
                        "username", "app",
                        "password", FakeKubernetes.PASSWORD,
                        "host", "demo-kv.shop.svc",
                        "ssl", "true",
                        "ca.crt", ca));
        kube.answers.put("GET /v1/buckets", "200 {'buckets':[{'name':'default'}],'defaultBucket':'default'}");
        kube.answers.put("GET /v1/buckets/default/keys/k", "200 v");

        assertThat(kube.run("get k")).isEqualTo(new Run(0, "v\n", "Using the bucket default as the user app.\n"));

        kube.has(
                "kvusers",
                "{'items':[" + user.formatted("demo-app", "default") + "," + user.formatted("shop", "carts") + "]}");
        assertThat(kube.run("get k").err()).contains("--user demo-app", "--user shop");
        assertThat(kube.run("get k -b default").out()).isEqualTo("v\n");
        kube.has("kvusers.forbidden", "");
        assertThat(kube.run("get k").out()).isEqualTo("v\n");
        kube.has("kvclusters_demo", "{'status':{'conditions':[{'type':'Secure','status':'True'}]}}");
        assertThat(kube.run("ring").code()).isZero();
    }

    @Test
    void theNodeNamesAUsersBucketAndWithAnOlderNodeNoneIsGuessed() throws Exception {
        String buckets = "200 {'buckets':[{'name':'default'},{'name':'carts'},{'name':'orders'}]%s}";
        kube.answers.put("GET /v1/buckets", buckets.formatted(",'defaultBucket':'carts'"));
        assertThat(kube.run("del k -u app").err()).contains("bucket carts");

        kube.answers.put("GET /v1/buckets", buckets.formatted(""));
        Run unknown = kube.run("del k -u app");
        assertThat(unknown.code()).isEqualTo(2);
        assertThat(unknown.err()).contains("--bucket", "default, carts, orders");

        kube.has(
                "kvusers",
                "{'items':[{'metadata':{'name':'app'},'spec':{'cluster':'demo'},'status':{'redisBucket':'orders'}}]}");
        assertThat(kube.run("del k -u app").code()).isZero();
        assertThat(kube.requests)
                .filteredOn(request -> request.contains("DELETE"))
                .containsExactly("demo-0 DELETE /v1/buckets/carts/keys/k", "demo-0 DELETE /v1/buckets/orders/keys/k");
    }

    @Test
    void aCertificateForAnotherNameGetsNoPassword() throws Exception {
        kube.close();
        kube = new FakeKubernetes(directory, "*.other-nodes.shop.svc");

        assertThat(kube.run("capacity -u app").err()).contains("is not trusted", "does not name the pod");
        try (Connection connection = connect()) {
            assertThatThrownBy(connection::dialResp).hasMessageContaining("is not trusted");
        }
        assertThat(kube.requests).isEmpty();
    }

    @Test
    void anAdminDoorWithAnotherKeyGetsNoToken() throws Exception {
        kube.hasSecret(
                "demo-admin",
                Map.of(
                        "token",
                        FakeKubernetes.TOKEN,
                        "ca.crt",
                        Issuer.peer(List.of("other")).chainPem()));

        assertThat(kube.run("ring").err()).contains("is not trusted");
        assertThat(kube.requests).isEmpty();
    }

    @Test
    void aConnectionOutlivesAllPodsThatItKnewAndLeavesNoTunnel() throws Exception {
        try (Connection connection = connect()) {
            connection.admin("ring");
            kube.hasPods("demo-2");
            connection.admin("ring");
            connection.dialResp().close();
        }

        assertThat(kube.requests).containsExactly("demo-0 GET /admin/v1/ring", "demo-2 GET /admin/v1/ring");
        for (String pid : Files.readAllLines(directory.resolve("tunnels"))) {
            ProcessHandle.of(Long.parseLong(pid))
                    .ifPresent(tunnel -> assertThat(tunnel.onExit()).succeedsWithin(Duration.ofMinutes(1)));
        }
    }

    @Test
    void aWriteGoesToAnotherNodeOnlyIfItHadNoEffect() {
        try (Connection connection = connect()) {
            kube.answers.put("demo-0 POST /v1/x", "503 {'outcome':'unknown'}");
            assertThatThrownBy(() -> connection.send(Request.door("POST", "/v1/x")))
                    .hasMessageContaining("may have taken effect");
            assertThat(kube.requests).hasSize(1);

            kube.answers.put("demo-0 POST /v1/x", "503 {'outcome':'not_applied'}");
            assertThat(connection.send(Request.door("POST", "/v1/x")).status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void byAddressThePasswordComesFromAFileAsWindowsSavesIt(String encoding) throws Exception {
        kube.close();
        kube = new FakeKubernetes(directory, "127.0.0.1");
        String text = Character.toString(0xfeff) + FakeKubernetes.PASSWORD + "\r\n";
        String password = "--password-file="
                + Files.write(directory.resolve("password"), text.getBytes(Charset.forName(encoding)));
        String server = "--server=https://127.0.0.1:" + Files.readString(directory.resolve("demo-0.port"));

        assertThat(Run.of("capacity", server, "-uapp", password).err()).contains("is not trusted", "--ca");
        assertThat(Run.of("capacity", server, "-uapp", password, "--ca=" + directory.resolve("ca.crt"))
                        .code())
                .isZero();
    }

    private Connection connect() {
        var nowhere = new Streams.Sink(new PrintStream(OutputStream.nullOutputStream(), true, UTF_8), false);
        var streams = new Streams(InputStream.nullInputStream(), nowhere, nowhere, kube.environment());
        return CommandLine.populateCommand(new Target(), "--user", "app")
                .connect(new Terminal(streams, Terminal.Format.TABLE), Optional.empty());
    }
}
