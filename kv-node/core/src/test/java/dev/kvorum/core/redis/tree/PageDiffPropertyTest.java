package dev.kvorum.core.redis.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.redis.Tree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PageDiffPropertyTest {

    private final SplittableRandom random = new SplittableRandom(51);

    private byte[] bytes(int maxLength) {
        byte[] bytes = new byte[random.nextInt(maxLength + 1)];
        for (int at = 0; at < bytes.length; at++) {
            bytes[at] = (byte) random.nextInt(3);
        }
        return bytes;
    }

    private static byte[] page(List<Tree.Entry> entries) {
        return PagedTree.valueOf(entries.stream()
                .sorted(Comparator.comparing(Tree.Entry::name, Arrays::compareUnsigned))
                .toList());
    }

    @Test
    void editsTurnAPageIntoAnyOtherVersion() {
        int patched = 0;
        for (int run = 0; run < 3_000; run++) {
            int nameBytes = run % 2 * 6;
            List<Tree.Entry> entries = new ArrayList<>();
            IntStream.range(0, random.nextInt(40))
                    .forEach(_ -> entries.add(new Tree.Entry(bytes(nameBytes), bytes(200))));
            byte[] former = page(entries);
            entries.removeIf(_ -> random.nextInt(15) == 0);
            entries.replaceAll(entry -> random.nextInt(15) == 0 ? new Tree.Entry(entry.name(), bytes(200)) : entry);
            entries.add(random.nextInt(entries.size() + 1), new Tree.Entry(bytes(nameBytes), bytes(200)));
            byte[] edits = PageDiff.between(former, page(entries));
            if (edits != null) {
                assertThat(PageDiff.apply(former, edits)).isEqualTo(page(entries));
                patched++;
            }
        }
        assertThat(patched).isGreaterThan(1_500);
    }

    @Test
    void scatteredChangesCostAboutTheirOwnBytes() {
        List<Tree.Entry> entries = new ArrayList<>();
        IntStream.range(0, 100)
                .forEach(number -> entries.add(new Tree.Entry(new byte[] {(byte) number}, new byte[30])));
        byte[] former = page(entries);
        entries.remove(90);
        entries.remove(5);
        entries.add(new Tree.Entry(new byte[] {50, 1}, new byte[30]));
        assertThat(PageDiff.between(former, page(entries))).hasSizeLessThan(50);
    }

    @Test
    void damagedPageGetsNoEdits() {
        assertThat(PageDiff.between(new byte[] {1, 9, 9}, new byte[] {1, 0, 0})).isNull();
    }
}
