package dev.kvorum.core.redis.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.redis.Tree.Entry;
import dev.kvorum.core.resp.CommandError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PagedTreePropertyTest {
    /** Pages that each change must load anew, as at a leader. */
    private static final class Store implements Pages {
        final Map<PageId, byte[]> pages = new LinkedHashMap<>();
        final Set<PageId> loaded = new HashSet<>();
        final Set<PageId> asked = new HashSet<>();
        byte[] value = {};
        int made;
        int runs;
        long writes;
        long writtenBytes;

        void run(Consumer<PagedTree> change) {
            asked.clear();
            loaded.clear();
            for (runs = 1; ; runs++) {
                try {
                    PagedTree tree = PagedTree.open(value, this);
                    change.accept(tree);
                    value = tree.save();
                    count(value);
                    return;
                } catch (NotLoaded _) {
                    assertThat(loaded.addAll(asked)).isTrue();
                }
            }
        }

        private void count(byte[] bytes) {
            assertThat(bytes.length <= Page.MAX_BYTES || Page.parse(bytes, Page.LEAF).count == 1)
                    .isTrue();
            writes++;
            writtenBytes += bytes.length;
        }

        @Override
        public boolean canPage() {
            return true;
        }

        @Override
        public byte @Nullable [] read(PageId id) {
            asked.add(id);
            return loaded.contains(id) ? pages.getOrDefault(id, new byte[0]) : null;
        }

        @Override
        public void write(PageId id, byte[] page) {
            pages.put(id, page);
            count(page);
        }

        @Override
        public void drop(PageId id) {
            assertThat(pages.remove(id)).isNotNull();
            writes++;
        }

        @Override
        public PageId newId() {
            return new PageId(1, made++);
        }

        @Override
        public void spend(long steps) {
            // These tests have no budget.
        }
    }

    private final Store store = new Store();

    private static byte[] bytes(Random random, int most) {
        byte[] bytes = new byte[random.nextInt(500) == 0 ? 131_072 : random.nextInt(most)];
        for (int at = 0; at < Math.min(4, bytes.length); at++) {
            bytes[at] = (byte) random.nextInt();
        }
        return bytes;
    }

    private static void requireValues(List<Entry> entries, Collection<byte[]> values) {
        assertThat(Arrays.deepEquals(entries.stream().map(Entry::value).toArray(), values.toArray()))
                .isTrue();
    }

    private static Store queue(int jobs, int jobBytes) {
        Store queue = new Store();
        queue.run(tree -> {
            while (tree.size() < jobs) {
                tree.insertAt(tree.size(), new byte[jobBytes]);
            }
        });
        return queue;
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 3_000})
    void runsOfEntriesAreInsertedAnywhere(int mostBytes) {
        Random random = new Random(mostBytes);
        var all = new TreeMap<byte[], byte[]>(Arrays::compareUnsigned);
        for (int run = 0; run < 100; run++) {
            long start = random.nextLong();
            List<Entry> entries = IntStream.range(0, random.nextInt(1, 100))
                    .mapToObj(at -> new Entry(
                            ByteBuffer.allocate(12).putLong(start).putInt(at).array(), bytes(random, mostBytes)))
                    .toList();
            store.run(tree -> tree.insertAllAt(tree.rank(entries.getFirst().name()), entries));
            entries.forEach(entry -> all.put(entry.name(), entry.value()));
        }
        store.run(tree -> {
            requireValues(tree.range(0, tree.size()), all.values());
            assertThat(all.keySet()).allMatch(name -> tree.get(name) != null);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 300, 3_000, 9_000})
    void behavesLikeAList(int mostBytes) {
        Random random = new Random(mostBytes);
        List<byte[]> list = new ArrayList<>();
        for (int step = 0; step < 3_000; step++) {
            int at = Math.clamp(random.nextLong(-list.size() / 2, list.size() * 3L / 2 + 1), 0, list.size());
            byte[] value = bytes(random, mostBytes);
            if (list.isEmpty() || random.nextInt(100) < (step < 2_000 ? 85 : 30)) {
                store.run(tree -> tree.insertAt(at, value));
                list.add(at, value);
            } else {
                replaceOrRemove(list, Math.min(at, list.size() - 1), value, random);
            }
            if (step % 100 == 0) {
                store.run(tree -> requireValues(tree.range(0, tree.size()), list));
            }
        }
    }

    private void replaceOrRemove(List<byte[]> list, int at, byte[] value, Random random) {
        int to = Math.min(list.size(), at + 1 + random.nextInt(random.nextInt(100) == 0 ? 500 : 2));
        store.run(tree -> requireValues(tree.range(at, to), list.subList(at, to)));
        if (random.nextInt(4) == 0) {
            store.run(tree -> tree.setAt(at, value));
            list.set(at, value);
        } else {
            store.run(tree -> tree.removeRange(at, to));
            list.subList(at, to).clear();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 125, 2_000})
    void behavesLikeASortedMap(int commonBytes) {
        Random random = new Random(commonBytes);
        TreeMap<byte[], byte[]> map = new TreeMap<>(Arrays::compareUnsigned);
        for (int step = 0; step < 4_000; step++) {
            byte[] name = ("n".repeat(commonBytes)
                            + Integer.toString(random.nextInt(900), 4).replace('3', 'é'))
                    .getBytes(UTF_8);
            byte[] value = bytes(random, 600);
            boolean adds = random.nextInt(100) < (step < 2_000 ? 85 : 5);
            byte[] former = adds ? map.put(name, value) : map.remove(name);
            int rank = map.headMap(name).size();
            store.run(tree -> {
                assertThat(adds ? tree.put(name, value) : tree.remove(name)).isEqualTo(former);
                assertThat(tree.get(name)).isEqualTo(map.get(name));
                assertThat(tree.rank(name)).isEqualTo(rank);
            });
            if (step % 500 == 0) {
                store.run(tree -> requireValues(tree.copy(store).range(0, tree.size()), map.values()));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 100, 1_000})
    void longQueueWritesLittleMoreThanAShortOne(int jobBytes) {
        Store small = queue(100, jobBytes);
        Store large = queue(Math.min(1_000_000, 20_000_000 / jobBytes), jobBytes);
        for (Store queue : List.of(small, large)) {
            queue.writes = 0;
            queue.writtenBytes = 0;
            for (int job = 0; job < 1_000; job++) {
                queue.run(tree -> tree.insertAt(tree.size(), new byte[jobBytes]));
                queue.run(tree -> tree.removeRange(0, 1));
            }
        }
        assertThat(large.writes).isLessThan(small.writes * 3 / 2);
        assertThat(large.writtenBytes).isLessThan(small.writtenBytes * 3 / 2);
    }

    @Test
    void rangeLoadsALevelAtOnceAndItsRemovalOnlyTheEdges() {
        Store queue = queue(50_000, 100);
        queue.run(tree -> assertThat(tree.range(100, 40_000)).hasSize(39_900));
        assertThat(queue.runs).isEqualTo(4);
        queue.run(tree -> tree.removeRange(100, 40_000));
        assertThat(queue.loaded).hasSizeLessThan(8);
    }

    @Test
    void damagedBytesCauseOnlyErrorsOfTheCommand() {
        Random random = new Random(1);
        int errors = 0;
        for (int round = 0; round < 2_000; round++) {
            Store queue = queue(30, 900);
            List<byte[]> all = new ArrayList<>(queue.pages.values());
            all.add(queue.value);
            byte[] victim = all.get(random.nextInt(all.size()));
            victim[random.nextInt(Math.min(40, victim.length))] = (byte) random.nextInt(random.nextBoolean() ? 6 : 256);
            assertThat(PagedTree.linksOf(victim)).doesNotContainNull();
            try {
                queue.run(tree -> {
                    tree.copy(store).put(new byte[1], new byte[5_000]);
                    tree.removeRange(0, tree.size() / 2);
                });
            } catch (CommandError _) {
                errors++;
            }
        }
        assertThat(errors).isGreaterThan(200);
    }
}
