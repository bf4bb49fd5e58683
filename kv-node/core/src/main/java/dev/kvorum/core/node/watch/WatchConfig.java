package dev.kvorum.core.node.watch;

/**
 * The limits of a {@link Watch}.
 *
 * @param pageBytes the size at which a leader ends an answer
 * @param unsentBytes while more than this waits for the client, the watch takes no changes
 * @param patienceMs the watch fails when a shard has given no answer for this long
 */
public record WatchConfig(int pageBytes, int unsentBytes, int patienceMs) {
    public static final WatchConfig STANDARD = new WatchConfig(64 << 10, 256 << 10, 10_000);

    public WatchConfig {
        if (pageBytes < 1 || unsentBytes < 1 || patienceMs < 1) {
            throw new IllegalArgumentException("the limits of a watch must be positive");
        }
    }
}
