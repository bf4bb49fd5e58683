package dev.kvorum.core.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HashTreeTest {

    @Test
    void hashOfAnyRangeIsTheXorOfItsLeaves() {
        SplittableRandom random = new SplittableRandom(1);
        HashTree tree = new HashTree();
        for (int i = 0; i < 50_000; i++) {
            tree.apply(random.nextInt(Slots.COUNT), random.nextLong());
        }
        for (int i = 0; i < 500; i++) {
            int first = random.nextInt(Slots.COUNT);
            int end = random.nextInt(first, Slots.COUNT) + 1;
            long leaves = IntStream.range(first, end).mapToLong(tree::leaf).reduce(0, (one, other) -> one ^ other);
            assertThat(tree.hash(new SlotRange(first, end))).isEqualTo(leaves);
        }
    }

    /**
     * The hash function must never change. Otherwise the hash trees on disk would be wrong after an upgrade, and
     * anti-entropy between an old and a new build would find differences everywhere.
     */
    @Test
    void hashOfAnObjectIsTheSameInEveryBuild() {
        Sibling value = new Sibling(new Dot(1, 2), Kind.BYTES, "text/plain", 3, 4, new byte[0], new byte[] {5});
        assertThat(HashTree.hashOf(new Key(6, new byte[] {7, -8}), KvObject.ABSENT.overwriteAll(value)))
                .isEqualTo(-1865342288164638554L);
    }
}
