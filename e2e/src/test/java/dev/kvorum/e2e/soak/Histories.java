package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * Appends consecutive numbers to a list, a stream and a sorted set, which keep the latest. The queues are empty in the
 * end, so these are the collections that a backup must restore.
 */
final class Histories implements Application {

    private static final String KEPT = "300";

    private static final String APPEND = """
            local number = redis.call('INCR', KEYS[1])
            redis.call('RPUSH', KEYS[2], number)
            redis.call('LTRIM', KEYS[2], -ARGV[1], -1)
            redis.call('XADD', KEYS[3], 'MAXLEN', ARGV[1], number .. '-0', 'number', number)
            redis.call('ZADD', KEYS[4], number, number)
            redis.call('ZREMRANGEBYRANK', KEYS[4], 0, -ARGV[1] - 1)
            return number""";

    private final Count count = new Count();

    @Override
    public boolean step(RoamingClient client, SplittableRandom random) {
        return count.increment(() -> OptionalLong.of(Long.parseLong(RoamingClient.text(
                client.call("EVAL", APPEND, "4", "history", "history:list", "history:stream", "history:set", KEPT)))));
    }

    @Override
    public void verify(RoamingClient client) {
        long last = Long.parseLong(RoamingClient.text(client.call("GET", "history")));
        count.onRead(last);
        List<Long> kept = LongStream.rangeClosed(Math.max(1, last - Long.parseLong(KEPT) + 1), last)
                .boxed()
                .toList();
        assertThat(RoamingClient.numbers(client.call("LRANGE", "history:list", "0", "-1")))
                .isEqualTo(kept);
        assertThat(RoamingClient.numbers(client.call("ZRANGE", "history:set", "0", "-1")))
                .isEqualTo(kept);
        assertThat(client.call("XRANGE", "history:stream", "-", "+").elements())
                .extracting(entry -> RoamingClient.text(entry.elements().getFirst()))
                .isEqualTo(kept.stream().map(number -> number + "-0").toList());
    }
}
