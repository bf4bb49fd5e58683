package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.RawSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyspaceCommandsIT extends RespTalk {

    @Test
    void aScanListsTheClusterAndCountsCoverTheNode() {
        fixture.node.keys().become(List.of("a", "b", "c"));
        says("MSET a 1 b 2 c 3", "+OK\r\n");
        says("SCAN 0", "*2\r\n$1\r\n0\r\n*3\r\n$1\r\nb\r\n$1\r\nc\r\n$1\r\na\r\n");
        says("SCAN 0 MATCH [bc] TYPE string COUNT 10", "*2\r\n$1\r\n0\r\n*2\r\n$1\r\nb\r\n$1\r\nc\r\n");
        says("SCAN 0 TYPE hash", "*2\r\n$1\r\n0\r\n*0\r\n");
        says("DBSIZE", ":3\r\n");
        says("CLUSTER COUNTKEYSINSLOT 5", ":3\r\n");
    }

    @Test
    void whatAScanCannotReadIsRefused() {
        String cursor = "-ERR invalid cursor; begin with 0 and go on with what the last SCAN answered\r\n";
        says("SCAN x", cursor);
        says("SCAN -1", cursor);
        says("SCAN 18446744073709551615", cursor);
        says("SCAN 0 COUNT", "-ERR syntax error: nothing follows 'COUNT'\r\n");
        says("SCAN 0 COUNT 0", "-ERR syntax error: COUNT is 0; use 1 or more\r\n");
        says("SCAN 0 COUNT x", "-ERR value is not an integer or out of range\r\n");
        says("SCAN 0 LIKE x", "-ERR syntax error: option 'LIKE' is unknown; use MATCH, COUNT or TYPE\r\n");
        says("SCAN 0 TYPE blob", "-ERR unknown type name 'blob'; use one of hash, list, set, stream, string, zset\r\n");
        says("CLUSTER COUNTKEYSINSLOT 16384", "-ERR Invalid slot; a slot is 0 to 16383\r\n");
        says("CLUSTER COUNTKEYSINSLOT x", "-ERR value is not an integer or out of range\r\n");
    }

    @Test
    void aStoreThatCannotTellSaysSo() {
        fixture.node.keys().failWith(ClientReply.Failed.notApplied(ErrorCode.OVERLOADED, "because"));
        says("SCAN 0", "-BUSY overloaded because\r\n");
        says("DBSIZE", "-BUSY overloaded because\r\n");
        fixture.node.becomeUnfounded();
        says("DBSIZE", "-LOADING starting waits for the bootstrap document\r\n");
    }

    @Test
    void aFlushThatHasDeletedSomeKeysDoesNotClaimToBeRefused() {
        fixture.node.keys().become(List.of("a", "b"));
        says("MSET a 1 b 2", "+OK\r\n");
        var overloaded = ClientReply.Failed.notApplied(ErrorCode.OVERLOADED, "because");
        fixture.run(() -> fixture.requests.failWhen(request -> request.key().bytes()[0] == 'a' ? overloaded : null));
        says("FLUSHDB", "-ERR overloaded because\r\n");
        says("EXISTS b", ":0\r\n");
    }

    @Test
    void flushesThatArriveDuringAnotherShareOneWalkAfterIt() {
        // The fake goes on listing deleted keys, so each walk costs two deletions.
        fixture.node.keys().become(List.of("a", "b"));
        List<Operation> operations = recordOperations();
        fixture.run(fixture.requests::hold);
        List<RawSocket> clients =
                Stream.generate(() -> new RawSocket(port)).limit(4).toList();
        try {
            // The loop reads both commands at once, so after the first reply it has the flush too.
            clients.forEach(
                    client -> assertThat(client.send("PING\r\nFLUSHDB\r\n").readThrough("\r\n"))
                            .isEqualTo("+PONG\r\n"));
            fixture.waitUntilHeld(2);
            fixture.run(fixture.requests::release);
            assertThat(clients).map(client -> client.readThrough("\r\n")).containsOnly("+OK\r\n");
        } finally {
            clients.forEach(RawSocket::close);
        }
        assertThat(operations).hasSize(4).hasOnlyElementsOfType(Operation.Delete.class);
    }

    @Test
    void aFlushDeletesAKeyThatOnlySomeReplicasListEvenIfAReadMissesIt() {
        fixture.node.keys().become(List.of("a"));
        fixture.node.keys().dispute();
        says("KEYS *", "*0\r\n");
        List<Operation> operations = recordOperations();
        says("FLUSHDB", "+OK\r\n");
        assertThat(operations).singleElement().isInstanceOf(Operation.Delete.class);
    }

    private List<Operation> recordOperations() {
        List<Operation> operations = new CopyOnWriteArrayList<>();
        fixture.run(() -> fixture.requests.failWhen(request -> {
            operations.add(request.operation());
            return null;
        }));
        return operations;
    }

    @Test
    void aSettingLimitsScansToTheNodeExceptAtTheSingleEndpoint() {
        fixture.node.keys().become(List.of("a", "b", "c"));
        var config = DoorFixture.config(Map.of("KVORUM_SCAN_SCOPE", "node"));
        var other = fixture.respDoor(config.doors());
        int own = fixture.listen(other);
        int endpoint = fixture.on(() -> other.listenAsEndpoint("127.0.0.1", 0, config));

        // The fake lists the node's keys as they were given, and those of the cluster by slot.
        assertThat(scan(own, 0)).containsSubsequence("a", "b", "c");
        assertThat(scan(own, 2)).contains("c").doesNotContain("a", "b");
        assertThat(scan(endpoint, 0)).containsSubsequence("b", "c", "a");
        assertThat(scan(own, 1L << 52)).as("a walk of the cluster goes on").containsSubsequence("b", "c", "a");
        assertThatThrownBy(() -> DoorFixture.config(Map.of("KVORUM_SCAN_SCOPE", "home")))
                .hasMessageContaining("use cluster or node");
    }

    private static List<String> scan(int at, long cursor) {
        try (RawSocket client = new RawSocket(at)) {
            return client.send("SCAN " + cursor + "\r\nQUIT\r\n")
                    .readAll()
                    .lines()
                    .toList();
        }
    }
}
