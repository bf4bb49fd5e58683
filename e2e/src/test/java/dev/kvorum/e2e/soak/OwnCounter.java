package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.RedisTalk.Said;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/** Increments one key, or several in a transaction: by MULTI, with WATCH, or by a script. */
final class OwnCounter implements Application {

    private static final String SCRIPT = """
            local values = {}
            for i, key in ipairs(KEYS) do values[i] = redis.call('INCR', key) end
            return values""";

    private final boolean hasScripts;
    private final List<String> keys;
    private final Count count = new Count();

    OwnCounter(boolean hasScripts, String... keys) {
        this.hasScripts = hasScripts;
        this.keys = List.of(keys);
    }

    @Override
    public boolean step(RoamingClient client, SplittableRandom random) {
        return count.increment(() -> {
            Said reply = increment(client, hasScripts ? random.nextInt(3) : 0);
            return RoamingClient.isNull(reply) ? OptionalLong.empty() : OptionalLong.of(value(reply));
        });
    }

    @Override
    public void verify(RoamingClient client) {
        count.onRead(value(client.call("MGET", keys)));
    }

    /** Returns nil if a fault has ended the watch. */
    private Said increment(RoamingClient client, int way) {
        if (way == 2) {
            List<String> arguments = new ArrayList<>(List.of(SCRIPT, Integer.toString(keys.size())));
            arguments.addAll(keys);
            return client.call("EVAL", arguments);
        }
        if (way == 1) {
            try {
                client.call("WATCH", keys);
            } catch (RoamingClient.Unavailable failure) {
                throw new RoamingClient.Unavailable(String.valueOf(failure.getMessage()), false);
            }
        }
        return client.multi(keys.stream().map(key -> List.of("INCR", key)).toList());
    }

    private long value(Said reply) {
        List<Long> values = RoamingClient.numbers(reply);
        assertThat(values).as("%s", keys).hasSameSizeAs(keys).containsOnly(values.getFirst());
        return values.getFirst();
    }
}
