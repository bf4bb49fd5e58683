package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.frame.Subcommand;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.output.Text;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages KVUsers or, in a cluster that was named by its address, the users of the admin API. */
@Command(name = "user", description = "List, create and delete users, and rotate their passwords.")
public final class UserCommand extends Subcommand {

    private static final int MAX_LOOKS = 60;
    private static final SecureRandom RANDOM = new SecureRandom();

    @Command(description = "List the users.")
    void list() {
        List<String> titles = List.of("NAME", "BUCKET", "ADMIN", "RIGHTS");
        terminal()
                .show(
                        connection().admin("users"),
                        all -> Text.table(titles, Json.items(all, "users"), UserCommand::row));
    }

    private static List<String> row(JsonNode user) {
        String rights =
                Json.items(user, "rights").stream().map(UserCommand::describe).collect(Collectors.joining(", "));
        return List.of(Json.text(user, "name"), Json.text(user, "defaultBucket"), Json.text(user, "admin"), rights);
    }

    private static String describe(JsonNode right) {
        String prefix = Json.text(right, "prefix");
        String allowed =
                Json.items(right, "allow").stream().map(JsonNode::asText).collect(Collectors.joining("+"));
        return allowed + " " + Json.text(right, "bucket") + (prefix.isEmpty() ? "" : "/" + prefix);
    }

    @Command(description = "Create a user with a random password.")
    void create(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin UserFields fields,
            @Option(names = "--dry-run", description = "Only print the KVUser manifest.") boolean isDry) {
        fields.check();
        ObjectNode user = fields.document();
        if (fields.makesPrivate
                && (fields.bucket.isEmpty() || isDry || connection().resources().isPresent())) {
            throw new MisuseException("--private needs --bucket, and a cluster that is named by its address");
        }
        if (isDry || connection().resources().isPresent()) {
            user.putObject("cluster").put("name", resources().name());
            if (isDry) {
                terminal().show(resources().manifest("KVUser", name, user), JsonNode::toPrettyString);
                return;
            }
            resources().create("KVUser", name, user);
            String text = "The user %s is ready. Its Secret is %s-kvuser; to use it with this command, add --user %s."
                    .formatted(name, name, name);
            terminal().show(awaitReady(name), _ -> text);
        } else if (known(name).isPresent()) {
            throw new FailedException("the user " + name + " exists already");
        } else if (fields.bucket.isEmpty()) {
            declareRedis(name, fields);
            putWithNewPassword(name, fields.documentWith(name));
        } else {
            if (fields.makesPrivate) {
                markPrivate(fields.bucket);
            }
            putWithNewPassword(name, user);
        }
    }

    /** A user's Redis that was restored from a backup of release 0.4.0 has no mark. */
    private void markPrivate(String name) {
        ObjectNode bucket = Json.items(connection().admin("node"), "buckets").stream()
                .filter(each -> Json.text(each, "name").equals(name))
                .findFirst()
                .orElseThrow(() -> new FailedException("there is no bucket " + name))
                .deepCopy();
        connection()
                .send(Request.admin("PUT", "buckets/" + name).body(bucket.put("private", true)))
                .json();
    }

    /** An existing bucket may hold another application's keys, so the user does not get it unasked. */
    private void declareRedis(String name, UserFields fields) {
        if (connection().admin("node").path("buckets").findValuesAsText("name").contains(name)) {
            throw new FailedException("the bucket " + name + " exists already; to give it to the user, replace "
                    + (fields.hasShardedRedis ? "--sharded-redis" : "--redis") + " with --bucket " + name
                    + " --private");
        }
        ObjectNode bucket = Json.object().put("name", name).put("redis", true);
        if (fields.hasShardedRedis) {
            bucket.put("crossSlot", true);
        }
        Answer answer = connection()
                .send(Request.admin("POST", "buckets").body(bucket.deepCopy().put("private", true)));
        // Once the nodes are updated, they know the bucket by its user's name.
        boolean isTooOld =
                answer.code().equals("nodes_too_old") || answer.detail().startsWith("private is not a known");
        if (isTooOld) {
            terminal().note("Until all nodes run release 0.5.0, anonymous clients can use this user's bucket.");
            answer = connection().send(Request.admin("POST", "buckets").body(bucket));
        }
        // Release 0.3.0 knows both fields, but takes them together for a mistake.
        if (answer.status() == 400 && answer.detail().contains("leave out oneSlot, redis and")) {
            throw new FailedException("a sharded Redis needs nodes of release 0.4.0 or later; update them");
        }
        answer.json();
        terminal().note("The Redis bucket " + name + " is created.");
    }

    private JsonNode awaitReady(String name) {
        for (int looks = 0; ; looks++) {
            JsonNode user = kvUser(name);
            JsonNode ready = Resources.condition(user, "Ready");
            String why = ready.path("message").asText("the operator has not answered");
            if (Resources.isReady(user)) {
                return user;
            } else if (looks == MAX_LOOKS || !Json.text(ready, "reason").matches("|Spreading|ClusterUnavailable")) {
                throw new FailedException("the KVUser " + name + " was created, but is not ready: " + why);
            }
            terminal().progress(0, 0, why);
            pause();
        }
    }

