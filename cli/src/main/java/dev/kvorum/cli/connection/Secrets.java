package dev.kvorum.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.keys.Policy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Takes from a cluster's Secrets what the user has not given, and reads each at most once. A Secret that the user may
 * not read counts as empty, because a developer's own binding is enough for the data.
 */
final class Secrets {

    private final Resources resources;
    private final Given given;
    private final Map<String, Map<String, String>> read = new ConcurrentHashMap<>();
    private @Nullable JsonNode cluster;

    Secrets(Resources resources, Given given) {
        this.resources = resources;
        this.given = given;
    }

    Login login() {
        Login login = given.login();
        if ((login.user().isEmpty() && !presumesUser()) || !login.password().isEmpty() || given.hasCertificate()) {
            return login;
        }
        if (binding("password").isEmpty()) {
            throw new FailedException("the Secret " + login.user()
                    + "-kvuser is missing, unreadable or belongs to another cluster, and KVORUM_PASSWORD is not set.\n"
                    + advice(Port.HTTP));
        }
        return new Login(binding("username"), binding("password"));
    }

    /** Without credentials, a cluster that requires some is entered as the user that the operator has generated. */
    boolean presumesUser() {
        return given.login().equals(new Login("", ""))
                && !given.hasCertificate()
                && !policy().map(Policy::anonymous)
                        .orElseGet(
                                () -> cluster().at("/spec/security/anonymous").asBoolean())
                && !binding("password").isEmpty();
    }

    String bearer() {
        return given.bearer(entry(resources.name() + "-admin", "token"));
    }

    /** Empty for an open cluster, whose nodes may have no keys yet. Kubernetes encrypts the tunnel in any case. */
    Optional<Tls> tls(Port port) {
        if (!isClosed(port) && !given.hasCertificate()) {
            return Optional.empty();
        }
        String stored = entry(resources.name() + (port == Port.ADMIN ? "-admin" : "-keys"), "ca.crt");
        if (stored.isEmpty() && port == Port.ADMIN && !given.hasAdminCa()) {
            throw new FailedException("to verify the admin API's certificate you need permission to read the Secret "
                    + resources.name() + "-admin, or give its ca.crt as --admin-ca");
        }
        return Optional.of(given.tls(port, stored.isEmpty() && port != Port.ADMIN ? binding("ca.crt") : stored));
    }

    private boolean isClosed(Port port) {
        return policy().map(Policy::isClosed).orElseGet(() -> seemsClosed(port));
    }

    /** For a user who may not read the policy. A spec that says nothing can be that of an open or a closed cluster. */
    private boolean seemsClosed(Port port) {
        JsonNode security = cluster().at("/spec/security");
        return Json.text(security, "tls").equals("Required")
                || !security.path("anonymous").asBoolean(true)
                || Json.text(Resources.condition(cluster(), "Secure"), "status").equals("True")
                || (port != Port.ADMIN && (given.hasCa() || binding("ssl").equals("true")));
    }

    private Optional<Policy> policy() {
        return Optional.of(entry(resources.name() + "-keys", "policy.yaml"))
                .filter(text -> !text.isEmpty())
                .map(text -> Policy.parse(text.getBytes(UTF_8)));
    }

    private synchronized JsonNode cluster() {
        if (cluster == null) {
            cluster = resources.cluster();
        }
        return cluster;
    }

    String advice(Port port) {
        if (port == Port.ADMIN) {
            return "You need permission to read the Secret " + resources.name()
                    + "-admin, or a --user with an admin role.";
        }
        try {
            List<String> users = resources.list(Kind.KVUSERS).stream()
                    .map(Resources::nameOf)
                    .limit(10)
                    .toList();
            return users.isEmpty()
                    ? "Create a user with: kvorum user create NAME --bucket BUCKET. Then add --user NAME."
                    : "Add --user " + String.join(" or --user ", users)
                            + "; the password is read from the user's Secret.";
        } catch (FailedException mayNotList) {
            return "Add --user with the name of a KVUser; the password is read from its Secret.";
        }
    }

    private String binding(String key) {
        String secret = Given.or(given.login().user(), resources.name() + "-app") + "-kvuser";
        boolean isOurs = secret.matches("[a-z0-9][-a-z0-9]*")
                && entry(secret, "host").startsWith(resources.name() + "-kv." + resources.namespace() + ".");
        return isOurs ? entry(secret, key) : "";
    }

    private String entry(String secret, String key) {
        return read.computeIfAbsent(secret, this::ifAllowed).getOrDefault(key, "");
    }

    private Map<String, String> ifAllowed(String secret) {
        try {
            return resources.secret(secret);
        } catch (FailedException e) {
            if (Resources.isForbidden(e)) {
                return Map.of();
            }
            throw e;
        }
    }
}
