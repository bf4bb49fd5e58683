package dev.kvorum.core.backup.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which flushes and deletions are shown, and which point they offer. */
class EventsTest {

    private static final BucketSettings REDIS = BucketSettings.shardedRedis("redis");
    private static final List<BucketSettings> BUCKETS = List.of(BucketSettings.named("default"), REDIS);

    private final Logs log = new Logs("a", 0).base();

    @Test
    void steadyEvictionsAndTheirSumAfterAPauseAreNoBurst() {
        log.deleting(new SplittableRandom(1).longs(1_000, 2_000, 9_000).toArray());
        log.pause(600_000).deleting(120 * 5_000);

        assertThat(events(List.of())).isEmpty();
    }

    @Test
    void aBurstAmidEvictionsIsOneEventThatOffersThePointBeforeItsFirstDeletions() {
        log.deleting(LongStream.generate(() -> 50).limit(100).toArray()).deleting(300, 90_000, 40_000, 50);

        assertThat(events(List.of(new Deletions(0, 50), new Deletions(1, 89_950))))
                .extracting(event -> Objects.requireNonNull(event.before()).sequence(), Events.Event::bucket)
                .containsExactly(tuple(101L, "redis"));
        assertThat(events(List.of()).getFirst().deletions()).isEqualTo(130_000);
    }

    @Test
    void flushesInConsecutivePointsAreOneForEachDatabase() {
        log.points(2).flush().flush().points(1).flush();
        int third = Key.inDatabase(REDIS.keyNumber(1), 3);

        assertThat(events(List.of(new Deletions(third, 0), new Deletions(REDIS.keyNumberOfAll(1), 0))))
                .extracting(Events.Event::timeMs, Events.Event::bucket, Events.Event::database)
                .containsExactly(
                        tuple(4_000L, "redis", OptionalInt.of(3)),
                        tuple(4_000L, "redis", OptionalInt.empty()),
                        tuple(7_000L, "redis", OptionalInt.of(3)),
                        tuple(7_000L, "redis", OptionalInt.empty()));
    }

    @Test
    void aLogFullOfEventsTakesABoundedNumberOfRequests() {
        for (int round = 0; round < 1_000; round++) {
            log.points(30).flush().deleting(5_000);
        }

        assertThat(new Events(log.timeline()).needed()).hasSize(250).contains(log.names.getLast());
    }

    private List<Events.Event> events(List<Deletions> ofEach) {
        return new Events(log.timeline()).list(_ -> ofEach, BUCKETS);
    }
}
