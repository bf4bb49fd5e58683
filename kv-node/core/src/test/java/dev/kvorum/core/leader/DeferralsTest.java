package dev.kvorum.core.leader;

import static dev.kvorum.core.leader.ThreeLanes.call;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.turn.Scheduler;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs at a home whose turns are always spent, in both bucket modes. */
class DeferralsTest implements Scheduler {

    private final ArrayDeque<Long> waiting = new ArrayDeque<>();

    @ParameterizedTest
    @MethodSource("dev.kvorum.core.leader.ThreeLanes#modes")
    void eachTurnRunsOneOfTheOwnAndForwardedPrograms(BucketSettings bucket) {
        ThreeLanes lanes = spent(bucket);
        List<Long> pushes = IntStream.range(0, 6)
                .mapToObj(each -> submit(lanes, each % 3, "RPUSH key a"))
                .toList();
        for (int turns = 0; turns < pushes.size(); turns++) {
            assertThat(pushes.stream().filter(lanes::isAnswered)).hasSize(turns);
            resume(lanes);
        }
        assertLength(lanes, 6);
    }

    @ParameterizedTest
    @MethodSource("dev.kvorum.core.leader.ThreeLanes#modes")
    void programThatGetsNoTurnIsRefusedAndNeverRuns(BucketSettings bucket) {
        ThreeLanes lanes = spent(bucket);
        for (String command : List.of("RPUSH key a", "LLEN key")) {
            var failed = (Failed) lanes.reply(submit(lanes, 0, command));
            assertThat(failed.code()).isEqualTo(ErrorCode.OVERLOADED);
            assertThat(failed.outcome()).isEqualTo(Outcome.NOT_APPLIED);
            resume(lanes);
        }
        assertLength(lanes, 0);
        assertThat(lanes.reply(lanes.submit(0, ThreeLanes.KEY, new Operation.Add(1)))
                        .failure())
                .isNull();
    }

    @ParameterizedTest
    @MethodSource("dev.kvorum.core.leader.ThreeLanes#modes")
    void programThatWaitsWhileTheHomeChangesRunsOnce(BucketSettings bucket) {
        ThreeLanes lanes = spent(bucket);
        long push = lanes.submit(0, call("RPUSH key a").withTimeoutMs(10_000));
        lanes.run(0);
        lanes.tell(0, new ReplicationInput.WasAway());
        resume(lanes);
        assertThat(lanes.reply(push).failure()).isNull();
        lanes.run(5_000);
        assertLength(lanes, 1);
    }

    @Override
    public boolean hasTime() {
        return false;
    }

    @Override
    public void resumeLater(long id, ClientRequest request) {
        waiting.add(id);
    }

    private ThreeLanes spent(BucketSettings bucket) {
        ThreeLanes lanes = new ThreeLanes(bucket);
        lanes.machine(0).scheduleBy(this);
        return lanes;
    }

    private void assertLength(ThreeLanes lanes, long length) {
        long read = submit(lanes, 0, "LLEN key");
        assertThat(lanes.isAnswered(read)).isFalse();
        resume(lanes);
        assertThat(((ClientReply.Answered) lanes.reply(read)).answer()).isEqualTo(Answer.integer(length));
    }

    private void resume(ThreeLanes lanes) {
        lanes.tell(0, new ReplicationInput.Resumed(waiting.remove()));
        lanes.run(0);
    }

    private static long submit(ThreeLanes lanes, int node, String line) {
        long id = lanes.submit(node, call(line));
        lanes.run(0);
        return id;
    }
}
