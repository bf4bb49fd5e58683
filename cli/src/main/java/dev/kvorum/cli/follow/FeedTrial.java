package dev.kvorum.cli.follow;

import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.source.RedisSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Opens the feeds of a Redis as {@link Follow} would, to tell beforehand whether it can be followed. */
public final class FeedTrial {

    private static final int LISTEN_MS = 1_000;
    private static final int MAX_BACKLOG_BYTES = 1 << 20;

    private FeedTrial() {}

    /** A refusal is no problem, because a plain import works without a feed. */
    public static void run(RedisSource redis, Consumer<String> notes) {
        List<Feed> feeds = new ArrayList<>();
        try {
            for (Session master : redis.masters()) {
                feeds.add(Feed.open(master, redis::isCopied, new Backlog(MAX_BACKLOG_BYTES)));
            }
            notes.accept(verdict(feeds));
            SilentChanges.blindSpot(redis).ifPresent(notes);
        } catch (IOException | TransferException e) {
            notes.accept("--follow is not possible: " + FailedException.describe(e));
        } finally {
            feeds.forEach(Feed::close);
        }
    }

    private static String verdict(List<Feed> feeds) {
        if (feeds.stream().noneMatch(Feed::hasHiddenSetting)) {
            return "--follow is possible";
        }
        Session.pause(LISTEN_MS);
        feeds.forEach(Feed::check);
        return "--follow is possible if notify-keyspace-events has EA or KA; Redis hides that setting, and "
                + (feeds.stream().anyMatch(Feed::hasHeardOfWrite)
                        ? "notifications arrive for at least some writes"
                        : "no write was announced within a second");
    }
}
