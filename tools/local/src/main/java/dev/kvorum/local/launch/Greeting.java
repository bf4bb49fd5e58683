package dev.kvorum.local.launch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.objects.Meta;
import java.util.List;
import java.util.stream.Collectors;

/** Prints what {@code ./kvorum up} shows at its end: the addresses of the nodes, and commands to try. */
final class Greeting {

    private static final int HTTP = 8080;
    private static final int RESP = 6380;
    private static final String WITH_LOGIN = "./kvorum user list\n  ./kvorum put hello world --user NAME";

    private Greeting() {}

    /** The policy and the buckets come from the report of a node, because the spec may be silent about them. */
    static void print(Home home, JsonNode cluster, JsonNode report, List<String> addresses, String elapsed) {
        boolean needsTls = report.at("/keys/tls").asText().equals("Required");
        boolean isClosed = needsTls || !report.at("/keys/anonymous").asBoolean(true);
        System.out.printf(
                """
                KVCluster %s is Ready: %d nodes, %s.

                  HTTP        %s
                  RESP        %s
                  kubeconfig  %s

                Try:
                  %s
                  ./kvorum kubectl get kvclusters,pods -o wide
                """,
                Meta.name(cluster),
                addresses.size(),
                elapsed,
                each(addresses, (needsTls ? "https://%s:" : "http://%s:") + HTTP),
                each(addresses, "%s:" + RESP),
                home.kubeconfig(),
                isClosed ? WITH_LOGIN : withoutLogin(addresses.getFirst(), HTTP, RESP, firstDatabase(report)));
    }

    static String withoutLogin(String address, int httpPort, int respPort, String bucket) {
        return "curl -X PUT -d world http://%s:%d/v1/buckets/%s/keys/hello%n  redis-cli -h %s -p %d GET hello"
                .formatted(address, httpPort, bucket, address, respPort);
    }

    private static String firstDatabase(JsonNode report) {
        for (JsonNode bucket : report.path("buckets")) {
            if (bucket.path("database").asInt(-1) == 0) {
                return bucket.path("name").asText();
            }
        }
        return "default";
    }

    private static String each(List<String> addresses, String form) {
        return addresses.stream().map(form::formatted).collect(Collectors.joining("  "));
    }
}
