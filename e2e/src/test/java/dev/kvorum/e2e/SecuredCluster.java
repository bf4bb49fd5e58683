package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A KVCluster with the KVUser {@code shop}, as its administrator sees it with kubectl and curl. */
record SecuredCluster(Ground ground, String name) {

    static final String USER = "kvuser/shop";
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** Applies the example for production under this cluster's name. */
    void found() throws IOException {
        ground.apply(ShortLivedNodes.in(Files.readString(ground.home().resolve("examples/production.yaml")))
                .replace("name: demo", "name: " + name));
    }

    void awaitClosed() {
        await().untilAsserted(
                        () -> assertThat(condition("kvc/" + name, "Secure")).startsWith("True Closed"));
        await().untilAsserted(
                        () -> assertThat(condition("kvc/" + name, "Ready")).startsWith("True"));
        awaitUser();
    }

    void awaitUser() {
        await().untilAsserted(() -> assertThat(condition(USER, "Ready")).startsWith("True"));
    }

    /** Status, reason and message of an object's condition. */
    String condition(String object, String type) {
        String path = "{.status.conditions[?(@.type=='" + type + "')]['status', 'reason', 'message']}";
        return ground.peek(path, object);
    }

    Binding binding() {
        return binding("shop");
    }

    Binding binding(String user) {
        JsonNode secret = secret(user + "-kvuser");
        return new Binding(
                text(secret, "host"), text(secret, "username"), text(secret, "password"), text(secret, "ca.crt"));
    }

    /** Asks for another password, and waits until the user's Secret has it. */
    Binding rotatePassword() {
        String former = binding().password();
        ground.run("annotate", USER, "kvorum.dev/rotate=1");
        return await().until(this::binding, now -> !now.password().equals(former));
    }

    /** The certificate that each node shows to clients. Throws unless all are valid for this binding. */
    List<X509Certificate> certificates(Binding binding) throws IOException {
        List<X509Certificate> shown = new ArrayList<>();
        for (String address : ground.addresses(name)) {
            try (var plain = RedisTalk.connect(address, RedisTalk.PORT, TIMEOUT);
                    var secured = binding.secure(plain)) {
                shown.add((X509Certificate) secured.getSession().getPeerCertificates()[0]);
            }
        }
        return shown;
    }

    /** Waits until this holds for each node's {@code GET /admin/v1/node}. */
    void awaitNodes(Consumer<JsonNode> assertion) {
        await().untilAsserted(() -> {
            JsonNode admin = secret(name + "-admin");
            String login = "Authorization: Bearer " + text(admin, "token").strip();
            assertThat(ground.addresses(name)).isNotEmpty().allSatisfy(address -> {
                String url = "https://localhost:9600/admin/v1/node";
                assertion.accept(Ground.json(curl(address, text(admin, "ca.crt"), "--header", login, url)));
            });
        });
    }

    /** Runs curl, which connects to this address whatever host the URL names, and returns its output. */
    String curl(String address, String ca, String... arguments) throws IOException {
        Path trusted = Files.writeString(ground.home().resolve("e2e/target/" + name + "-ca.crt"), ca);
        List<String> command = new ArrayList<>(
                List.of("curl", "-sS", "--cacert", trusted.toString(), "--connect-to", "::" + address + ":"));
        command.addAll(List.of(arguments));
        return Shell.run(TIMEOUT, Map.of(), command).outOrFail();
    }

    private JsonNode secret(String secret) {
        return Ground.json(ground.read("{.data}", "secret", secret));
    }

    private static String text(JsonNode secret, String key) {
        return new String(Base64.getDecoder().decode(secret.path(key).asText()), StandardCharsets.UTF_8);
    }

    void delete() {
        ground.kubectl("delete", USER, "kvc/" + name, "--ignore-not-found");
        ground.kubectl("delete", "pvc,secret", "-l", "kvorum.dev/cluster=" + name, "--wait=false");
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }
}
