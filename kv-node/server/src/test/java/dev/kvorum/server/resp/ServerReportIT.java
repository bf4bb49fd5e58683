package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.RawSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the replies that monitoring tools read, such as that of {@code INFO}. */
class ServerReportIT extends RespTalk {

    @Test
    void databasesWithoutKeysHaveNoLine() {
        says("INFO keyspace", "$12\r\n# Keyspace\r\n\r\n");
        fixture.node.becomeUnfounded();
        says("INFO keyspace", "$12\r\n# Keyspace\r\n\r\n");
    }

    @Test
    void aFirstCountIsWaitedFor() {
        fixture.node.keys().become(List.of("a", "b", "c"));
        says("INFO keyspace", "$44\r\n# Keyspace\r\ndb0:keys=3,expires=0,avg_ttl=0\r\n\r\n");
    }

    @Test
    void infoDoesNotReadAllKeys() {
        fixture.node.keys().become(List.of("a", "b", "c"));
        assertThat(socket.send("INFO\r\nQUIT\r\n").readAll()).contains("db0:keys=3,");
        assertThat(fixture.node.keys().fullCounts()).isZero();
    }

    @Test
    void commandsConnectionsAndFindsAreCounted() {
        says("SET k v", "+OK\r\n");
        says("MGET k nope k", "*3\r\n$1\r\nv\r\n$-1\r\n$1\r\nv\r\n");
        says("PING", "+PONG\r\n");
        try (RawSocket other = new RawSocket(port)) {
            other.send("INFO stats clients\r\n");
            assertThat(other.readThrough("keyspace_misses:1\r\n"))
                    .contains("connected_clients:2\r\n")
                    .contains("total_connections_received:2\r\n")
                    .contains("total_commands_processed:4\r\n")
                    .contains("keyspace_hits:2\r\n");
        }
        socket.send("INFO cpu\r\n");
        assertThat(socket.readThrough("\r\n\r\n"))
                .containsPattern("used_cpu_sys:\\d+\\.\\d+\r\nused_cpu_user:\\d+\\.\\d+\r\n");
    }
}
