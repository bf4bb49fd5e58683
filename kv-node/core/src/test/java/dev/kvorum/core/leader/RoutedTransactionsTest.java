package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.redis.FakeScripts;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.KeyUse;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.UndeclaredKeys;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Transactions whose coordinator is not the leader of their first key. The script counts its key and "total". */
class RoutedTransactionsTest {

    private static final Key TOTAL = ThreeLanes.key("total");

    private static final BucketSettings SHARDED = ThreeLanes.LED.with(
            new BucketTraits(false, false, BucketTraits.MAX_PIECE_BYTES, true).with(CrossSlot.ORDER_BY_CONNECTION));

    private final ThreeLanes nodes = new ThreeLanes(SHARDED, Feature.COMMON_KEYS, Feature.REPLY_ROOM);

    RoutedTransactionsTest() {
        Scripts scripts = FakeScripts.running((_, caller) -> {
            caller.call(Words.of("INCR", "a"));
            return caller.call(Words.of("INCR", "total"));
        });
        nodes.disks.forEach(disk -> disk.scripts = _ -> scripts);
    }

    @Test
    void writesThatAreRoutedToOneKeyShareTheirCommits() {
        List<Long> all = IntStream.range(0, 40)
                .mapToObj(n ->
                        nodes.submit(2, request("MSET n" + n + " 1 total 1").routedTo(TOTAL)))
                .toList();
        assertThat(all.stream().map(nodes::answerTo)).containsOnly(Answer.OK);
        assertThat(nodes.leaders(0).transactionCounts().convoys()).isEqualTo(2);
    }

    @Test
    void attemptsWithOneIdCountOnceWhereverTheyAreRouted() {
        ClientRequest once = request("EVAL text 2 a b").withId(RequestId.parse("", new byte[] {1}));
        List<Long> attempts = Stream.of(once.routedTo(TOTAL), once, once.routedTo(ThreeLanes.key("b")))
                .map(attempt -> nodes.submit(2, attempt))
                .toList();
        assertThat(attempts.stream().map(nodes::answerTo)).containsOnly(Answer.ONE);

        nodes.kill(0);
        nodes.run(3_000);
        assertThat(nodes.answerTo(nodes.submit(2, once.routedTo(TOTAL)))).isEqualTo(Answer.ONE);
        assertThat(nodes.answerTo(nodes.submit(2, "GET total"))).isEqualTo(Answer.bulk("1"));
    }

    @Test
    void aNodeThatHasNotHeardOfTheNewLevelPassesTheReceiptsKeyOn() {
        var behind = new ThreeLanes(SHARDED);
        ClientRequest once = request("LMOVE a b LEFT LEFT").withId(RequestId.parse("", new byte[] {1}));
        behind.answerTo(behind.submit(2, "RPUSH a 1 2"));

        assertThat(behind.answerTo(behind.submit(2, once.routedTo(ThreeLanes.key("b")))))
                .isEqualTo(Answer.bulk("1"));
        assertThat(behind.answerTo(behind.submit(2, once))).isEqualTo(Answer.bulk("1"));
        assertThat(behind.answerTo(behind.submit(2, "LLEN b"))).isEqualTo(Answer.ONE);
    }

    @Test
    void aReplyTellsTheUndeclaredKeysButNotToClientSideCaching() {
        List<Step> steps = Stream.of("INCR b", "EVAL text 1 a")
                .map(ThreeLanes::command)
                .map(call -> new Step(call.keys().getFirst(), call))
                .toList();
        for (ClientRequest request : List.of(
                request("EVAL text 1 a"), ThreeLanes.request(steps.getFirst().key(), ThreeLanes.program(steps)))) {
            ClientReply reply = nodes.reply(nodes.submit(2, request));
            assertThat(UndeclaredKeys.in(request.operation(), reply)).containsExactly(TOTAL);
            assertThat(KeyUse.of(request.key(), request.operation(), reply))
                    .extracting(KeyUse::key)
                    .doesNotContain(TOTAL);
        }
    }

    @Test
    void undeclaredKeysAreLeftOutIfTheReplyHasNoRoomForThem() {
        ClientRequest request = request("EVAL text 1 a");
        long roomBytes = ReplyLimit.bytesOf(nodes.reply(nodes.submit(2, request))) - 1;
        ClientReply reply = nodes.reply(nodes.submit(2, request.withReplyBytes(roomBytes)));

        assertThat(reply.failure()).isNull();
        assertThat(UndeclaredKeys.areIn(reply)).isFalse();
    }

    private static ClientRequest request(String line) {
        Operation.Call call = ThreeLanes.command(line);
        return ThreeLanes.request(call.keys().getFirst(), call);
    }
}
