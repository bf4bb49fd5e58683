package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.RedisTalk.Said;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Raises the counters that {@link CachingReader}s read, alone or two in a transaction. Each rests for some seconds, so
 * that the next change does not hide an invalidation that was lost.
 */
final class CachedCounters implements Application {

    static final List<String> KEYS =
            IntStream.range(0, 24).mapToObj(number -> "cached:" + number).toList();

    private final Map<String, Increments> increments =
            KEYS.stream().collect(Collectors.toMap(Function.identity(), Increments::new));

    @Override
    public boolean step(RoamingClient client, SplittableRandom random) {
        List<String> keys = random.ints(0, KEYS.size())
                .distinct()
                .limit(random.nextInt(1, 3))
                .mapToObj(KEYS::get)
                .toList();
        List<List<String>> commands =
                keys.stream().map(key -> List.of("INCR", key)).toList();
        Instant sent = Instant.now();
        List<Said> replies = keys.size() == 1
                ? List.of(client.pipeline(commands))
                : client.multi(commands).elements();
        assertThat(replies).hasSameSizeAs(keys);
        for (int i = 0; i < keys.size(); i++) {
            long value = Long.parseLong(RoamingClient.text(replies.get(i)));
            of(keys.get(i)).assertHasAllBefore(sent, value - 1);
            of(keys.get(i)).onAcknowledged(sent, Instant.now(), value);
        }
        return true;
    }

    @Override
    public void verify(RoamingClient client) {
        Instant now = Instant.now();
        for (String key : KEYS) {
            Said reply = client.call("GET", key);
            assertHasAllBefore(now, key, RoamingClient.isNull(reply) ? null : RoamingClient.text(reply));
        }
    }

    void assertHasAllBefore(Instant time, String key, @Nullable String value) {
        of(key).assertHasAllBefore(time, value == null ? 0 : Long.parseLong(value));
    }

    private Increments of(String key) {
        return Objects.requireNonNull(increments.get(key));
    }
}
