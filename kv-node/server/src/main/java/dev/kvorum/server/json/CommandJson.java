package dev.kvorum.server.json;

import dev.kvorum.core.authority.command.Cause;
import dev.kvorum.core.authority.command.Command.AcceptLoss;
import dev.kvorum.core.authority.command.Command.AlterBucket;
import dev.kvorum.core.authority.command.Command.DeclareBucket;
import dev.kvorum.core.authority.command.Command.DeclareLost;
import dev.kvorum.core.authority.command.Command.MoveHome;
import dev.kvorum.core.authority.command.Command.OpenSession;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.NodeId;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the administrators' commands to the authority. Every field is required, exactly once, and no other is allowed;
 * each reader throws {@link InvalidJson} naming the field that is unknown, missing, of the wrong type or out of range.
 */
public final class CommandJson {

    private static final int MAX_NAME_CHARACTERS = 253;

    private CommandJson() {}

    /** Reads {@code {"operator":"…"}}, with which an instance of the operator opens a session. */
    public static OpenSession openSession(byte[] json) {
        return read(json, fields -> new OpenSession(name(fields)));
    }

    private static String name(JsonFields fields) {
        String operator = fields.text("operator");
        if (operator.isBlank()
                || operator.length() > MAX_NAME_CHARACTERS
                || !operator.chars().allMatch(c -> c > 31 && c < 127)) {
            throw new InvalidJson("operator is \"" + operator + "\"; use 1 to " + MAX_NAME_CHARACTERS
                    + " ASCII characters, such as the name of its pod");
        }
        return operator;
    }

    /** Reads the settings of a new bucket, with the same fields as in the bootstrap document. */
    public static DeclareBucket declareBucket(byte[] json) {
        return read(json, fields -> new DeclareBucket(BootstrapJson.bucketFields(fields)));
    }

    /**
     * Reads new settings of the bucket {@code name}, with the same fields as in the bootstrap document. A bucket keeps
     * its name, so the document must contain the same one.
     */
    public static AlterBucket alterBucket(String name, byte[] json) {
        BucketSettings bucket = read(json, BootstrapJson::bucketFields);
        if (!bucket.name().equals(name)) {
            throw new InvalidJson("name is \"" + bucket.name() + "\" and the path names " + name
                    + "; a bucket keeps its name, send the same in both");
        }
        return new AlterBucket(bucket);
    }

    /**
     * Reads {@code {"epoch":12}}, with which an administrator accepts that a shard may have lost acknowledged writes.
     * The epoch is that of the shard's entry that the administrator saw, so the consent does not cover a later loss.
     */
    public static AcceptLoss acceptLoss(int shard, byte[] json) {
        return read(json, fields -> new AcceptLoss(shard, fields.number("epoch")));
    }

    /** Reads {@code {"node":"…","epoch":12}}, which asks that this replica be the shard's home. */
    public static MoveHome moveHome(int shard, byte[] json) {
        return read(json, fields -> {
            long epoch = fields.number("epoch");
            Checks.requireRange("epoch", epoch, 0, Long.MAX_VALUE);
            return new MoveHome(shard, epoch, fields.parsed("node", NodeId::parse));
        });
    }

    /**
     * Reads {@code {"volumeId":"…"}}, which declares that the node's volume with this id is lost for good. The field
     * {@code onlyIfSafe} is optional.
     */
    public static DeclareLost declareLost(NodeId node, Cause cause, byte[] json) {
        return read(json, fields -> {
            boolean onlyIfSafe = fields.has("onlyIfSafe") && fields.bool("onlyIfSafe");
            return new DeclareLost(
                    node, fields.parsed("volumeId", VolumeId::parse), onlyIfSafe ? Cause.IF_SAFE : cause);
        });
    }

    /** The body of {@code POST /admin/v1/recover}, which asks for a recovery by force. */
    public record Recover(String clusterId, long generation) {}

    /**
     * Reads {@code {"clusterId":"…","generation":2}}, the request for a recovery by force. The generation is the new
     * one, one above the present.
     */
    public static Recover recover(byte[] json) {
        return read(json, fields -> new Recover(fields.text("clusterId"), fields.number("generation")));
    }

    /**
     * The body of {@code POST /admin/v1/connections/close}: which RESP connections to close.
     *
     * @param percent the share of the connections, leaving out those of cluster clients
     * @param withinMs the time over which they are closed
     * @param idleMs for how long a connection must have sent nothing
     */
    public record CloseOrder(int percent, int withinMs, int idleMs) {
        private static final int MAX_MS = 600_000;

        public CloseOrder {
            require("percent", percent, 1, 100);
            require("withinMs", withinMs, 1, MAX_MS);
            require("idleMs", idleMs, 0, MAX_MS);
        }

        private static void require(String name, int value, int min, int max) {
            if (value < min || value > max) {
                throw new IllegalArgumentException(name + " is " + value + "; use " + min + " to " + max);
            }
        }
    }

    /** Reads {@code {"percent":50,"withinMs":10000,"idleMs":100}}, of which the times may be left out. */
    public static CloseOrder closeOrder(byte[] json) {
        return read(
                json,
                fields -> new CloseOrder(
                        fields.integer("percent"),
                        fields.has("withinMs") ? fields.integer("withinMs") : 10_000,
                        fields.has("idleMs") ? fields.integer("idleMs") : 100));
    }

    /** Reads {@code {"requestTimeoutMs":500,"durability":null}}: settings of a node with their values. */
    public static Map<String, @Nullable String> settings(byte[] json) {
        return read(json, JsonFields::scalars);
    }

    static <T> T read(byte[] json, Function<JsonFields, T> reader) {
        JsonFields fields = JsonFields.of(JsonDocument.tree(json));
        try {
            T read = reader.apply(fields);
            fields.end();
            return read;
        } catch (IllegalArgumentException invalid) {
            throw new InvalidJson(String.valueOf(invalid.getMessage()));
        }
    }
}
