package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.resp.wire.Endpoint;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EndpointIT extends RespTalk {

    private final String id = Endpoint.id("cluster-1").toString();

    @Test
    void theClusterLooksLikeOneNodeWithAllSlots() {
        var config = DoorFixture.config(Map.of("KVORUM_ENDPOINT_ADDRESS", "kv.example:7000"));
        try (RawSocket client = new RawSocket(fixture.on(() -> door.listenAsEndpoint("127.0.0.1", 0, config)))) {
            client.send("CLUSTER SLOTS\r\nCLUSTER NODES\r\nCLUSTER MYID\r\nCLUSTER SHARDS\r\nCLUSTER INFO\r\n");
            assertThat(client.send("INFO\r\nQUIT\r\n").readAll())
                    .startsWith("*1\r\n*3\r\n:0\r\n:16383\r\n*4\r\n$10\r\nkv.example\r\n:7000\r\n$40\r\n" + id)
                    .contains("\r\n" + id + " kv.example:7000@0 myself,master - 0 0 1 connected 0-16383\n\r\n$40\r\n"
                            + id)
                    .contains("*1\r\n*4\r\n$5\r\nslots\r\n*2\r\n:0\r\n:16383\r\n")
                    .contains("cluster_known_nodes:1\r\ncluster_size:1\r\n")
                    .contains("run_id:" + id, "maxmemory_policy:noeviction")
                    .doesNotContain("127.0.0.");
        }
    }
}
