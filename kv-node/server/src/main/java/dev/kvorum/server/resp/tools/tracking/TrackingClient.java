package dev.kvorum.server.resp.tools.tracking;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.tracking.ClientCache;
import dev.kvorum.core.node.tracking.Tracker;
import dev.kvorum.core.request.KeyUse;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.connection.Caching;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.tracking.TrackingOptions.Flag;
import dev.kvorum.server.resp.wire.Reply;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One connection with {@code CLIENT TRACKING} on. It hands its reads to the tracker, and sends its invalidations. */
final class TrackingClient implements Caching, ClientCache.Client {

    /** A redirected invalidation waits no longer for the source's replies, which its client may never read. */
    private static final int MAX_REDIRECT_WAIT_MS = 1_000;

    private static final int BROKEN_BYTES = 64;
    private static final long NOT_WAITING = Long.MAX_VALUE;

    final ClientCache cache;

    private final RespConnection connection;
    private final LoopTracker shell;
    private final Tracker tracker;
    private TrackingOptions options;
    private @Nullable Redirection redirection;
    private @Nullable Rights rights;

    /** The bucket that {@code BCAST} covers. */
    private int prefixBucket = -1;

    /** The number of the connection's default bucket at the last sweep; -1 for none. */
    private int defaultBucket = -1;

    /** How often a sweep has found other rights or another default bucket. */
    private int resets;

    /** From before the arrival of the present command, because it may share the request of an earlier read. */
    private long mark;

    private long markedReadMs;
    private long waitsSinceMs = NOT_WAITING;

    /** Whether {@code CLIENT CACHING} has made an exception for the present command. */
    private boolean isException;

    /** Whether a change may have been withheld since the last sweep, as while the client authenticates again. */
    private boolean hadOtherRights;

    private boolean keepsException;
    private boolean hasJoined;
    private boolean showsBrokenRedirect;
    private boolean isClosed;

    TrackingClient(RespConnection connection, LoopTracker shell, TrackingOptions options) {
        this.connection = connection;
        this.shell = shell;
        this.tracker = shell.tracker;
        this.options = options;
        this.cache = tracker.open(this);
        this.rights = presentRights();
        this.defaultBucket = presentDefaultBucket();
        connection.choices().setCaching(this);
        connection.loop().trackingMeter().addClients(1);
    }

    /** The key number by which the tracker knows the bucket; -1 if its changes cannot be followed. */
    static int trackable(@Nullable CurrentRing founded, int bucket) {
        BucketSettings settings = founded == null ? null : founded.buckets().get(bucket);
        return founded != null && settings != null && settings.isLed() && founded.has(Feature.TRACKING)
                ? settings.keyNumberOfAll(bucket)
                : -1;
    }

    /** The same for the bucket of the present command. */
    int presentBucket() {
        CurrentRing founded = connection.choices().founded();
        CurrentRing.Bucket bucket =
                founded == null ? null : connection.choices().bucket(founded);
        return bucket == null ? -1 : trackable(founded, bucket.number());
    }

    TrackingOptions options() {
        return options;
    }

    boolean isException() {
        return isException;
    }

    boolean showsBrokenRedirect() {
        return showsBrokenRedirect;
    }

    /** Whether prefixes may be added while the connection is in its present bucket. */
    boolean isInPrefixBucket() {
        return prefixBucket < 0 || prefixBucket == presentBucket();
    }

    void choose(TrackingOptions chosen, @Nullable Redirection next) {
        Redirection former = redirection;
        boolean keeps = former != null && former.targetId() == chosen.redirectId() && !former.isBroken();
        if (former != null && !keeps) {
            former.end(Invalidation.NONE);
        }
        if (!keeps) {
            redirection = next;
        } else if (next != null) {
            // Only the former one knows whether its last delivery has arrived.
            next.end(Invalidation.NONE);
        }
        options = new TrackingOptions(chosen.flags(), chosen.redirectId(), List.of());
        isException &= options.has(Flag.OPTIN) || options.has(Flag.OPTOUT);
        showsBrokenRedirect = false;
        onDue();
        shell.settle();
    }

    boolean addPrefixes(List<byte[]> prefixes) {
        prefixBucket = presentBucket();
        boolean fits = prefixBucket < 0 || tracker.addPrefixes(cache, prefixBucket, prefixes);
        shell.settle();
        return fits;
    }

    /** The exception outlasts the present command, which is one of {@code CLIENT}. */
    void keepException() {
        keepsException = true;
    }

    void makeException() {
        isException = true;
    }

    /** Joins the present bucket. Returns false if reads there need a {@link #catchUp} before they can be tracked. */
    boolean tryJoin() {
        int bucket = presentBucket();
        boolean isReady = bucket >= 0 && tracker.isReadyFor(cache, bucket);
        if (isReady) {
            hasJoined = true;
            tracker.join(cache, bucket);
        }
        return isReady || bucket < 0;
    }

