package dev.kvorum.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.FakeNode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NewcomersTest {

    private final FakeNode node = new FakeNode();
    private final Newcomers newcomers = new Newcomers(node);

    @Test
    void nodesThatStartTogetherAreNoNewcomers() {
        node.placeOn(0);
        assertThat(comeWith(1)).isZero();
        node.placeOn(0, 1, 2);
        assertThat(comeWith(1, 1, 1)).isZero();
    }

    @Test
    void nodeThatRegainsItsHomesCountsOnlyAfterRestart() {
        assertThat(comeWith(1, 1, 1)).isZero();
        node.placeOn(0, 1);
        assertThat(comeWith(1, 1, 1)).isZero();
        node.placeOn(0, 1, 2);
        assertThat(comeWith(1, 1, 1)).isZero();
        node.placeOn(0, 1);
        assertThat(comeWith(1, 1, 2)).isZero();
        node.placeOn(0, 1, 2);
        assertThat(comeWith(1, 1, 2)).isOne();
    }

    @Test
    void newNodeCountsOnceWhenItIsHome() {
        assertThat(comeWith(1, 1, 1)).isZero();
        node.addNode();
        assertThat(comeWith(1, 1, 1, 1)).isZero();
        node.placeOn(0, 1, 2, 3);
        assertThat(comeWith(1, 1, 1, 1)).isOne();
    }

    private long comeWith(int... startCounts) {
        node.registerStarts(startCounts);
        return IntStream.range(0, 10).filter(_ -> newcomers.look()).count();
    }
}
