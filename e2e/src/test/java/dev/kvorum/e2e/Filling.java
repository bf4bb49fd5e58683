package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.Sweep;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Test data that is written to a cluster and later read back, both with pipelined Redis commands. Each value is
 * pseudo-random with its key's number as the seed, so the test need not store it and it hardly compresses.
 */
record Filling(int keys, int valueBytes) {
    private static final int CONNECTIONS = 6;
    private static final int MAX_IN_PIPELINE = 128;
    private static final int PIPELINE_BYTES = 256 << 10;
    private static final int MAX_TRIES = 60;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BACK_OFF = Duration.ofMillis(500);

    /**
     * Writes the test data, {@code filled-0}, {@code filled-1} and so on, and returns when every write is acknowledged.
     *
     * @param doors the addresses of the nodes to which the commands are sent
     */
    void write(List<String> doors) {
        assertThat(wrongReplies(doors, key -> RedisTalk.words("SET", "filled-" + key, value(key)), _ -> "OK"))
                .isZero();
    }

    /**
     * Reads the test data back, and counts the keys with a missing or wrong value.
     *
     * @param doors the addresses of the nodes to which the commands are sent
     */
    int missing(List<String> doors) {
        return wrongReplies(doors, key -> RedisTalk.words("GET", "filled-" + key), this::value);
    }

    String value(int key) {
        byte[] bytes = new byte[valueBytes];
        new SplittableRandom(key).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes).substring(0, valueBytes);
    }

    /** After an error reply or a broken connection, the unanswered commands go to the next node. */
    private int wrongReplies(List<String> doors, IntFunction<byte[][]> command, IntFunction<String> expected) {
        var wrong = new AtomicInteger();
        var sweep = new Sweep("test data", command, (key, value) -> {
            if (!Arrays.equals(value, expected.apply(key).getBytes(StandardCharsets.US_ASCII))) {
                wrong.incrementAndGet();
            }
        });
        int depth = Math.clamp(PIPELINE_BYTES / valueBytes, 1, MAX_IN_PIPELINE);
        sweep.run(
                new Sweep.Shape(CONNECTIONS, depth, depth, Sweep.Retry.NEXT_CONNECTION, MAX_TRIES, BACK_OFF),
                List.of(number -> new RedisTalk(doors.get(number % doors.size()), TIMEOUT)),
                List.of(IntStream.range(0, keys).toArray()));
        return wrong.get();
    }
}
