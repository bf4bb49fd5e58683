package dev.kvorum.local.launch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.Pem;
import dev.kvorum.keys.PinnedTrust;
import dev.kvorum.keys.Policy;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.launch.command.Command;
import dev.kvorum.local.launch.command.FailedException;
import dev.kvorum.local.objects.Conditions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Client of the nodes' admin API for commands such as {@code ./kvorum ring}. It uses the first node that answers. */
final class NodeDoor {

    private static final int PORT = 9600;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ApiClient api;

    NodeDoor(Home home) {
        this.api = new ApiClient(home);
    }

    /**
     * Asks a node for the document at a path under {@code /admin/v1}, and prints the document as JSON or as a table.
     */
    int print(String path, Command.Output output, Table table)
            throws FailedException, IOException, InterruptedException {
        return print(get(path), output, table);
    }

    static int print(JsonNode document, Command.Output output, Table table) {
        switch (output) {
            case TABLE -> System.out.print(table.of(document));
            case JSON -> System.out.println(Json.pretty(document));
        }
        return 0;
    }

    /**
     * Runs {@code ./kvorum recover}, the recovery by force. It prints the plan, and carries it out only if the user
     * gave {@code --yes}.
     */
    int recover(Command.Consent consent) throws FailedException, IOException, InterruptedException {
        requireUp();
        TreeMap<String, JsonNode> rings = new TreeMap<>();
        TreeMap<String, JsonNode> pods = new TreeMap<>();
        for (JsonNode pod : pods()) {
            String name = Json.text(pod, "metadata", "name");
            try {
                HttpResponse<String> answer = ask(pod, "GET", "ring", "");
                if (answer.statusCode() == 200) {
                    rings.put(name, Json.parseObject(answer.body()));
                    pods.put(name, pod);
                }
            } catch (IOException silent) {
                System.out.println(name + " does not answer");
            }
        }
        RecoveryPlan plan = RecoveryPlan.of(rings);
        System.out.print(plan.text());
        if (consent == Command.Consent.ASKED) {
            throw new FailedException("nothing was done; ./kvorum recover --yes does it");
        }
        return begin(plan, Objects.requireNonNull(pods.get(plan.pod())));
    }

    private int begin(RecoveryPlan plan, JsonNode pod) throws FailedException, IOException, InterruptedException {
        String body = "{\"clusterId\":\"" + plan.clusterId() + "\",\"generation\":" + plan.generation() + "}";
        HttpResponse<String> answer = ask(pod, "POST", "recover", body);
        if (answer.statusCode() != 200) {
            throw new FailedException(plan.pod() + " refused: " + answer.body());
        }
        System.out.println(plan.pod() + " begins generation " + plan.generation());
        return 0;
    }

    private void requireUp() throws FailedException, IOException, InterruptedException {
        if (!api.answers()) {
            throw new FailedException("the local cluster is down: ./kvorum up starts it");
        }
    }

    /** Turns a JSON document of a node into a table to print. */
    @FunctionalInterface
    interface Table {
        String of(JsonNode document);
    }

    JsonNode get(String path) throws FailedException, IOException, InterruptedException {
        return send("GET", path, "");
    }

    JsonNode send(String method, String path, String body) throws FailedException, IOException, InterruptedException {
        requireUp();
        String last = "no node runs: ./kvorum status says what does";
        for (JsonNode pod : pods()) {
            String name = Json.text(pod, "metadata", "name");
            try {
                HttpResponse<String> answer = ask(pod, method, path, body);
                if (answer.statusCode() == 200) {
                    return Json.parseObject(answer.body());
                }
                if (answer.statusCode() == 400 || answer.statusCode() == 409) {
                    throw new FailedException(Json.text(Json.parseObject(answer.body()), "detail"));
                }
                last = name + " answered " + answer.statusCode() + ": " + answer.body();
            } catch (IOException e) {
                last = name + " does not answer (" + e + ")";
            }
        }
        throw new FailedException(last);
    }

    /** What the node of this pod reports of itself; empty if it does not answer. */
    Optional<JsonNode> report(JsonNode pod) throws InterruptedException {
        try {
            return Optional.of(Json.parseObject(ask(pod, "GET", "node", "").body()));
        } catch (IOException | IllegalArgumentException silent) {
            return Optional.empty();
        }
    }

    /** The numbers of plain and of anonymous clients, summed over all nodes; empty if one does not tell. */
    Optional<String> clients() throws InterruptedException {
        int plain = 0;
        int anonymous = 0;
        try {
            for (JsonNode pod : pods()) {
                JsonNode clients =
                        Json.parseObject(ask(pod, "GET", "node", "").body()).path("clients");
                if (clients.isMissingNode()) {
                    return Optional.empty();
                }
                plain += clients.path("plain").asInt();
                anonymous += clients.path("anonymous").asInt();
            }
        } catch (IOException | IllegalArgumentException silent) {
            return Optional.empty();
        }
        return Optional.of(plain + " plain, " + anonymous + " anonymous");
    }

    /** The pods that have an address: first those that are ready, then the others, both sorted by name. */
    private List<JsonNode> pods() throws IOException, InterruptedException {
        return api.list("/api/v1/pods").stream()
                .filter(pod -> !Json.text(pod, "status", "podIP").isEmpty())
                .sorted(Comparator.comparing((JsonNode pod) -> !Conditions.isTrue(pod, "Ready"))
                        .thenComparing(pod -> Json.text(pod, "metadata", "name")))
                .toList();
    }

    /** Asks over TLS if the cluster is closed. The nodes of an open one may have no keys yet. */
    private HttpResponse<String> ask(JsonNode pod, String method, String path, String body)
            throws IOException, InterruptedException {
        byte[] policy = secret(pod, "-keys", "policy.yaml");
        boolean isClosed = policy.length > 0 && Policy.parse(policy).isClosed();
        String address = (isClosed ? "https://" : "http://") + Json.text(pod, "status", "podIP") + ":" + PORT;
        String token = new String(secret(pod, "-admin", "token"), StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + "/admin/v1/" + path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token)
                .method(method, BodyPublishers.ofString(body))
                .build();
        HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(TIMEOUT);
        if (isClosed) {
            client.sslContext(trusting(secret(pod, "-admin", "ca.crt")));
        }
        try (HttpClient http = client.build()) {
            return http.send(request, BodyHandlers.ofString());
        }
    }

    private static SSLContext trusting(byte[] certificates) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new PinnedTrust(Pem.certificates(certificates))}, null);
            return context;
        } catch (GeneralSecurityException | InvalidKeys e) {
            throw new IOException("ca.crt of the admin Secret: " + e.getMessage(), e);
        }
    }

    /** One entry of a Secret of the pod's cluster; empty if there is none. */
    private byte[] secret(JsonNode pod, String suffix, String key) throws IOException, InterruptedException {
        String secret = "/api/v1/namespaces/" + Json.text(pod, "metadata", "namespace") + "/secrets/"
                + Json.text(pod, "metadata", "labels", "kvorum.dev/cluster") + suffix;
        return Base64.getDecoder()
                .decode(api.get(secret)
                        .map(found -> Json.text(found, "data", key))
                        .orElse(""));
    }
}
