package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of a new user. A KVUser's spec and the admin API spell them alike, except for its own Redis. */
final class UserFields {

    @Option(
            names = {"-b", "--bucket"},
            paramLabel = "BUCKET",
            description = "The user's default bucket, which it may read and write unless you give --read or --write.")
    String bucket = "";

    @Option(
            names = "--sharded-redis",
            description = "Give the user its own Redis with 16 databases over all nodes, in place of --bucket.")
    boolean hasShardedRedis;

    @Option(names = "--redis", description = "The same, but in a single shard, which suits about 1 GB.")
    boolean hasOwnRedis;

    @Option(names = "--private", description = "Without Kubernetes: close --bucket to anonymous clients, permanently.")
    boolean makesPrivate;

    @Option(names = "--read", paramLabel = "BUCKET[/PREFIX]", description = "Grant read permission. Repeatable.")
    List<String> reads = new ArrayList<>();

    @Option(names = "--write", paramLabel = "BUCKET[/PREFIX]", description = "Grant write permission. Repeatable.")
    List<String> writes = new ArrayList<>();

    @Option(names = "--admin", paramLabel = "None|View|Full", description = "The user's role on the admin API.")
    Role role = Role.NONE;

    enum Role {
        NONE,
        VIEW,
        FULL
    }

    void check() {
        if ((hasOwnRedis && hasShardedRedis) || bucket.isEmpty() != (hasOwnRedis || hasShardedRedis)) {
            throw new MisuseException(
                    "give either --bucket BUCKET, or --sharded-redis or --redis for a Redis of the user's own");
        }
    }

    /** For the admin API, which has no field for it: the user whose own Redis is this bucket. */
    ObjectNode documentWith(String redis) {
        ObjectNode user = document().put("defaultBucket", redis);
        user.remove(List.of("redis", "shardedRedis"));
        user.withArrayProperty("rights")
                .insertObject(0)
                .put("bucket", redis)
                .putArray("allow")
                .add("read")
                .add("write");
        return user;
    }

    ObjectNode document() {
        ObjectNode user = bucket.isEmpty()
                ? Json.object().put(hasShardedRedis ? "shardedRedis" : "redis", true)
                : Json.object().put("defaultBucket", bucket);
        user.put("admin", role.name().charAt(0) + role.name().substring(1).toLowerCase(Locale.ROOT));
        Stream.concat(reads.stream(), writes.stream())
                .distinct()
                .forEach(keys -> user.withArrayProperty("rights").add(right(keys)));
        return user;
    }

    private JsonNode right(String keys) {
        String[] parts = keys.split("/", 2);
        ObjectNode right = Json.object().put("bucket", parts[0]);
        if (parts.length == 2) {
            right.put("prefix", parts[1]);
        }
        if (reads.contains(keys)) {
            right.withArrayProperty("allow").add("read");
        }
        if (writes.contains(keys)) {
            right.withArrayProperty("allow").add("write");
        }
        return right;
    }
}