    /** The present command must be running alone. Its bucket may have been deleted while it waited for that. */
    void catchUp(Runnable then) {
        if (presentBucket() < 0) {
            then.run();
            return;
        }
        hasJoined = true;
        tracker.catchUp(cache, presentBucket(), () -> {
            mark = tracker.mark();
            connection.tell(_ -> then.run());
        });
        shell.settle();
    }

    // ---- for the connection

    @Override
    public void onCommand() {
        isException &= keepsException || connection.session().isQueueing();
        keepsException = false;
        long readMs = connection.machine().lastReadMs();
        if (readMs != markedReadMs || connection.machine().replies().isEmpty()) {
            markedReadMs = readMs;
            mark = tracker.mark();
        }
    }

    @Override
    public boolean tracksReads() {
        return options.has(Flag.OPTIN) == isException;
    }

    @Override
    public boolean needsUses(CurrentRing.Bucket bucket, Operation.Call call) {
        return (tracksReads() || (hasJoined && !call.onlyReads()))
                && trackable(connection.choices().founded(), bucket.number()) >= 0;
    }

    @Override
    public @Nullable Consumer<List<KeyUse>> observer() {
        boolean tracksReads = tracksReads();
        if (!tracksReads && !hasJoined) {
            return null;
        }
        hasJoined = true;
        long begunMark = mark;
        int begunResets = resets;
        // The reply to a request with an id may come from the receipt of a much earlier run.
        boolean mayBeOld = connection.choices().options().id() != null;
        return uses -> {
            for (KeyUse use : uses) {
                if (use.kind() == KeyUse.Kind.CHANGE) {
                    tracker.onUse(cache, use, begunMark);
                } else if (tracksReads) {
                    onRead(mayBeOld || resets != begunResets ? KeyUse.untrackable(use.key()) : use, begunMark);
                }
            }
            shell.settle();
        };
    }

    private void onRead(KeyUse read, long begunMark) {
        int bucket = trackable(connection.choices().founded(), read.key().baseBucket());
        if (bucket >= 0) {
            tracker.join(cache, bucket);
        }
        tracker.onUse(cache, read, begunMark);
    }

    @Override
    public void onUntrackable(List<Key> keys) {
        if (tracksReads()) {
            keys.forEach(key -> tracker.onUse(cache, KeyUse.untrackable(key), mark));
            shell.settle();
        }
    }

    /** With {@code OPTIN} it would cost too much, because valkey-go pings each idle connection once a second. */
    @Override
    public void ping(Reply pong) {
        if (options.has(Flag.OPTIN)
                || redirection != null
                || connection.session().isQueueing()
                || connection.client().askedVersion() == 2
                || presentBucket() < 0
                || (!tracker.mayHaveCached(cache)
                        && connection.machine().replies().isEmpty())) {
            connection.session().reply(pong);
            return;
        }
        connection.listening().runAlone(() -> catchUp(() -> endPing(tracker.mark(), pong)));
    }

    /** More names may be due than the client may leave unread. */
    private void endPing(long dueMark, Reply pong) {
        send(dueMark);
        if (!isClosed && isReady() && cache.isDueAt(dueMark)) {
            Runnable again = () -> connection.tell(_ -> endPing(dueMark, pong));
            connection.machine().replies().afterAll(() -> connection.loop().after(1, again));
        } else {
            connection.listening().end(pong);
        }
    }

    @Override
    public String flags() {
        return "t" + (showsBrokenRedirect ? "R" : "") + (options.has(Flag.BCAST) ? "B" : "");
    }

    @Override
    public long redirectId() {
        return options.redirectId();
    }

    @Override
    public void sweep() {
        int formerDefault = defaultBucket;
        defaultBucket = presentDefaultBucket();
        if (prefixBucket >= 0 && hasLostPrefixBucket(formerDefault)) {
            // The client would hear nothing of the bucket that it now uses. It asks again when it has reconnected.
            connection.tell(Connection::expel);
            return;
        }
        if (hadOtherRights || !Objects.equals(rights, presentRights()) || defaultBucket != formerDefault) {
            resets++;
            if (tracker.mayHaveCached(cache)) {
                tracker.invalidateAll(cache);
                shell.settle();
            }
        }
        hadOtherRights = false;
        rights = presentRights();
        if (redirection != null) {
            boolean isLate = connection.loop().nowMs() - MAX_REDIRECT_WAIT_MS > waitsSinceMs;
            redirection.report(isLate ? Invalidation.ALL : Invalidation.NONE, this::awaitReplies);
        }
    }

