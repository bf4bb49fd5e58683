package dev.kvorum.e2e.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.Bucket;
import dev.kvorum.client.Key;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Increments the counters of one bucket, and notes each answer with its time. */
final class Counters {

    static final List<Key> KEYS = IntStream.range(0, 64)
            .mapToObj(number -> Key.of("counter-" + number))
            .toList();

    private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
    private final AtomicLong attempted = new AtomicLong();

    private record Answer(Key key, long number, long begunNs, long endedNs) {}

    void step(Bucket bucket, SplittableRandom random) {
        Key key = KEYS.get(random.nextInt(KEYS.size()));
        attempted.incrementAndGet();
        long begunNs = System.nanoTime();
        long number = bucket.plain().increment(key, 1).await();
        answers.add(new Answer(key, number, begunNs, System.nanoTime()));
    }

    long answeredSince(long fromNs) {
        return answers.stream().filter(answer -> answer.begunNs >= fromNs).count();
    }

    /** The longest time that an increment took, of those that were open at some moment between these two. */
    long longestMs(long fromNs, long toNs) {
        return answers.stream()
                .filter(answer -> answer.endedNs >= fromNs && answer.begunNs <= toNs)
                .mapToLong(answer -> (answer.endedNs - answer.begunNs) / 1_000_000)
                .max()
                .orElseThrow();
    }

    /** Each number up to a counter's value must have gone to exactly one increment. */
    void assertExact(String mode, Bucket bucket) {
        long doubled = 0;
        long lost = 0;
        for (Key key : KEYS) {
            long value = value(bucket, key);
            List<Long> numbers = numbers(key);
            long counted = numbers.stream()
                    .filter(number -> number <= value)
                    .distinct()
                    .count();
            doubled += value - counted;
            lost += numbers.size() - counted;
        }
        String tally = "%s counters: %d increments, the slowest in %d ms; %d doubled, %d lost, %d failed"
                .formatted(
                        mode,
                        answers.size(),
                        longestMs(Long.MIN_VALUE, Long.MAX_VALUE),
                        doubled,
                        lost,
                        attempted.get() - answers.size());
        System.out.println(tally);
        assertThat(tally).endsWith("; 0 doubled, 0 lost, 0 failed");
    }

    private List<Long> numbers(Key key) {
        return answers.stream()
                .filter(answer -> answer.key.equals(key))
                .map(Answer::number)
                .toList();
    }

    private static long value(Bucket bucket, Key key) {
        return bucket.plain()
                .get(key)
                .await()
                .map(bytes -> Long.parseLong(new String(bytes, UTF_8)))
                .orElse(0L);
    }
}
