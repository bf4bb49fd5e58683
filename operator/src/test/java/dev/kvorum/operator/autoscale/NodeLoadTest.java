package dev.kvorum.operator.autoscale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeLoadTest {

    private final ObjectMapper json = new ObjectMapper();

    @Test
    void sumsTheKindsOfRequestsAndIgnoresTheLatencyOfRareOnes() throws IOException {
        JsonNode stats = json.readTree("""
                {"uptimeMs": 9, "cpuSeconds": 1.5, "queueBytes": {"peers": 1, "committer": 2},
                 "operations": {"get": {"perSecond10s": 800, "perSecond60s": 400, "p99Us": 1000},
                                "put": {"perSecond10s": 100, "perSecond60s": 50, "p99Us": 2500},
                                "delete": {"perSecond10s": 0, "perSecond60s": 1, "p99Us": 900000}},
                 "disk": {"volumeBytes": 100, "usedBytes": 90, "liveDataBytes": 25},
                 "topShards": [{"shard": 17, "perSecond": 61.5}]}
                """);
        assertThat(NodeLoad.of(stats)).isEqualTo(new NodeLoad(9, 1.5, 900, 451, 2.5, 3, 0.25, Map.of(17, 61.5)));
    }

    @Test
    void refusesAnotherDocument() {
        assertThatThrownBy(() -> NodeLoad.of(json.createObjectNode())).isInstanceOf(IllegalArgumentException.class);
    }
}
