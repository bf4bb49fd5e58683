package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.RedisTalk.Said;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Keys that are written once and then only read. They give moves and backups some data. Thread-safe once filled. */
final class Archive implements Application {

    private static final int KEYS = 40_000;
    private static final int BATCH = 200;
    private static final Values VALUES = new Values(4_000);

    private int filled;

    /** Goes on where it has stopped, if it is called again after a failure. */
    void fill(RoamingClient client) {
        for (; filled < KEYS; filled += BATCH) {
            client.pipeline(keys(filled, BATCH).stream()
                    .map(key -> List.of("SET", key, VALUES.of(key, 1)))
                    .toList());
        }
    }

    @Override
    public boolean step(RoamingClient client, SplittableRandom random) {
        read(client, keys(random.nextInt(KEYS), 1));
        return true;
    }

    @Override
    public void verify(RoamingClient client) {
        for (int first = 0; first < KEYS; first += BATCH) {
            read(client, keys(first, BATCH));
        }
    }

    /** Reads several keys in each step. The autoscaler counts each, but together they take less CPU time. */
    Application inBatchesOf(int count) {
        return new Application() {
            @Override
            public boolean step(RoamingClient client, SplittableRandom random) {
                read(client, keys(random.nextInt(KEYS - count), count));
                return true;
            }

            @Override
            public void verify(RoamingClient client) {
                Archive.this.verify(client);
            }
        };
    }

    private static void read(RoamingClient client, List<String> keys) {
        List<Said> replies = client.call("MGET", keys).elements();
        for (int i = 0; i < keys.size(); i++) {
            assertThat(VALUES.versionIn(replies.get(i), keys.get(i)))
                    .as("the version of %s", keys.get(i))
                    .isOne();
        }
    }

    private static List<String> keys(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(number -> "archive:" + number)
                .toList();
    }
}
