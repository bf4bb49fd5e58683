package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.RedisTalk.Said;
import java.util.List;
import java.util.SplittableRandom;

/** Increments one key, or several in a transaction. */
final class OwnCounter implements Application {

    private final List<String> keys;
    private final Count count = new Count();

    OwnCounter(String... keys) {
        this.keys = List.of(keys);
    }

    @Override
    public boolean step(RoamingClient client, SplittableRandom random) {
        try {
            count.onIncremented(value(
                    client.multi(keys.stream().map(key -> List.of("INCR", key)).toList())));
            count.onSettled();
            return true;
        } catch (RoamingClient.Unavailable failure) {
            if (failure.mayBeApplied) {
                count.onUnknown();
                Pause.of(SoakLoad.REQUEST_TIMEOUT);
            }
            throw failure;
        }
    }

    @Override
    public void verify(RoamingClient client) {
        count.onRead(value(client.call("MGET", keys)));
    }

    private long value(Said reply) {
        List<Long> values = RoamingClient.numbers(reply);
        assertThat(values).as("%s", keys).hasSameSizeAs(keys).containsOnly(values.getFirst());
        return values.getFirst();
    }
}