    @Command(description = "Print the password from a KVUser's Secret.")
    void password(@Parameters(paramLabel = "NAME") String name) {
        String secret = Json.text(kvUser(name), "status", "binding", "name");
        String password = secret.isEmpty() ? null : resources().secret(secret).get("password");
        if (password == null) {
            throw new FailedException("the user has no Secret yet; kubectl get kvusers says why");
        }
        showPassword(name, password);
    }

    @Command(
            description =
                    "Rotate the password. The old one stays valid for a day, or for the KVUser's password.overlap.")
    void rotate(@Parameters(paramLabel = "NAME") String name) {
        if (connection().resources().isEmpty()) {
            ObjectNode user = unowned(name).deepCopy();
            user.retain("defaultBucket", "rights", "admin", "requestsPerSecondPerNode", "certificateName");
            putWithNewPassword(
                    name, user.removeNulls().put("overlapMs", Duration.ofDays(1).toMillis()));
            return;
        }
        String supplied = Json.text(kvUser(name), "spec", "password", "secretName");
        if (!supplied.isEmpty()) {
            throw new FailedException("this password is not generated: change the Secret " + supplied);
        }
        String secret = name + "-kvuser";
        String former = resources().secret(secret).getOrDefault("password", "");
        JsonNode done =
                resources().annotate(Kind.KVUSERS, name, "rotate", Instant.now().toString());
        awaitOperator(
                "the Secret " + secret + " still has the old password",
                () -> !resources()
                        .secret(secret)
                        .getOrDefault("password", former)
                        .equals(former));
        terminal().show(done, _ -> "The Secret " + secret + " has a new password.");
    }

    private void awaitOperator(String unless, BooleanSupplier isDone) {
        resources().requireUnpaused();
        try {
            for (int looks = 0; !isDone.getAsBoolean(); looks++) {
                if (looks == MAX_LOOKS) {
                    throw new FailedException(unless + "; check that the operator is running");
                }
                terminal().progress(0, 0, "waiting for the operator");
                pause();
            }
        } catch (FailedException e) {
            throw new FailedException("the request is stored, but not confirmed: " + e.getMessage(), e);
        }
    }

    @Command(description = "Delete a user.")
    void delete(@Parameters(paramLabel = "NAME") String name) {
        if (connection().resources().isPresent()) {
            JsonNode user = kvUser(name);
            if (name.equals(resources().name() + "-app")
                    && resources().cluster().at("/spec/security/anonymous").isMissingNode()) {
                throw new FailedException("the operator would create " + name
                        + " again; first set spec.security.anonymous in the KVCluster, or rotate the password");
            }
            resources().delete(Kind.KVUSERS, name);
            // A later KVUser of this name would get the password that is left in the Secret.
            String secret = user.at("/status/binding/name").asText();
            if (!secret.isEmpty()
                    && resources()
                            .get(Kind.SECRETS, secret)
                            .filter(UserCommand::hasNoOwner)
                            .isPresent()) {
                resources().delete(Kind.SECRETS, secret);
            }
            awaitOperator("the nodes still accept " + name, () -> known(name).isEmpty());
            terminal().show(user, _ -> "The KVUser " + name + " is deleted, and its access is revoked.");
        } else {
            JsonNode user = unowned(name);
            connection()
                    .send(Request.admin("DELETE", "users/" + Request.escape(name)))
                    .json();
            terminal().show(user, _ -> "The user " + name + " is deleted.");
        }
    }

    private static boolean hasNoOwner(JsonNode object) {
        return object.at("/metadata/ownerReferences").isEmpty();
    }

    private JsonNode kvUser(String name) {
        return resources()
                .get(Kind.KVUSERS, name)
                .filter(resources()::isNamedBy)
                .orElseThrow(
                        () -> new FailedException(resources().name() + " has no KVUser " + name + " in its namespace"));
    }

    private Optional<JsonNode> known(String name) {
        return Json.items(connection().admin("users"), "users").stream()
                .filter(user -> Json.text(user, "name").equals(name))
                .findFirst();
    }

    private JsonNode unowned(String name) {
        JsonNode user = known(name).orElseThrow(() -> new FailedException("there is no user " + name));
        if (!Json.text(user, "owner").isEmpty()) {
            throw new FailedException("the owner of " + name + " would undo this; for a KVUser, go through Kubernetes");
        }
        return user;
    }

    private void putWithNewPassword(String name, ObjectNode user) {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        String password = HexFormat.of().formatHex(bytes);
        connection()
                .send(Request.admin("PUT", "users/" + Request.escape(name)).body(user.put("password", password)))
                .json();
        terminal().note("The password of " + name + ", which cannot be shown again:");
        showPassword(name, password);
    }

    private void showPassword(String name, String password) {
        terminal().show(Json.object().put("name", name).put("password", password), _ -> password);
    }
}
