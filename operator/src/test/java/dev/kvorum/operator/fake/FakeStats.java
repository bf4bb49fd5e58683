package dev.kvorum.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Builds fake answers to {@code GET /admin/v1/stats} for a node with a volume of 10 GiB. */
public final class FakeStats {
    private FakeStats() {}

    public static JsonNode withFreeBytes(long freeBytes) {
        return of(0, freeBytes);
    }

    /** A node whose volume is a directory on a disk of 1 TiB. */
    public static JsonNode onHostsDisk(long tableBytes, long freeBytes) {
        ObjectNode stats = of(0, freeBytes);
        stats.withObject("/disk")
                .put("volumeBytes", 1L << 40)
                .put("tableBytes", tableBytes)
                .put("reserveBytes", 2L << 30);
        return stats;
    }

    static JsonNode disk(long usedBytes, long volumeBytes) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("volumeBytes", volumeBytes)
                .put("freeBytes", volumeBytes - usedBytes)
                .put("tableBytes", usedBytes);
    }

    public static JsonNode serving(double perSecond) {
        return of(perSecond, 9L << 30);
    }

    private static ObjectNode of(double perSecond, long freeBytes) {
        ObjectNode stats = JsonNodeFactory.instance.objectNode().put("uptimeMs", 600_000);
        stats.withObject("/operations/get").put("perSecond10s", perSecond).put("perSecond60s", perSecond);
        stats.withObject("/disk").put("volumeBytes", 10L << 30).put("freeBytes", freeBytes);
        return stats;
    }
}
