package dev.kvorum.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ConfirmedConnectionTest {

    private final List<String> sent = new ArrayList<>();
    private final Recorder recorder = new Recorder();

    @Test
    void writesCountOnlyWhenTheReplicaHasSyncedThem() {
        ConfirmedConnection connection = begin(Operation.PUT);

        connection.onBytes(Buffer.buffer("+OK\r\n+OK\r\n*2\r\n:1\r\n"));
        assertThat(recorder.latencies().getTotalCount()).isZero();
        assertThat(sent).singleElement().asString().containsOnlyOnce("WAITAOF");

        connection.onBytes(Buffer.buffer(":1\r\n"));
        assertThat(recorder.latencies().getTotalCount()).isEqualTo(2);
        assertThat(sent).hasSize(2);
    }

    @Test
    void readsDoNotWaitForAReplica() {
        begin(Operation.GET).onBytes(Buffer.buffer("$1\r\na\r\n$1\r\nb\r\n"));

        assertThat(recorder.latencies().getTotalCount()).isEqualTo(2);
        assertThat(sent).hasSize(2).noneMatch(pipeline -> pipeline.contains("WAITAOF"));
    }

    @Test
    void rangeIsOneReply() {
        ConfirmedConnection connection = begin(Operation.ZRANGE);

        connection.onBytes(Buffer.buffer("*2\r\n$1\r\na\r\n$1\r\nb\r\n*2\r\n$1\r\nc\r\n"));
        assertThat(recorder.latencies().getTotalCount()).isZero();

        connection.onBytes(Buffer.buffer("$1\r\nd\r\n"));
        assertThat(recorder.latencies().getTotalCount()).isEqualTo(2);
    }

    private ConfirmedConnection begin(Operation operation) {
        Requests requests = new Requests(new Workload(operation, 2, 1, 10, 0, 1), new SplittableRandom(1));
        var wire = new LoadConnection.Wire(pipeline -> sent.add(pipeline.toString()), () -> {});
        ConfirmedConnection connection = new ConfirmedConnection(wire, requests, recorder, 2);
        recorder.record();
        connection.begin();
        return connection;
    }
}
