package dev.kvorum.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicMemoryTest {

    private final TopicMemory memory = new TopicMemory(64 << 20);

    @Test
    void neitherOneUserNorOneBucketTakesEverything() {
        memory.forOtherNodes().resize(16 << 20);
        IntStream.range(0, 20).forEach(bucket -> fill("greedy", bucket));
        assertThat(memory.forSubscriber().take("modest", 0, 1_024)).isTrue();
        IntStream.range(0, 20).forEach(user -> fill("user" + user, 1));
        assertThat(memory.forSubscriber().take("modest", 2, 1_024)).isTrue();
    }

    @Test
    void subscriptionsOfAllNodesLeaveRoomForBlockedClients() {
        memory.forOtherNodes().resize(1L << 30);
        IntStream.range(0, 20).forEach(each -> fill("user" + each, each));
        assertThat(memory.forBlockedClient().take("user0", 0, 1_024)).isTrue();
    }

    @Test
    void whatIsGivenBackCanBeTakenAgain() {
        TopicMemory.Share share = fill("greedy", 0);
        share.giveBack(1_500);
        assertThat(share.take("greedy", 0, 1_501)).isFalse();
        assertThat(share.take("greedy", 0, 1_500)).isTrue();
        share.release();
        assertThat(memory.usedBytes()).isZero();
    }

    private TopicMemory.Share fill(String user, int bucket) {
        TopicMemory.Share share = memory.forSubscriber();
        assertThat(IntStream.range(0, 1 << 16).allMatch(_ -> share.take(user, bucket, 1_024)))
                .isFalse();
        return share;
    }
}
