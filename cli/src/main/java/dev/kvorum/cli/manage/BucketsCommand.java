package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.frame.Subcommand;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and deletes buckets. It uses the admin API on Kubernetes too, so that a refusal shows at once. */
@Command(name = "bucket", description = "List buckets, and delete one with all its keys.")
public final class BucketsCommand extends Subcommand {

    /** How the operator names the Redis of a KVUser. */
    private static final String OF_A_KVUSER = "(user|sharded)-.+-[0-9a-f]{16}";

    @Command(description = "List the buckets, with estimates of their keys and sizes.")
    void list() {
        ObjectNode node = connection().admin("node").deepCopy();
        List<String> failures = new ArrayList<>();
        Map<String, ObjectNode> estimates = BucketEstimates.of(connection(), node, failures::add);
        for (JsonNode bucket : Json.items(node, "buckets")) {
            ((ObjectNode) bucket).setAll(estimates.getOrDefault(Json.text(bucket, "name"), Json.object()));
        }
        List<String> titles = List.of("NAME", "MODE", "DATABASE", "ID", "KEYS (EST.)", "SIZE (EST.)", "LEADER");
        terminal()
                .show(
                        node.retain("buckets", "bucketIds"),
                        _ -> Text.table(titles, Json.items(node, "buckets"), bucket -> row(node, bucket)));
        if (!failures.isEmpty()) {
            throw new FailedException("the sizes are incomplete: " + String.join("\n", failures));
        }
    }

    private static List<String> row(JsonNode node, JsonNode bucket) {
        String name = Json.text(bucket, "name");
        return List.of(
                name,
                mode(bucket),
                Json.text(bucket, "database"),
                idOf(node, name).orElse(""),
                Json.text(bucket, "keys"),
                bucket.has("bytes") ? Text.bytes(bucket.path("bytes").asLong()) : "",
                Json.text(bucket, "leader"));
    }

    private static String mode(JsonNode bucket) {
        boolean spansSlots = bucket.path("crossSlot").asBoolean();
        if (bucket.path("redis").asBoolean()) {
            return spansSlots ? "leader (sharded redis)" : "leader (redis)";
        }
        return Json.text(bucket, "mode") + (spansSlots ? " (crossSlot)" : "");
    }

    @Command(description = "Delete a bucket and all its keys permanently.")
    void delete(
            @Parameters(paramLabel = "NAME", description = "The bucket's name or ID.") String bucket,
            @Option(names = "--yes", description = "Confirm the deletion.") boolean isAgreed) {
        JsonNode node = connection().admin("node");
        if (!node.has("bucketIds")) {
            throw new FailedException("these nodes are too old to delete a bucket; update them");
        }
        String id = idOf(node, bucket)
                .orElseThrow(() -> new FailedException(
                        "there is no bucket " + bucket + "; kvorum bucket list shows the existing ones"));
        String name = id.substring(0, id.indexOf('.'));
        if (connection().resources().isPresent()) {
            requireUnlisted(name);
        }
        if (name.matches(OF_A_KVUSER)) {
            requireNoKvUser(name);
        }
        if (!isAgreed) {
            throw new FailedException("nothing was done; --yes deletes bucket " + name + " and all its keys");
        }
        JsonNode done =
                connection().send(Request.admin("DELETE", "buckets/" + id)).json();
        terminal().show(done, _ -> "The bucket " + name + " is deleted. The nodes free its space in the background.");
    }

    private void requireUnlisted(String name) {
        JsonNode spec = resources().cluster().path("spec");
        if (spec.path("buckets").findValuesAsText("name").contains(name)) {
            throw new FailedException("bucket " + name + " is in spec.buckets of the KVCluster; remove it there first");
        }
        for (String field : List.of("redis", "shardedRedis")) {
            if (name.equals("redis") && spec.path(field).asBoolean()) {
                throw new FailedException(
                        "spec." + field + " of the KVCluster declares bucket redis; remove it there first");
            }
        }
    }

    /** The nodes know the KVUsers of all namespaces. The operator would create the bucket again, empty. */
    private void requireNoKvUser(String name) {
        boolean isSharded = name.startsWith("sharded-");
        for (JsonNode user : Json.items(connection().admin("users"), "users")) {
            // During a migration, a user's sharded Redis is not its default bucket yet.
            boolean isOwn = Json.text(user, "defaultBucket").equals(name)
                    || (isSharded
                            && user.path("rights").findValuesAsText("bucket").contains(name));
            if (isOwn && Json.text(user, "owner").matches("(sharded-)?kvuser/.*")) {
                throw new FailedException("bucket " + name + " is the Redis of the KVUser " + Json.text(user, "name")
                        + "; delete the KVUser or remove its spec." + (isSharded ? "shardedRedis" : "redis")
                        + " first");
            }
        }
    }

    private static Optional<String> idOf(JsonNode node, String bucket) {
        return Json.items(node, "bucketIds").stream()
                .map(JsonNode::asText)
                .filter(id -> id.equals(bucket) || id.startsWith(bucket + "."))
                .findFirst();
    }
}