    /** It changes under an open connection when an application is moved to another bucket. */
    private int presentDefaultBucket() {
        CurrentRing founded = connection.choices().founded();
        if (founded == null || (presentRights() == null && !isAnonymous())) {
            return defaultBucket;
        }
        CurrentRing.Bucket bucket = connection.choices().defaultBucket(founded);
        return bucket == null ? -1 : bucket.number();
    }

    private boolean hasLostPrefixBucket(int formerDefault) {
        int number = Key.baseOf(prefixBucket);
        return shell.isDeleted(number) || (number == formerDefault && number != defaultBucket);
    }

    /** The target of a redirection outlives this connection, and so may the values that were read through it. */
    @Override
    public void leave() {
        end(tracker.mayHaveCached(cache) ? Invalidation.ALL : Invalidation.NONE);
    }

    void end(Invalidation last) {
        isClosed = true;
        if (redirection != null) {
            redirection.end(last);
        }
        tracker.close(cache);
        shell.settle();
        connection.choices().setCaching(null);
        connection.loop().trackingMeter().addClients(-1);
    }

    // ---- for the tracker

    @Override
    public boolean mayRead(Key key) {
        Rights present = presentRights();
        CurrentRing founded = Objects.requireNonNull(connection.choices().founded());
        String bucket = founded.buckets().get(key.baseBucket()).name();
        boolean isAnonymous = present == null && isAnonymous() && !founded.isPrivate(key.baseBucket());
        hadOtherRights |= (present == null && !isAnonymous) || !Objects.equals(rights, present);
        return present == null ? isAnonymous : present.allows(Access.READ, bucket, key.bytes());
    }

    @Override
    public boolean ignoresOwnWrites() {
        return options.has(Flag.NOLOOP);
    }

    @Override
    public void onDue() {
        shell.later(() -> connection.tell(_ -> awaitReplies()));
    }

    /** A client that reads slowly has a few batches in its queue, and the tracker bounds the rest. */
    private void awaitReplies() {
        if (!isClosed && cache.isDue() && waitsSinceMs == NOT_WAITING && isReady()) {
            waitsSinceMs = connection.loop().nowMs();
            long dueMark = tracker.mark();
            connection.machine().replies().afterAll(() -> {
                waitsSinceMs = NOT_WAITING;
                send(dueMark);
                awaitReplies();
            });
        }
    }

    private boolean isReady() {
        return (redirection == null || redirection.isReady())
                && !connection.machine().isClosed();
    }

    private void send(long dueMark) {
        // Brings the rights up to date, which otherwise happens only at a command or a sweep.
        connection.admission().visitor().verdict();
        while (!isClosed && isReady()) {
            send(take(dueMark));
            if (!cache.isDueAt(dueMark) || connection.listening().isBehind()) {
                return;
            }
        }
    }

    private void send(Invalidation content) {
        if (content.isEmpty()) {
            return;
        }
        if (content.isAll()) {
            connection.loop().trackingMeter().onAllInvalidated();
        }
        connection.loop().trackingMeter().onInvalidated(content.names());
        Redirection used = redirection;
        if (used == null && connection.client().askedVersion() == 3) {
            content.pushTo(connection);
        } else if (used != null && used.isBroken()) {
            tellBroken(used);
        } else if (used != null) {
            used.send(content, () -> onSent(used));
        }
    }

    /** A name that the user may no longer read is not shown. */
    private Invalidation take(long dueMark) {
        ClientCache.Invalidations due = cache.take(dueMark);
        if (due.messages().stream().flatMap(List::stream).allMatch(this::mayRead)) {
            return Invalidation.of(due);
        }
        List<List<Key>> readable = due.messages().stream()
                .map(keys -> keys.stream().filter(this::mayRead).toList())
                .filter(keys -> !keys.isEmpty())
                .toList();
        return Invalidation.of(new ClientCache.Invalidations(true, readable));
    }

    private void onSent(Redirection used) {
        if (!isClosed && used.isBroken() && used.equals(redirection)) {
            tellBroken(used);
        }
        awaitReplies();
    }

    private void tellBroken(Redirection broken) {
        showsBrokenRedirect = true;
        Reply push = out -> {
            if (connection.client().version() == 3) {
                out.push(2);
                out.bulk("tracking-redir-broken");
                out.number(broken.targetId());
            }
        };
        if (!connection.listening().push(new Reply.Sized(BROKEN_BYTES, push))) {
            connection.tell(Connection::expel);
        }
    }

    /** After a failed login there is no user either. A new verdict could close connections, which uses the tracker. */
    private boolean isAnonymous() {
        return connection.admission().visitor().hasNoCredentials();
    }

    private @Nullable Rights presentRights() {
        User user = connection.admission().visitor().user();
        return user == null ? null : user.rights();
    }
}
