package dev.kvorum.core.leader;

import static dev.kvorum.core.leader.ThreeLanes.KEY;
import static dev.kvorum.core.leader.ThreeLanes.call;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests Redis commands on three lanes, in both modes. */
class ReplicatedCallsTest {

    private static final Answer ONE = Answer.integer(1);

    @ParameterizedTest
    @MethodSource("dev.kvorum.core.leader.ThreeLanes#modes")
    void retryCountsOnceAndAReadSurvivesTheHome(BucketSettings bucket) {
        var nodes = new ThreeLanes(bucket);
        ClientRequest push = call("RPUSH key a").withId(RequestId.parse("", new byte[] {'i'}));
        assertThat(answer(nodes, push)).isEqualTo(ONE);
        nodes.lost = sent -> sent.to() == 0;
        long read = nodes.submit(2, call("LLEN key"));
        nodes.run(0);
        nodes.kill(0);
        assertThat(MemoryRedis.answer(nodes.reply(read))).isEqualTo(ONE);
        nodes.run(3_000);
        assertThat(answer(nodes, push)).isEqualTo(ONE);
    }

    @ParameterizedTest
    @MethodSource("dev.kvorum.core.leader.ThreeLanes#modes")
    void fullDisksStopOnlyWrites(BucketSettings bucket) {
        var nodes = new ThreeLanes(bucket);
        answer(nodes, call("SADD key a"));
        IntStream.range(0, 3).forEach(node -> nodes.tell(node, new ReplicationInput.DiskFull()));
        nodes.run(3_000);
        assertThat(answer(nodes, call("SADD key b")).toString()).contains("STORAGE_FULL");
        ClientRequest read = call("SCARD key");
        assertThat(answer(nodes, read)).isEqualTo(ONE);
        assertThat(answer(nodes, MemoryRedis.request(List.of(new Step(KEY, read.operation())), List.of())))
                .isEqualTo(Answer.array(ONE));
    }

    @ParameterizedTest
    @MethodSource("dev.kvorum.core.leader.ThreeLanes#modes")
    void commandsAreExplained(BucketSettings bucket) {
        var nodes = new ThreeLanes(bucket);
        for (ClientRequest request : List.of(call("SADD key a"), call("SCARD key"))) {
            ClientReply reply = nodes.reply(nodes.submit(2, request.explained()));
            assertThat(MemoryRedis.answer(reply)).isEqualTo(ONE);
            assertThat(reply.explanation()).isNotNull();
        }
    }

    @Test
    void memberThatOnlyTheHomeHadIsReplicatedBeforeARetryIsAnswered() {
        var nodes = new ThreeLanes(ThreeLanes.QUORUM);
        nodes.disks.subList(1, 3).forEach(disk -> disk.refusesObjects = true);
        assertThat(answer(nodes, call("SADD key a"))).isInstanceOf(Answer.Failure.class);
        nodes.disks.forEach(disk -> disk.refusesObjects = false);
        assertThat(answer(nodes, call("SADD key a"))).isEqualTo(Answer.integer(0));
        nodes.kill(0);
        assertThat(answer(nodes, call("SCARD key"))).isEqualTo(ONE);
        nodes.run(3_000);
        assertThat(answer(nodes, call("SADD key a"))).isEqualTo(Answer.integer(0));
    }

    static Answer answer(ThreeLanes nodes, ClientRequest request) {
        return MemoryRedis.answer(nodes.reply(nodes.submit(2, request)));
    }
}
