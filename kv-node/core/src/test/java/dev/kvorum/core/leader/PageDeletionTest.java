package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the pages of dead collections go, however many they are. No sweep comes within these times. */
@Tag("slow")
@Tag("long")
class PageDeletionTest {

    private static final String HALF = "x".repeat(4_200);
    private static final List<String> PAGED =
            List.of("HSET # a @ b @", "RPUSH # @ @", "SADD # a@ b@", "ZADD # 1 a@", "XADD # * a @ b @");

    private final ThreeLanes nodes = new ThreeLanes(ThreeLanes.LED.with(
                    new BucketTraits(false, false, 16 << 20, false).with(CrossSlot.ORDER_BY_CONNECTION)))
            .sweeping();

    @ParameterizedTest
    @CsvSource({"{one}, false", "many, true"})
    void moreCollectionsExpireThanALaneRemembers(String prefix, boolean failsOver) {
        for (int number = 0; number < 5_000; number++) {
            call(PAGED.get(number % PAGED.size()), prefix + number);
            call("EXPIRE # 5", prefix + number);
        }
        call("SETRANGE # 5000000 x", prefix + "chunked");
        call("EXPIRE # 6", prefix + "chunked");
        call("RPUSH # @ @", prefix + "kept");
        call("EXPIRE # 600", prefix + "kept");
        if (failsOver) {
            nodes.kill(0);
        }
        nodes.run(75_000);

        assertThat(nodes.disks.get(2).valueBytes()).isBetween(8_400, 9_000);
        assertThat(nodes.strayPages(2)).isEmpty();
    }

    @Test
    void moreCollectionsAreDeletedAtOnceThanALaneRemembers() {
        IntStream.range(0, 5_000).forEach(number -> call("RPUSH # @ @", "key" + number));
        IntStream.range(0, 5_000).forEach(number -> call("DEL #", "key" + number));
        nodes.run(10_000);

        assertThat(nodes.disks.get(2).valueBytes()).isZero();
    }

    @Test
    void deletionKeepsUpWithTwoHundredCollectionsInEachTick() {
        for (int number = 0; number < 6_000; number++) {
            call("HSET # a @ b @", "{one}" + number);
            call("PEXPIRE # 10", "{one}" + number);
            nodes.run(number % 200 == 0 ? 10 : 0);
        }

        assertThat(nodes.disks.get(2).valueBytes()).isLessThan(1_500 * 8_400);
    }

    @Test
    void pagesThatDoNotFitIntoMemoryTogetherAreDeletedInTurn() {
        IntStream.range(0, 30).forEach(number -> call("RPUSH # " + "@".repeat(200), "key" + number));
        IntStream.range(0, 30).forEach(number -> call("DEL #", "key" + number));
        nodes.run(1_000);

        assertThat(nodes.disks.get(2).valueBytes()).isZero();
    }

    private void call(String pattern, String key) {
        long request = nodes.submit(0, pattern.replace("#", key).replace("@", HALF));
        assertThat(nodes.reply(request).failure()).isNull();
        nodes.sent.clear();
    }
}
