package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.RedisTalk.Said;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/** Raises three numbers in different databases and slots together, by MULTI or by a script. They must stay equal. */
final class Ledger implements Application {

    private static final List<List<String>> RAISE = List.of(
            List.of("INCR", "entries"),
            List.of("SELECT", "7"),
            List.of("INCR", "receipts"),
            List.of("SELECT", "15"),
            List.of("HINCRBY", "book", "lines", "1"),
            List.of("SELECT", "0"));

    private static final String SCRIPT = """
            local entries = redis.call('INCR', 'entries')
            redis.call('SELECT', 7)
            local receipts = redis.call('INCR', 'receipts')
            redis.call('SELECT', 15)
            return {entries, receipts, redis.call('HINCRBY', 'book', 'lines', 1)}""";

    private static final List<List<String>> READ = List.of(
            List.of("GET", "entries"),
            List.of("SELECT", "7"),
            List.of("GET", "receipts"),
            List.of("SELECT", "15"),
            List.of("HGET", "book", "lines"),
            List.of("SELECT", "0"));

    private final Count count = new Count();
    private final Increments increments = new Increments("the ledger");

    @Override
    public boolean step(RoamingClient client, SplittableRandom random) {
        return count.increment(() -> {
            Instant sent = Instant.now();
            long value = value(random.nextBoolean() ? client.multi(RAISE) : client.call("EVAL", SCRIPT, "0"));
            increments.onAcknowledged(sent, Instant.now(), value);
            return OptionalLong.of(value);
        });
    }

    @Override
    public void verify(RoamingClient client) {
        count.onRead(value(client.multi(READ)));
    }

    /** Checks a restored copy of the bucket, and returns its number. */
    long verifyCopy(RoamingClient copy, RecoveryPoints.Point point) {
        long value = value(copy.multi(READ));
        increments.assertHasAllBefore(point.hasAllBefore(), value);
        increments.assertHasNoneAfter(point.hasNoneAfter(), value);
        return value;
    }

    static long value(Said reply) {
        List<String> values = reply.elements().stream()
                .filter(element -> !element.head().equals("+OK"))
                .map(RoamingClient::text)
                .toList();
        assertThat(values).as("the ledger's numbers in %s", reply).hasSize(3).containsOnly(values.getFirst());
        return Long.parseLong(values.getFirst());
    }
}
