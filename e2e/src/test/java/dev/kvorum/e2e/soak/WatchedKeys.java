package dev.kvorum.e2e.soak;

import static dev.kvorum.client.error.ErrorCode.CONNECTION_LOST;
import static dev.kvorum.client.error.ErrorCode.FENCED;
import static dev.kvorum.client.error.ErrorCode.OVERLOADED;
import static dev.kvorum.client.error.ErrorCode.QUORUM_UNAVAILABLE;
import static dev.kvorum.client.error.ErrorCode.STARTING;
import static dev.kvorum.client.error.ErrorCode.STORAGE_FULL;
import static dev.kvorum.client.error.ErrorCode.TIMEOUT;
import static dev.kvorum.client.error.ErrorCode.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.Bucket;
import dev.kvorum.client.Key;
import dev.kvorum.client.KeyState;
import dev.kvorum.client.Transaction;
import dev.kvorum.client.Value;
import dev.kvorum.client.Watch;
import dev.kvorum.client.WatchEvent;
import dev.kvorum.client.WatchOptions;
import dev.kvorum.client.WriteOptions;
import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.Pause;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/** Writes rising numbers through the Java client, over RESP and HTTP/2, and waits until its watch has shown each. */
final class WatchedKeys implements Application {

    private static final String PREFIX = "watched:";
    private static final int KEYS = 64;
    private static final Set<ErrorCode> OF_A_FAULT = EnumSet.of(
            QUORUM_UNAVAILABLE, OVERLOADED, FENCED, STARTING, TIMEOUT, UNREACHABLE, CONNECTION_LOST, STORAGE_FULL);

    /** Longer than any outage that the soak test causes. */
    private static final Duration DELIVERY = Duration.ofSeconds(90);

    /** A failed write may lie in the socket of a paused node for so long, and would then overwrite a later one. */
    private static final Duration DOUBT = Duration.ofSeconds(30);

    private final Map<Key, Long> doubtfulSinceNs = new HashMap<>();
    private final Map<Key, Long> shown = new ConcurrentHashMap<>();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final Bucket bucket;
    private Watch watch;
    private long last;

    WatchedKeys(Bucket bucket) {
        this.bucket = bucket;
        this.watch = bucket.watch(WatchOptions.prefix(PREFIX), this::onEvent);
    }

    /** A watch fails if it cannot begin in time, and this JVM's first TLS handshake can take longer than that. */
    void awaitBeginning() {
        Pause.until("the watch has begun", DELIVERY, Duration.ofMillis(200), () -> {
            if (watch.ended().cause() instanceof KvorumException failure && failure.code() == TIMEOUT) {
                watch = bucket.watch(WatchOptions.prefix(PREFIX), this::onEvent);
            }
            var _ = bucket.put(Key.of(PREFIX + "first"), Value.text("0"), WriteOptions.defaults());
            return !shown.isEmpty();
        });
    }

    @Override
    public boolean step(RoamingClient unused, SplittableRandom random) {
        doubtfulSinceNs.values().removeIf(sinceNs -> System.nanoTime() - sinceNs > DOUBT.toNanos());
        String name = random.ints(0, KEYS)
                .mapToObj(index -> PREFIX + index)
                .filter(drawn -> !doubtfulSinceNs.containsKey(Key.of(drawn)))
                .findFirst()
                .orElseThrow();
        Key key = Key.of(name);
        long number = ++last;
        write(key, Value.text(Long.toString(number)), random);
        acknowledged.put(name, number);
        Pause.until("the watch shows " + number + " in " + name, DELIVERY, Duration.ofMillis(5), () -> {
            assertThat(watch.ended().cause()).isNull();
            return shown.getOrDefault(key, 0L) == number;
        });
        return true;
    }

    @Override
    public void verify(RoamingClient client) {
        acknowledged.forEach((key, number) -> assertThat(Long.parseLong(RoamingClient.text(client.call("GET", key))))
                .as(key)
                .isBetween(number, last));
    }

    private void write(Key key, Value value, SplittableRandom random) {
        try {
            (random.nextBoolean()
                            ? bucket.put(key, value, WriteOptions.defaults().idempotent())
                            : bucket.commit(Transaction.empty().put(key, value)))
                    .await();
        } catch (KvorumException failure) {
            if (!OF_A_FAULT.contains(failure.code())) {
                throw failure;
            }
            doubtfulSinceNs.put(key, System.nanoTime());
            Pause.of(SoakLoad.REQUEST_TIMEOUT);
            throw new RoamingClient.Unavailable(failure.code().name(), failure.outcome() == Outcome.UNKNOWN);
        }
    }

    private void onEvent(WatchEvent event) {
        if (event instanceof WatchEvent.Changed(KeyState state)) {
            long number = Long.parseLong(state.value().orElseThrow().asText());
            assertThat(number).as("%s", state.key()).isGreaterThanOrEqualTo(shown.getOrDefault(state.key(), 0L));
            shown.put(state.key(), number);
        }
    }
}
