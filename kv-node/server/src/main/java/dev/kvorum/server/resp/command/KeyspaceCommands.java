package dev.kvorum.server.resp.command;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.User;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.redis.keys.ScanCursor;
import dev.kvorum.core.redis.keys.ScanOptions;
import dev.kvorum.core.redis.strings.Translation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.HomeKeys;
import dev.kvorum.server.door.HomeKeys.Answer;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.LaterReply;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.scan.ByVisibleKeys;
import dev.kvorum.server.resp.scan.ClusterWalk;
import dev.kvorum.server.resp.scan.HomeWalkers;
import dev.kvorum.server.resp.scan.LeaderClears;
import dev.kvorum.server.resp.scan.LeaderCounts;
import dev.kvorum.server.resp.scan.ScanPages;
import dev.kvorum.server.resp.scan.VisibleKeys;
import dev.kvorum.server.resp.scan.WholeDatabase;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespClient;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Commands that list or count keys. By default {@code SCAN} covers the whole cluster, because a node cannot know which
 * other nodes its client will ask (decision 0011). Counts cover the whole cluster at the single endpoint, and elsewhere
 * the node's home slots, because cluster clients add them up. A bucket that is one unit is counted whole everywhere,
 * because it is meant for plain clients.
 */
final class KeyspaceCommands {

    private static final int SCANNING_PRINCIPALS = 16;
    private static final int KEYS_TO_DRAW_FROM = 100;

    private final NodeView node;
    private final KeyCommands keys;
    private final LeaderCounts counts;
    private final LeaderClears clears;
    private final ByVisibleKeys<ScanPages> pages = new ByVisibleKeys<>(SCANNING_PRINCIPALS, any -> new ScanPages());

    /** Where {@code RANDOMKEY} chooses next. The store can seek to a random slot, but not to a random key in it. */
    private final ByVisibleKeys<AtomicReference<ScanPosition>> drawn =
            new ByVisibleKeys<>(SCANNING_PRINCIPALS, any -> new AtomicReference<>(randomSlot()));

    KeyspaceCommands(NodeView node, KeyCommands keys) {
        this.node = node;
        this.keys = keys;
        this.counts = new LeaderCounts(node);
        this.clears = new LeaderClears(node);
    }

    void dbsize(RespConnection connection, Arguments arguments) {
        count(connection, 0, Slots.COUNT - 1);
    }

    void keys(RespConnection connection, Arguments arguments) {
        ClusterWalk walk = walk(connection);
        byte[] pattern = arguments.bytes(1);
        answerAlone(connection, () -> walk.matching(pattern).map(KeyspaceCommands::names));
    }

    void randomKey(RespConnection connection, Arguments arguments) {
        ClusterWalk walk = walk(connection);
        AtomicReference<ScanPosition> position = drawn.of(walk.visible());
        // Few of the listed keys may be readable.
        int limit = walk.visible().bucket().oneSlot() || walk.visible().rights() != null
                ? ScanMessage.MAX_KEYS
                : KEYS_TO_DRAW_FROM;
        answerAlone(
                connection,
                () -> walk.nextKeys(Objects.requireNonNull(position.get()), limit)
                        .map(found -> {
                            position.set(isWithinSlot(found) ? found.reached() : randomSlot());
                            return anyOf(found.keys());
                        }));
    }

    /** Whether the page lies within a slot that has further keys, which only the next page can reach. */
    private static boolean isWithinSlot(Listing.Found found) {
        return !found.keys().isEmpty()
                && found.keys().getFirst().slot() == found.reached().slot();
    }

    private static ScanPosition randomSlot() {
        return ScanPosition.before(ThreadLocalRandom.current().nextInt(Slots.COUNT));
    }

    private static Reply anyOf(List<Key> keys) {
        return keys.isEmpty()
                ? Reply.NOTHING
                : Reply.bulk(keys.get(ThreadLocalRandom.current().nextInt(keys.size()))
                        .bytes());
    }

    /** {@code ASYNC} waits too, because in Redis it only defers the freeing of memory. */
    void flush(RespConnection connection, Arguments arguments) {
        if (arguments.count() > 2
                || (arguments.count() == 2 && !arguments.word(1).matches("a?sync"))) {
            throw new Refusal("ERR syntax error");
        }
        if (connection.choices().options().id() != null) {
            throw new Refusal("ERR bad_request KV.ONCE takes a write that names its keys, or EXEC");
        }
        CurrentRing.Bucket bucket = keys.bucket(connection);
        boolean isOfAll = arguments.word(0).equals("flushall");
        List<CurrentRing.Bucket> databases = isOfAll ? bucket.databasesToScan() : List.of(bucket);
        int keyNumber = isOfAll ? bucket.settings().keyNumberOfAll(bucket.number()) : bucket.keyNumber();
        User user = connection.admission().visitor().user();
        if (connection.session().admit(bucket, Translation.DELETE)) {
            var writable = VisibleKeys.of(bucket, Access.WRITE, user);
            List<VisibleKeys> covered = databases.stream()
                    .map(each -> VisibleKeys.of(each, Access.WRITE, user))
                    .toList();
            Supplier<Future<Void>> clear = () -> clears.covers(writable)
                    ? new ClusterWalk(connection, node.clusterKeys(), writable).hide(clears, keyNumber)
                    : new WholeDatabase(connection, writable)
                            .deleteAtOnce(isOfAll ? "FLUSHALL" : "FLUSHDB", covered, counts)
                            .compose(isDone -> isDone ? Future.succeededFuture() : clear(connection, covered));
            Supplier<Future<Reply>> flush = () -> clear.get()
                    .onFailure(_ -> connection.pipeline().onRefused(bucket.settings(), Gate.REFUSAL))
                    .map(Reply.OK);
            connection.listening().writeAlone(bucket, () -> end(connection, flush));
        }
    }

