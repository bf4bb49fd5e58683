package dev.kvorum.cli.follow;

import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.source.Database;
import dev.kvorum.cli.source.RedisSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Looks for writers during a cut-over. Tracking also announces expiries and the keys of other databases, so the proof
 * of a write is that an announced key differs in the bucket. That misses writes that cancel out, as those to a queue
 * whose consumer keeps up. They show in Redis's count of changes, or else as a key that is announced again and again.
 */
final class Writers {

    private final RedisSource redis;
    private final List<Feed> feeds;
    private final Consumer<String> notes;
    private Reading last;

    private record Reading(Optional<String> changes, long notified, long evicted) {}

    /** Writes before now do not count. */
    Writers(RedisSource redis, List<Feed> feeds, Consumer<String> notes) {
        this.redis = redis;
        this.feeds = List.copyOf(feeds);
        this.notes = notes;
        feeds.forEach(feed -> feed.repeats().begin());
        this.last = read();
    }

    private Reading read() {
        return new Reading(
                redis.changeCount(), feeds.stream().mapToLong(Feed::ownWrites).sum(), redis.evictedKeys());
    }

    /** Whether keys have vanished since the last call of {@link #notice}, although nobody has deleted them. */
    boolean isEvicting() {
        return redis.evictedKeys() != last.evicted();
    }

    /**
     * The evidence of a write since the last call, if there is any.
     *
     * @param wait lets announcements gather
     * @param copy copies the announced keys, and names one that differed
     */
    Optional<String> notice(Runnable wait, Supplier<Optional<String>> copy, Set<Integer> databases) {
        boolean isShared = redis.isShared();
        List<Reply> watches = watch(isShared ? repeated(1) : List.of(), wait);
        Optional<String> difference = copy.get();
        Reading former = last;
        last = read();
        if (difference.isPresent()) {
            return difference;
        } else if (last.notified() != former.notified()) {
            return Optional.of("it has sent keyspace notifications");
        } else if (isShared && watches.stream().allMatch(reply -> reply.error().isEmpty())) {
            return Optional.of("a watched key has changed")
                    .filter(_ -> watches.stream().anyMatch(Reply::isNull));
        } else if (isShared) {
            notes.accept("the cut-over waits for the writers of all databases, unless you allow the user WATCH, MULTI"
                    + " and EXEC on all keys");
        }
        return last.changes().isPresent()
                ? Optional.of("it has counted changes")
                        .filter(_ -> !last.changes().equals(former.changes()))
                : rewrittenKey(databases);
    }

    /** The count of changes is that of the whole server, but {@code WATCH} tells the databases apart. */
    private List<Reply> watch(List<byte[]> keys, Runnable wait) {
        Map<Database, List<byte[]>> watched = redis.owners(0, keys);
        List<Reply> replies = new ArrayList<>();
        watched.forEach((part, own) -> replies.add(part.watch(own)));
        wait.run();
        watched.keySet().forEach(part -> replies.add(part.endWatch()));
        return replies;
    }

    /** Without a writer, a key is announced once in each database, when it expires, and a hash once for each field. */
    private Optional<String> rewrittenKey(Set<Integer> databases) {
        return repeated(databases.size()).stream()
                .filter(key -> databases.stream().noneMatch(number -> isHash(number, key)))
                .map(key -> "key " + Texts.quoted(key) + " keeps changing")
                .findFirst();
    }

    private boolean isHash(int number, byte[] key) {
        return redis.owner(number, key).session().attempt("TYPE", key).text().equals("hash");
    }

    private List<byte[]> repeated(int times) {
        return feeds.stream()
                .flatMap(feed -> feed.repeats().moreOftenThan(times).stream())
                .toList();
    }
}
