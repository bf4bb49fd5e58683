package dev.kvorum.core.node.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class WatchCursorTest {
    private static final Selection ALL = Selection.ofPrefix(1, new byte[0]);

    @Test
    void cursorOfTheMostShardsFitsAUrlAndSkipsNothing() {
        List<Long> revisions = new SplittableRandom(1)
                .longs(Slots.COUNT, 1, Long.MAX_VALUE)
                .boxed()
                .toList();
        String text = new WatchCursor(revisions).text("c", ALL);
        assertThat(text).matches("[\\w-]{1,3100}");
        WatchCursor read = Objects.requireNonNull(WatchCursor.parse(text, "c", ALL));
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            assertThat(read.revisionOf(SlotRange.ofSlot(slot))).isLessThanOrEqualTo(revisions.get(slot));
        }
    }

    @Test
    void halvesInheritARevisionAndAnUnsplitShardTakesTheLower() {
        WatchCursor cursor = new WatchCursor(List.of(9L, 5L));
        assertThat(SlotRange.ALL.split(4)).extracting(cursor::revisionOf).containsExactly(9L, 9L, 5L, 5L);
        assertThat(cursor.revisionOf(SlotRange.ALL)).isEqualTo(5);
    }

    @Test
    void foreignAndDamagedCursorsAreRefused() {
        String text = new WatchCursor(List.of(9L, 5L)).text("c", ALL);
        assertThat(WatchCursor.parse(text, "other", ALL)).isNull();
        assertThat(WatchCursor.parse(text, "c", Selection.ofPrefix(1, new byte[1])))
                .isNull();
        for (int at = 0; at < text.length(); at++) {
            assertThat(WatchCursor.parse(text.substring(0, at), "c", ALL)).isNull();
            for (char other = ' '; other <= 'z'; other++) {
                String changed = text.substring(0, at) + other + text.substring(at + 1);
                assertThat(WatchCursor.parse(changed, "c", ALL) != null).isEqualTo(changed.equals(text));
            }
        }
    }
}
