package dev.kvorum.server.resp.tools.tracking;

import static dev.kvorum.server.resp.tools.tracking.TrackingOptions.require;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.User;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Acceptor;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.connection.RespLoop;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.tools.tracking.TrackingOptions.Flag;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The commands of client-side caching. A node has one. Called on the connection's event loop. */
public final class TrackingCommands {

    private static final String MAX_KEYS_SETTING = RedisSetting.TRACKED_KEYS.word();
    private static final long DEFAULT_MAX_KEYS = Long.parseLong(RedisSetting.TRACKED_KEYS.standard());

    private final NodeView node;
    private final Inquiries inquiries;
    private final List<Acceptor> loops;
    private final Redirections redirections;
    private final Map<RespLoop, LoopTracker> trackers = new ConcurrentHashMap<>();
    private final Map<Integer, Long> maxKeysByBucket = new ConcurrentHashMap<>();

    public TrackingCommands(NodeView node, Inquiries inquiries, List<Acceptor> loops) {
        this.node = node;
        this.inquiries = inquiries;
        this.loops = loops;
        this.redirections = new Redirections(inquiries, loops);
        inquiries.serve(Topic.LIMIT_TRACKING, this::onLimit);
    }

    private static @Nullable TrackingClient clientOf(RespConnection connection) {
        return (TrackingClient) connection.choices().caching();
    }

    /** Called for each subcommand of {@code CLIENT}, none of which uses up a {@code CLIENT CACHING}. */
    public void onClientCommand(RespConnection connection) {
        TrackingClient client = clientOf(connection);
        if (client != null) {
            client.keepException();
        }
    }

    public void turnOff(RespConnection connection) {
        TrackingClient client = clientOf(connection);
        if (client != null) {
            client.end(Invalidation.NONE);
        }
        connection.reply(Reply.OK);
    }

    public void turnOn(RespConnection connection, Arguments arguments) {
        TrackingOptions options = TrackingOptions.of(arguments);
        TrackingClient former = clientOf(connection);
        if (former != null) {
            options.checkAfter(former.options(), former.cache);
            require(former.isInPrefixBucket(), "bad_request BCAST covers one bucket; turn tracking off first");
        }
        options.check();
        if (options.has(Flag.OPTIN) && options.redirectId() == 0) {
            // Some libraries send this in every handshake, even before they select a bucket, and never cache.
            apply(connection, options, null);
            connection.reply(Reply.OK);
            return;
        }
        requireTrackable(connection);
        if (options.redirectId() == 0) {
            connection.listening().runAlone(() -> begin(connection, options, null));
        } else {
            redirect(connection, options);
        }
    }

    private CurrentRing.Bucket requireTrackable(RespConnection connection) {
        CurrentRing founded = node.founded();
        if (founded == null) {
            throw new Refusal("LOADING starting this node is not part of a cluster yet");
        } else if (!founded.has(Feature.TRACKING)) {
            String tooOld = Feature.TRACKING.refusalOf("CLIENT TRACKING");
            throw new Refusal(founded.awaitsFirstLevel() ? ErrorLines.NEW_CLUSTER : tooOld);
        }
        CurrentRing.Bucket bucket = connection.choices().bucket(founded);
        if (bucket == null || !bucket.isLed()) {
            throw new Refusal("ERR bad_request client-side caching needs a bucket with mode: leader, such as a Redis"
                    + " bucket; select one first, or turn caching off in the client");
        }
        User user = connection.admission().visitor().user();
        if (user != null && user.rights().prefixes(Access.READ, bucket.name()).isEmpty()) {
            throw forbidden(connection, bucket, "read any key");
        }
        return bucket;
    }

    private static Refusal forbidden(RespConnection connection, CurrentRing.Bucket bucket, String what) {
        connection.admission().visitor().audit("tracking", bucket.name(), "forbidden");
        return new Refusal("NOPERM forbidden user " + connection.admission().userName() + " may not " + what
                + " in bucket " + bucket.name());
    }

    private void redirect(RespConnection connection, TrackingOptions options) {
        String user = connection.admission().userName();
        inquiries.hold(connection, () -> redirections.find(options.redirectId(), user), found -> {
            if (found.succeeded()) {
                begin(connection, options, new Redirection(inquiries, redirections, found.result(), connection));
            } else {
                connection.listening().end(Inquiries.error(found.cause()));
            }
        });
    }

    /** Replies when the logs of the bucket are open, so that the client's first reads can be cached. */
    private void begin(RespConnection connection, TrackingOptions options, @Nullable Redirection redirection) {
        if (connection.machine().isClosed()) {
            if (redirection != null) {
                redirection.end(Invalidation.NONE);
            }
            return;
        }
        boolean wasOff = clientOf(connection) == null;
        TrackingClient client = apply(connection, options, redirection);
        if (options.has(Flag.OPTIN) || (!options.has(Flag.BCAST) && client.tryJoin())) {
            connection.listening().end(Reply.OK);
            return;
        }
        client.catchUp(() -> {
            List<byte[]> prefixes = options.prefixes().isEmpty() ? List.of(new byte[0]) : options.prefixes();
            boolean fits = !options.has(Flag.BCAST) || client.addPrefixes(prefixes);
            if (!fits && wasOff && client.equals(clientOf(connection))) {
                client.end(Invalidation.NONE);
            }
            connection.listening().end(fits ? Reply.OK : Reply.error(ErrorLines.NO_ROOM));
        });
    }

