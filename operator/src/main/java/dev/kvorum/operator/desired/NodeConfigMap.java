package dev.kvorum.operator.desired;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The ConfigMap of a KVCluster. It holds the nodes' settings files, which the pods mount. The operator also keeps its
 * own records there: the settings from which each zone's pods were made, the last valid spec, and the bootstrap
 * document.
 */
public final class NodeConfigMap {

    /**
     * Name of the node's settings file inside a pod. In the ConfigMap, the file's key normally includes a hash of the
     * settings. Only pods made by the operator's first release use this plain name as the key.
     */
    public static final String SETTINGS = "kv-node.yaml";
    /**
     * ConfigMap key of the bootstrap document. It is stored before any node gets it, so that a restarted operator sends
     * the same one.
     */
    public static final String DOCUMENT = "bootstrap.json";
    /**
     * ConfigMap key of the image, resources and other pod settings that the StatefulSets have now, which may lag behind
     * the spec. During a rolling update, a zone whose settings differ from the first zone's has a key of its own.
     */
    public static final String ZONE_SETTINGS = "settled.json";
    /** Key of the last valid spec. The operator follows it while the present spec breaks a rule. */
    public static final String ACCEPTED = "accepted.json";

    /**
     * ConfigMap key of the settings that running nodes have accepted without a restart. They are stored apart from the
     * settings from which pods are made, because a change of those restarts the pods. The nodes' settings files contain
     * both.
     */
    public static final String LIVE = "live.json";

    /** With a zone's name, the key of what is kept of its StatefulSet while that is made anew. */
    public static final String FORMER_SET = "former-set.";

    private static final int DIGITS = 8;
    private static final String FILE = "kv-node";

    private NodeConfigMap() {}

    /**
     * ConfigMap key of the settings from which this zone's pods were made. The key exists only while these settings
     * differ from those of the first zone, as during a rolling update.
     */
    public static String zoneSettingsKey(String zone) {
        return "settled." + zone + ".json";
    }

    static ConfigMap of(Blueprint blueprint) {
        ClusterRef cluster = blueprint.cluster();
        var contents = new TreeMap<>(blueprint.formerFiles());
        ZoneSettings common = blueprint.zoneSettings(blueprint.zoneSettings().firstKey());
        contents.putAll(common.entries(ZONE_SETTINGS));
        blueprint.zoneSettings().forEach((zone, zoneSettings) -> {
            contents.put(settingsOf(zoneSettings), settings(blueprint, zoneSettings));
            if (!zoneSettings.equals(common)) {
                contents.putAll(zoneSettings.entries(zoneSettingsKey(zone)));
            }
        });
        contents.put(ACCEPTED, Stamp.text(blueprint.spec()));
        if (blueprint.zoneSettings().values().stream()
                .anyMatch(zoneSettings -> isChangedLive(blueprint, zoneSettings))) {
            contents.put(LIVE, Stamp.text(blueprint.live()));
        }
        blueprint.document().ifPresent(document -> contents.put(DOCUMENT, document));
        return Stamp.on(new ConfigMapBuilder()
                .withMetadata(cluster.metadata(cluster.configMap()).build())
                .withData(contents)
                .build());
    }

    /**
     * Whether some setting was changed on the running nodes, without a restart, and now differs from the value with
     * which the zone's pods were created.
     */
    private static boolean isChangedLive(Blueprint blueprint, ZoneSettings zoneSettings) {
        return blueprint.live().entrySet().stream().anyMatch(each -> {
            IntOrString made = zoneSettings.config().get(each.getKey());
            return !Objects.equals(each.getValue(), made == null ? null : String.valueOf(made.getValue()));
        });
    }

    /** Whether this key of the ConfigMap holds a settings file of nodes. */
    public static boolean isFile(String key) {
        return key.startsWith(FILE);
    }

    /**
     * ConfigMap key of the settings file for pods made from these settings. The key contains a hash of the settings. So
     * a pod that restarts finds the file with which it ran before, even while another zone already tries new settings.
     */
    static String settingsOf(ZoneSettings zoneSettings) {
        return zoneSettings.isFirstRendering()
                ? SETTINGS
                : FILE + "-" + Stamp.hash(zoneSettings.config()).substring(0, DIGITS) + ".yaml";
    }

    private static String settings(Blueprint blueprint, ZoneSettings zoneSettings) {
        var lines = new StringBuilder("# Written by the operator from spec.config.\n");
        entries(blueprint, zoneSettings)
                .forEach((key, value) ->
                        lines.append(key).append(": ").append(value).append('\n'));
        return lines.toString();
    }

    private static Map<String, String> entries(Blueprint blueprint, ZoneSettings zoneSettings) {
        var settings = new TreeMap<String, String>();
        settings.put("httpPort", Integer.toString(Doors.HTTP.port()));
        settings.put("respPort", Integer.toString(Doors.RESP.port()));
        settings.put("peerPort", Integer.toString(Doors.PEER.port()));
        settings.put("membershipPort", Integer.toString(Doors.MEMBERSHIP.port()));
        settings.put("adminPort", Integer.toString(blueprint.site().adminPort()));
        zoneSettings.config().forEach((key, value) -> settings.put(key, scalar(String.valueOf(value.getValue()))));
        blueprint.live().forEach((key, value) -> {
            if (value == null) {
                settings.remove(key);
            } else {
                settings.put(key, scalar(value));
            }
        });
        return settings;
    }

    /** A value for the nodes' settings file, in quotes if YAML could misread it. */
    private static String scalar(String text) {
        return text.matches("[0-9]+|[A-Za-z][A-Za-z0-9./-]*")
                ? text
                : "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }
}
