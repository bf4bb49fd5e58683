package dev.kvorum.cli.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The larger sizes lie in files. */
class DifferenceTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 40_000})
    void theDifferencesOfTwoHashesLeadFromTheOneToTheOther(int size) {
        Random random = new Random(size);
        Map<Bytes, Element> held = new HashMap<>();
        Map<Bytes, Element> wanted = new HashMap<>();
        try (Elements before = new Elements(Kind.HASH);
                Elements after = new Elements(Kind.HASH)) {
            for (int i = 0; i < size; i++) {
                add(field(i, 0), before, held);
                add(field(i, 0), after, wanted);
            }
            // A scan repeats names, and the last one counts.
            for (int i = 0; i < 50; i++) {
                add(field(random.nextInt(2 * size + 9), random.nextInt(3)), before, held);
                add(field(random.nextInt(2 * size + 9), random.nextInt(3)), after, wanted);
            }
            AtomicInteger edits = new AtomicInteger();
            new Difference(before, after, 0).tell((old, now) -> {
                edits.incrementAndGet();
                held.compute(
                        new Bytes(
                                Objects.requireNonNull(now == null ? old : now).name()),
                        (_, _) -> now);
            });
            assertThat(held.equals(wanted)).isTrue();
            assertThat(edits).hasValueLessThanOrEqualTo(100);
            assertThat(after.isInFile()).isEqualTo(size > 100);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 80_000})
    void aQueueKeepsAllButItsEnds(int size) {
        try (Elements before = list(IntStream.range(0, size));
                Elements after = list(IntStream.concat(IntStream.of(-1, -2), IntStream.range(7, size + 30)));
                Elements other = list(IntStream.range(-9, -2))) {
            assertThat(Overlap.of(before, after)).isEqualTo(new Overlap(7, 2, size - 7));
            assertThat(Overlap.of(after, before)).isEqualTo(new Overlap(2, 7, size - 7));
            assertThat(Overlap.of(before, other).count()).isZero();

            List<Element> head = new ArrayList<>();
            before.backwards(size - 1, head::add);
            assertThat(head).hasSize(size - 1).startsWith(element(size - 2)).endsWith(element(0));
            assertThat(before.from(size - 1).next()).isEqualTo(element(size - 1));
        }
    }

    private static void add(Element field, Elements elements, Map<Bytes, Element> model) {
        elements.add(field);
        model.put(new Bytes(field.name()), field);
    }

    private static Element field(int name, int version) {
        return Element.field(element(name).name(), element(version / 2).name(), version == 1 ? 5 : Pair.NEVER);
    }

    private static Elements list(IntStream numbers) {
        Elements list = new Elements(Kind.LIST);
        numbers.forEach(number -> list.add(element(number)));
        return list;
    }

    private static Element element(int number) {
        return new Element(Integer.toString(number).getBytes(UTF_8));
    }
}
