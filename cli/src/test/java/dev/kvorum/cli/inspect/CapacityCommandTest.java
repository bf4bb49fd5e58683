package dev.kvorum.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.output.Json;
import org.junit.jupiter.api.Test;

class CapacityCommandTest {

    private static final String SIZE =
            "{\"nodes\":6,\"limitedBy\":\"disk\",\"dataBytes\":807000000000,\"cores\":5.3,\"shards\":256,";
    private static final String TRAFFIC = """
            "traffic":[{"bucket":"quorum","writeIops":1700,"uncachedReadIops":36000,
              "zoneBytesPerSecond":52000000,"zoneGbPerMonth":134784}]}""";
    private static final String SIZE_AS_TEXT = """
            6 nodes and 256 shards; limited by disk
            Together they need 807 GB and 5.3 cores.

            FIGURE  VALUE
            ops     100000
            """;

    @Test
    void trafficFollowsTheFigures() {
        assertThat(text("\"figures\":{\"ops\":100000}," + TRAFFIC)).isEqualTo(SIZE_AS_TEXT + """

                IOPS of each volume and traffic of all 6 nodes, by the kind of bucket that gets the load:
                BUCKET  WRITE IOPS  UNCACHED READ IOPS  BETWEEN ZONES  GB A MONTH
                quorum  1700        36000               52 MB/s        134784
                """);
    }

    @Test
    void trafficIsOfTheGivenNodes() {
        assertThat(text("\"figures\":{\"nodes\":9}," + TRAFFIC))
                .startsWith("6 nodes")
                .contains("traffic of all 9 nodes");
    }

    @Test
    void anOlderNodeEstimatesNoTraffic() {
        assertThat(text("\"figures\":{\"ops\":100000}}")).isEqualTo(SIZE_AS_TEXT);
    }

    private static String text(String rest) {
        return CapacityCommand.text(Json.parse(SIZE + rest));
    }
}
