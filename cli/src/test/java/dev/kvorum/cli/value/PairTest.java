package dev.kvorum.cli.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PairTest {

    @Test
    void aHashIsGoneWithItsLastField() {
        assertThat(hash(5, 9).isGoneAt(8)).isFalse();
        assertThat(hash(5, 9).isGoneAt(9)).isTrue();
        assertThat(hash(5, Pair.NEVER).isGoneAt(9)).isFalse();
    }

    private static Pair hash(long... expiriesMs) {
        List<Element> fields = LongStream.of(expiriesMs)
                .mapToObj(atMs -> Element.field(Element.word(atMs), new byte[0], atMs))
                .toList();
        return new Pair(new Location(0, new byte[1]), Elements.of(Kind.HASH, fields), Pair.OCTETS, Pair.NEVER);
    }
}
