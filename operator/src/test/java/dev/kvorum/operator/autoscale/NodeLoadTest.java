package dev.kvorum.operator.autoscale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLoadTest {

    private final ObjectMapper json = new ObjectMapper();

    @Test
    void sumsTheKindsOfRequestsAndIgnoresTheLatencyOfRareOnes() throws IOException {
        JsonNode stats = json.readTree("""
                {"uptimeMs": 9, "cpuSeconds": 1.5, "unservedPerSecond10s": 40,
                 "queueBytes": {"peers": 1, "committer": 2},
                 "operations": {"get": {"perSecond10s": 800, "perSecond60s": 400, "p99Us": 1000},
                                "put": {"perSecond10s": 100, "perSecond60s": 50, "p99Us": 2500},
                                "delete": {"perSecond10s": 0, "perSecond60s": 1, "p99Us": 900000}},
                 "disk": {"volumeBytes": 10000000000, "freeBytes": 850, "tableBytes": 250, "reserveBytes": 100},
                 "topShards": [{"shard": 17, "perSecond": 61.5}]}
                """);
        assertThat(NodeLoad.of(stats, 0, DiskUse::share))
                .isEqualTo(new NodeLoad(9, 1.5, 900, 40, 451, 2.5, 3, 0.25, Map.of(17, 61.5)));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            1024,    600,  320, 256,  1024, 0.5,  a volume of its own
            1024,    250,  625, 256,  1024, 1,    a full one
            1024,    100,  0,   256,  1024, 1,    one that something else has filled
            1000000, 40000, 320, 2048, 1024, 0.5,  a directory on a large disk
            1000000, 40000, 900, 2048, 1024, 1,    one that has outgrown its claim
            1000000, 2348, 100, 2048, 1024, 0.25, one on a host with little room
            2048,    1200, 832, 256,  0,    0.5,  a volume whose claim is unknown
            """)
    void tablesAreComparedWithTheirRoom(
            long volume, long free, long tables, long reserve, long claim, double share, String what) {
        assertThat(new DiskUse(volume << 20, free << 20, tables << 20, reserve << 20, claim << 20).share())
                .as(what)
                .isEqualTo(share);
    }

    @Test
    void olderNodeCountsWithItsEstimateAndTheReserveThatItKeeps() throws IOException {
        JsonNode stats = json.readTree("""
                {"disk": {"volumeBytes": 10000000000, "freeBytes": 3500000000, "liveDataBytes": 3000000000}}
                """);
        assertThat(DiskUse.of(stats, 0).reserveBytes()).isEqualTo(500_000_000);
        assertThat(DiskUse.of(stats, 0).share()).isEqualTo(0.5);
    }

    @Test
    void refusesAnotherDocument() {
        assertThatThrownBy(() -> NodeLoad.of(json.createObjectNode(), 0, DiskUse::share))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
