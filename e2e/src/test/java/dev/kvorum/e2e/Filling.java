package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Test data that is written to a cluster and later read back, both with pipelined Redis commands. Each value is
 * pseudo-random with its key's number as the seed, so the test need not store it and it hardly compresses.
 */
record Filling(int keys, int valueBytes) {
    private static final int CONNECTIONS = 6;
    private static final int MOST_IN_PIPELINE = 128;
    private static final int PIPELINE_BYTES = 256 << 10;
    private static final int MOST_TRIES = 60;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BACK_OFF = Duration.ofMillis(500);

    /**
     * Writes the test data, {@code filled-0}, {@code filled-1} and so on, and returns when every write is acknowledged.
     *
     * @param doors the addresses of the nodes to which the commands are sent
     */
    void write(List<String> doors) throws Exception {
        assertThat(run(doors, new Talk(key -> new String[] {"SET", "filled-" + key, value(key)}, key -> "OK")))
                .isZero();
    }

    /**
     * Reads the test data back, and counts the keys with a missing or wrong value.
     *
     * @param doors the addresses of the nodes to which the commands are sent
     */
    int missing(List<String> doors) throws Exception {
        return run(doors, new Talk(key -> new String[] {"GET", "filled-" + key}, this::value));
    }

    String value(int key) {
        byte[] bytes = new byte[valueBytes];
        new SplittableRandom(key).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes).substring(0, valueBytes);
    }

    private record Talk(IntFunction<String[]> command, IntFunction<String> expected) {
        int wrongReplies(RespClient client, int from, int to) throws IOException {
            for (int key = from; key < to; key++) {
                client.send(command.apply(key));
            }
            int wrong = 0;
            for (int key = from; key < to; key++) {
                wrong += expected.apply(key).equals(client.reply()) ? 0 : 1;
            }
            return wrong;
        }
    }

    private int run(List<String> doors, Talk talk) throws Exception {
        List<Callable<Integer>> parts = IntStream.range(0, CONNECTIONS)
                .<Callable<Integer>>mapToObj(part -> () -> runPart(doors, talk, part))
                .toList();
        int wrong = 0;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> part : threads.invokeAll(parts)) {
                wrong += part.get();
            }
        }
        return wrong;
    }

    /**
     * Sends the commands of one connection in pipelined batches, and returns the number of wrong replies. After an
     * error reply or a broken connection, it sends the whole batch again to the next node.
     */
    private int runPart(List<String> doors, Talk talk, int part) throws IOException {
        int depth = Math.clamp(PIPELINE_BYTES / valueBytes, 1, MOST_IN_PIPELINE);
        int from = part * depth;
        int wrong = 0;
        int tries = 0;
        while (from < keys) {
            try (RespClient client = new RespClient(doors.get((part + tries) % doors.size()), TIMEOUT)) {
                for (; from < keys; from += CONNECTIONS * depth) {
                    wrong += talk.wrongReplies(client, from, Math.min(keys, from + depth));
                    tries = 0;
                }
            } catch (IOException failed) {
                if (++tries == MOST_TRIES) {
                    throw failed;
                }
                LockSupport.parkNanos(BACK_OFF.toNanos());
            }
        }
        return wrong;
    }
}