    private Future<Void> clear(RespConnection connection, List<VisibleKeys> databases) {
        Future<Void> cleared = new ClusterWalk(connection, node.clusterKeys(), databases.getFirst()).clear();
        for (VisibleKeys further : databases.subList(1, databases.size())) {
            var walk = new ClusterWalk(connection, node.clusterKeys(), further);
            cleared = cleared.compose(_ -> walk.clearToo().recover(ClusterWalk::afterDeletions));
        }
        return cleared;
    }

    void countKeysInSlot(RespConnection connection, Arguments arguments) {
        long slot = arguments.number(2);
        if (slot < 0 || slot >= Slots.COUNT) {
            throw new Refusal("ERR Invalid slot; a slot is 0 to " + (Slots.COUNT - 1));
        }
        count(connection, (int) slot, (int) slot);
    }

    private void count(RespConnection connection, int first, int last) {
        VisibleKeys visible = visible(connection);
        var slots = new SlotRange(first, last + 1);
        ClusterWalk walk = walk(connection);
        if (visible.bucket().isOneUnit()) {
            answerAlone(connection, () -> countCluster(walk, slots));
            return;
        }
        answer(
                connection,
                !connection.client().isAtEndpoint()
                        ? node.homeKeys()
                                .count(visible.bucket().number(), first, last, visible::contains)
                                .map(KeyspaceCommands::reply)
                        : countCluster(walk, slots));
    }

    /** Leaders count only whole shards. What they leave out is listed. */
    private Future<Reply> countCluster(ClusterWalk walk, SlotRange slots) {
        int keyNumber = walk.visible().bucket().keyNumber();
        boolean isWhole = slots.equals(SlotRange.ALL) || slots.equals(Key.slotsOf(keyNumber));
        var database = new WholeDatabase(walk.connection(), walk.visible());
        if (isWhole && database.isAvailable()) {
            return database.count(counts).map(Reply::number);
        }
        Future<LeaderCounts.Sum> known = isWhole && counts.covers(walk.visible())
                ? counts.exact(keyNumber)
                : Future.succeededFuture(new LeaderCounts.Sum(0, List.of(slots)));
        return known.compose(sum -> walk.count(sum.uncounted()).map(listed -> Reply.number(sum.keys() + listed)));
    }

    void scan(RespConnection connection, Arguments arguments) {
        RespClient client = connection.client();
        long cursor = cursor(arguments.text(1), client);
        ScanOptions options = ScanOptions.of(arguments.words(connection));
        boolean isOfNode = connection.loop().config().scansOnlyNode()
                && !client.isAtEndpoint()
                && !ScanCursor.isOne(cursor)
                && !keys.bucket(connection).isOneUnit();
        boolean isOnTrial = cursor == 0
                ? !client.isAtEndpoint() && HomeWalkers.mayBeOne(client, options)
                : HomeWalkers.isTrial(cursor) && HomeWalkers.hasChecked(client, cursor);
        if (isOfNode) {
            scanHome(connection, HomeWalkers.isTrial(cursor) ? HomeKeys.START : cursor, options);
        } else if (isOnTrial && HomeWalkers.isLast(cursor)) {
            scanHome(connection, HomeKeys.START, options);
        } else if (isOnTrial) {
            connection.reply(page(HomeWalkers.next(client, cursor), List.of()));
        } else if (cursor == 0 || HomeWalkers.isTrial(cursor)) {
            scanCluster(connection, ScanCursor.before(0), options);
        } else if (ScanCursor.isOne(cursor)) {
            scanCluster(connection, ScanCursor.of(cursor), options);
        } else if (HomeWalkers.mayBeOne(client, options)) {
            scanHome(connection, cursor, options);
        } else {
            // A node of release 0.1.0 began this walk and has left out the slots of other nodes, so it begins again.
            scanCluster(connection, ScanCursor.before(0), options);
        }
    }