    private TrackingClient apply(
            RespConnection connection, TrackingOptions options, @Nullable Redirection redirection) {
        TrackingClient client = clientOf(connection);
        if (client == null) {
            LoopTracker tracker = trackers.computeIfAbsent(
                    connection.loop(), loop -> new LoopTracker(loop, node, loops::size, this::effectiveMaxKeys));
            client = new TrackingClient(connection, tracker, options);
        }
        client.choose(options, redirection);
        return client;
    }

    public void caching(RespConnection connection, String choice) {
        TrackingClient client = clientOf(connection);
        if (client == null) {
            throw new Refusal("ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or"
                    + " OPTOUT mode enabled");
        } else if (!choice.equals("yes") && !choice.equals("no")) {
            throw Refusal.syntax("use YES or NO");
        }
        Flag needed = choice.equals("yes") ? Flag.OPTIN : Flag.OPTOUT;
        require(
                client.options().has(needed),
                "CLIENT CACHING " + choice.toUpperCase(Locale.ROOT) + " is only valid when tracking is enabled in "
                        + needed + " mode.");
        client.makeException();
        if (client.tracksReads() && !client.tryJoin()) {
            connection
                    .listening()
                    .runAlone(() -> client.catchUp(() -> connection.listening().end(Reply.OK)));
        } else {
            connection.reply(Reply.OK);
        }
    }

    public Reply redirectId(RespConnection connection) {
        TrackingClient client = clientOf(connection);
        return Reply.number(client == null ? -1 : client.redirectId());
    }

    public Reply info(RespConnection connection) {
        TrackingClient client = clientOf(connection);
        List<String> flags = new ArrayList<>(List.of(client == null ? "off" : "on"));
        for (Flag flag : client == null ? List.<Flag>of() : client.options().flags()) {
            flags.add(flag.name().toLowerCase(Locale.ROOT));
            if (client != null && client.isException() && flag != Flag.NOLOOP) {
                flags.add(flag == Flag.OPTIN ? "caching-yes" : "caching-no");
            }
        }
        if (client != null && client.showsBrokenRedirect()) {
            flags.add("broken_redirect");
        }
        List<byte[]> prefixes = client == null ? List.of() : client.cache.prefixes();
        return Reply.map(
                List.of("flags", "redirect", "prefixes"),
                List.of(
                        Reply.of(new Answer.Members(
                                flags.stream().<Answer>map(Answer::bulk).toList())),
                        redirectId(connection),
                        Reply.array(prefixes.stream().map(Reply::bulk).toList())));
    }

    // ---- tracking-table-max-keys

    /** 0 for no limit. */
    public long maxKeys(int bucket) {
        RedisConfig stored =
                Objects.requireNonNull(node.founded()).buckets().get(bucket).config();
        return stored.number(RedisSetting.TRACKED_KEYS, maxKeysByBucket.getOrDefault(bucket, DEFAULT_MAX_KEYS));
    }

    /** By bucket, the limits that clients have set below feature level 23, and that the authority lacks. */
    public Map<Integer, Long> unstoredLimits(CurrentRing founded) {
        List<BucketSettings> buckets = founded.buckets();
        maxKeysByBucket
                .keySet()
                .removeIf(bucket ->
                        bucket < buckets.size() && buckets.get(bucket).config().get(RedisSetting.TRACKED_KEYS) != null);
        return Map.copyOf(maxKeysByBucket);
    }

    private long effectiveMaxKeys(int bucket) {
        long keys = maxKeys(bucket);
        return keys == 0 ? Long.MAX_VALUE : keys;
    }

    /** Carries out {@code CONFIG SET} below feature level 23, on all nodes that run. */
    public void limit(RespConnection connection, Arguments arguments) {
        require(
                !connection.session().isQueueing() && arguments.count() == 4,
                "bad_request set " + MAX_KEYS_SETTING + " alone, and outside a transaction");
        long keys = arguments.number(3);
        require(
                keys >= 0,
                "CONFIG SET failed (possibly related to argument '" + MAX_KEYS_SETTING
                        + "') - argument must not be negative");
        CurrentRing.Bucket bucket = requireTrackable(connection);
        User user = connection.admission().visitor().user();
        if (user != null && !user.rights().allowsAll(Access.WRITE, bucket.name())) {
            throw forbidden(connection, bucket, "write all keys");
        }
        inquiries.answer(
                connection,
                () -> {
                    maxKeysByBucket.put(bucket.number(), keys);
                    return inquiries.ask(
                            inquiries.others(Scope.CLUSTER),
                            Topic.LIMIT_TRACKING,
                            out -> out.putVar(bucket.number()).putVar(keys));
                },
                _ -> Reply.OK);
    }

    private Future<byte[]> onLimit(WireReader in) {
        maxKeysByBucket.put((int) in.getVar(), in.getVar());
        return Future.succeededFuture(new byte[] {1});
    }
}
