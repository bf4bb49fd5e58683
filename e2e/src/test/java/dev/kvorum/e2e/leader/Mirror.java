package dev.kvorum.e2e.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.Bucket;
import dev.kvorum.client.Key;
import dev.kvorum.client.KeyState;
import dev.kvorum.client.ReadOptions;
import dev.kvorum.client.Watch;
import dev.kvorum.client.WatchEvent;
import dev.kvorum.client.WatchOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;

/** A copy of a whole bucket, which one watch keeps. */
final class Mirror {

    private final Map<Key, KeyState> live = new ConcurrentHashMap<>();
    private final Map<Key, Long> revisions = new HashMap<>();
    private final AtomicLong changes = new AtomicLong();
    private final AtomicLong listings = new AtomicLong();
    private final Watch watch;

    Mirror(Bucket bucket) {
        watch = bucket.watch(WatchOptions.prefix(""), this::onEvent);
    }

    /** Call it when nothing writes any more. */
    void assertEndsWith(Bucket bucket, List<Key> keys) {
        Map<Key, KeyState> last = new HashMap<>();
        for (Key key : keys) {
            bucket.get(key, ReadOptions.defaults())
                    .await()
                    .ifPresent(entry -> last.put(
                            key, new KeyState(key, Optional.of(entry.value()), entry.etag(), entry.revision())));
        }
        Awaitility.await()
                .atMost(LeaderLoad.PATIENCE)
                .failFast(() -> assertThat(watch.ended().cause()).isNull())
                .untilAsserted(() -> assertThat(live).containsExactlyInAnyOrderEntriesOf(last));
        System.out.println("watcher: the last state of " + keys.size() + " keys, after " + changes + " changes and "
                + listings + " listings");
    }

    private void onEvent(WatchEvent event) {
        switch (event) {
            case WatchEvent.Changed(KeyState state) -> {
                assertThat(state.revision())
                        .as("the revision of %s", state.key())
                        .isGreaterThanOrEqualTo(revisions.getOrDefault(state.key(), 0L));
                revisions.put(state.key(), state.revision());
                live.compute(state.key(), (key, former) -> state.value().isEmpty() ? null : state);
                changes.incrementAndGet();
            }
            case WatchEvent.Reset() -> {
                live.clear();
                listings.incrementAndGet();
            }
            case WatchEvent.Progress _ -> {}
        }
    }
}