    private static long cursor(String text, RespClient client) {
        long cursor = ScanCursor.parse(text);
        boolean isOfHome = cursor > 0 && (cursor <= HomeKeys.MAX_CURSOR || HomeWalkers.isTrial(cursor));
        if (cursor == 0 || ScanCursor.isOne(cursor) || (isOfHome && !client.isAtEndpoint())) {
            return cursor;
        }
        throw ScanCursor.invalid();
    }

    private void scanHome(RespConnection connection, long cursor, ScanOptions options) {
        VisibleKeys visible = visible(connection);
        if (visible.bucket().oneSlot()) {
            scanIfHome(connection, visible.bucket().settings().slots().first(), options);
            return;
        }
        int bucket = visible.bucket().keyNumber();
        HomeKeys.Wanted wanted =
                (key, newest) -> visible.contains(key) && options.wantsKey(key) && options.wantsValue(newest);
        answer(
                connection,
                node.homeKeys().page(bucket, cursor, options.count(), wanted).map(KeyspaceCommands::reply));
    }

    /** A walk over the home slots would read the whole bucket for each page. */
    private void scanIfHome(RespConnection connection, int slot, ScanOptions options) {
        NodeId home = node.home(keys.founded().ring().shardOf(slot));
        if (home.equals(Objects.requireNonNull(node.identity()).id())) {
            scanCluster(connection, ScanCursor.before(slot), options);
        } else {
            connection.reply(page(HomeKeys.START, List.of()));
        }
    }

    private void scanCluster(RespConnection connection, ScanCursor cursor, ScanOptions options) {
        ClusterWalk walk = walk(connection);
        int firstSlot = walk.visible().bucket().settings().slots().first();
        ScanCursor from = cursor.slot() < firstSlot ? ScanCursor.before(firstSlot) : cursor;
        Supplier<Future<Reply>> scan = () -> pages.of(walk.visible())
                .page(walk, from, ScanPages.limitFor(options))
                .compose(page -> chosen(page, options, walk));
        if (walk.visible().bucket().isOneUnit()) {
            answerAlone(connection, scan);
        } else {
            answer(connection, scan.get());
        }
    }

    private ClusterWalk walk(RespConnection connection) {
        VisibleKeys visible = visible(connection);
        return new ClusterWalk(connection, node.clusterKeys(), visible);
    }

    private VisibleKeys visible(RespConnection connection) {
        return VisibleKeys.of(
                keys.bucket(connection), connection.admission().visitor().user());
    }

    private static Future<Reply> chosen(ScanPages.Page page, ScanOptions options, ClusterWalk walk) {
        List<Key> matching = page.keys().stream()
                .filter(key -> options.wantsKey(key.bytes()))
                .toList();
        List<Key> doubtful = options.type() != null
                ? matching
                : page.disputed().stream().filter(matching::contains).toList();
        long next = page.next() == null ? 0 : page.next().number();
        return walk.without(doubtful, options::wantsValue)
                .map(unwanted -> page(
                        next,
                        matching.stream()
                                .filter(key -> !unwanted.contains(key))
                                .map(Key::bytes)
                                .toList()));
    }

    private void answerAlone(RespConnection connection, Supplier<Future<Reply>> command) {
        connection.listening().runAlone(() -> end(connection, command));
    }

    private void end(RespConnection connection, Supplier<Future<Reply>> command) {
        Future.succeededFuture()
                .compose(_ -> command.get())
                .otherwise((Throwable failure) -> error(connection, failure))
                .onSuccess(connection.listening()::end);
    }

    private void answer(RespConnection connection, Future<Reply> asked) {
        LaterReply pending = connection.replyLater();
        asked.otherwise((Throwable failure) -> error(connection, failure))
                .onSuccess(reply -> connection.answered(pending, reply));
    }

    /** On a node that has left, the client would try again on this connection, and fail again. */
    private Reply error(RespConnection connection, Throwable failure) {
        Reply error = Reply.error(line(failure));
        return node.standing().state() == NodeStanding.State.RETIRED ? connection.closingOr(error) : error;
    }

    private static String line(Throwable failure) {
        return failure instanceof Refusal refusal
                ? refusal.line()
                : "ERR this node cannot read its keys: " + failure.getMessage();
    }

    private static Reply reply(Answer answer) {
        return switch (answer) {
            case Answer.Counted counted -> Reply.number(counted.keys());
            case Answer.Refused(var failed) -> Reply.error(ErrorLines.of(failed));
            case Answer.Page(List<byte[]> keys, long cursor) -> page(cursor, keys);
            case Answer.Measured _ -> throw new IllegalStateException("no command measures the data");
        };
    }

    private static Reply page(long cursor, List<byte[]> keys) {
        return Reply.array(List.of(Reply.bulk(Long.toString(cursor)), names(keys)));
    }

    private static Reply names(List<byte[]> keys) {
        return new Reply.Sized(keys.stream().mapToInt(key -> key.length).sum(), out -> {
            out.array(keys.size());
            keys.forEach(out::bulk);
        });
    }
}
