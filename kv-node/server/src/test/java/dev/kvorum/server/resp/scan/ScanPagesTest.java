package dev.kvorum.server.resp.scan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing.Found;
import dev.kvorum.core.redis.keys.ScanCursor;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Slots;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Walks over keys in memory, with each call going to a random one of several loops. */
class ScanPagesTest {

    private final TreeMap<ScanPosition, Key> stored = new TreeMap<>();
    private final Random random = new Random(7);
    private int limitOfListings = Integer.MAX_VALUE;
    private int listings;

    @Test
    void aHugeSlotComesOnceInBoundedPagesAndEachLoopListsItAboutOnce() {
        List<Key> keys = store("{tag}", 200_000);
        List<Key> met = walk(3, 1_000, page -> assertThat(page.keys().size()).isLessThanOrEqualTo(1_000));
        assertThat(met.size()).isEqualTo(keys.size());
        assertThat(new HashSet<>(met).containsAll(keys)).isTrue();
        assertThat(listings).isLessThan(5 * 200);
    }

    @Test
    void aClientThatDeletesWhatItGetsMeetsEveryKeyOnce() {
        store("spread", 500);
        store("{tag}", 2_000);
        List<Key> keys = List.copyOf(stored.values());
        assertThat(walk(6, 100, page -> page.keys().forEach(key -> stored.remove(ScanPosition.behind(key)))))
                .isEqualTo(keys);
    }

    @Test
    void noKeyIsMissedWhenTheKeyOfACursorIsDeleted() {
        store("{tag}", 2_000);
        store("spread", 500);
        int[] deletions = {5};
        List<Key> met = walk(50, 100, page -> {
            if (deletions[0] > 0
                    && stored.values().removeIf(key -> ScanCursor.at(key).equals(page.next()))) {
                deletions[0]--;
            }
        });
        assertThat(deletions[0]).isZero();
        assertThat(new HashSet<>(met).containsAll(stored.values())).isTrue();
    }

    @Test
    void aWalkEndsAlsoIfListingsRunOutOfTimeAfterOneKey() {
        limitOfListings = 1;
        store("{tag}", 100);
        store("spread", 100);
        assertThat(walk(4, 100, page -> {})).isEqualTo(List.copyOf(stored.values()));
    }

    private List<Key> store(String prefix, int count) {
        List<Key> keys = IntStream.range(0, count)
                .mapToObj(number -> new Key(0, (prefix + number).getBytes(UTF_8)))
                .toList();
        keys.forEach(key -> stored.put(ScanPosition.behind(key), key));
        return keys;
    }

    private List<Key> walk(int loopCount, int limit, Consumer<ScanPages.Page> afterPage) {
        List<ScanPages> loops = Stream.generate(ScanPages::new).limit(loopCount).toList();
        List<Key> met = new ArrayList<>();
        for (ScanCursor cursor = ScanCursor.before(0); cursor != null; ) {
            assertThat(cursor.number()).isBetween(1L << 48, (1L << 53) - 1);
            assertThat(listings).isLessThan(10_000);
            ScanPages.Page page = loops.get(random.nextInt(loopCount))
                    .page(this::list, ScanCursor.of(cursor.number()), limit)
                    .result();
            met.addAll(page.keys());
            afterPage.accept(page);
            cursor = page.next();
        }
        return met;
    }

    private Future<Found> list(ScanPosition after, int limit) {
        listings++;
        int most = Math.min(limit, limitOfListings);
        List<Key> keys = new ArrayList<>();
        for (var rest = stored.tailMap(after, false).values().iterator(); rest.hasNext() && keys.size() < most; ) {
            keys.add(rest.next());
        }
        ScanPosition reached =
                keys.size() < most ? ScanPosition.before(Slots.COUNT) : ScanPosition.behind(keys.getLast());
        return Future.succeededFuture(new Found(keys, List.of(), reached));
    }
}
