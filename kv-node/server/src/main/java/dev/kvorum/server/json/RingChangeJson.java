package dev.kvorum.server.json;

import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the requests that change the ring. Each reader throws {@link InvalidJson} naming the field that is wrong. */
public final class RingChangeJson {
    private static final int MAX_NODES = 1_024;

    private RingChangeJson() {}

    /**
     * The body of a request for a ring change: the nodes among which the shards are to be distributed.
     *
     * @param supersedes the id of a running ring change that this one replaces, or empty
     */
    public record Target(List<Node> nodes, String supersedes) {}

    /**
     * A node in a request for a ring change, named by its id, its name or both.
     *
     * @param zone needed only if a dry run is to include a node that has not joined yet
     * @param weight the node's relative share of the shards; null to keep the present one
     */
    public record Node(
            @Nullable NodeId id,
            @Nullable String name,
            @Nullable String zone,
            @Nullable Integer weight) {}

    public static Target target(byte[] json) {
        Target target = CommandJson.read(
                json,
                fields -> new Target(
                        fields.objects("nodes", RingChangeJson::node),
                        fields.has("supersedes") ? fields.text("supersedes") : ""));
        if (target.nodes().size() > MAX_NODES) {
            throw new InvalidJson("nodes has more than " + MAX_NODES + " entries");
        }
        if (!target.supersedes().matches("([0-9a-f]{16})?")) {
            throw new InvalidJson("supersedes must be the id of a change: 16 hex digits");
        }
        return target;
    }

    private static Node node(JsonFields fields) {
        Node node = new Node(
                fields.has("id") ? fields.parsed("id", NodeId::parse) : null,
                fields.has("name") ? fields.text("name") : null,
                fields.has("zone") ? fields.text("zone") : null,
                fields.has("weight") ? fields.integer("weight") : null);
        fields.end();
        if (node.id() == null && node.name() == null) {
            throw new IllegalArgumentException("give its id or its name");
        }
        return node;
    }

    /** Reads {@code {"shards":512}}, the body of a request to split the cluster's shards. */
    public static int shards(byte[] json) {
        return CommandJson.read(json, fields -> fields.integer("shards"));
    }

    /**
     * Reads {@code {"volumeId":"…"}}, the body of a request to retire a node. The result is empty if the field or the
     * whole body is left out.
     */
    public static Optional<VolumeId> volume(byte[] json) {
        return json.length == 0
                ? Optional.empty()
                : CommandJson.read(
                        json,
                        fields -> fields.has("volumeId")
                                ? Optional.of(fields.parsed("volumeId", VolumeId::parse))
                                : Optional.empty());
    }

    /** Reads a JSON object with new values for some cluster-wide settings, and returns one command for each of them. */
    public static List<Command> settings(byte[] json) {
        return CommandJson.read(json, fields -> {
            List<Command> commands = new ArrayList<>();
            for (ClusterSetting setting : ClusterSetting.values()) {
                if (fields.has(setting.word())) {
                    commands.add(new Command.SetSetting(setting, fields.number(setting.word())));
                }
            }
            return commands;
        });
    }
}
