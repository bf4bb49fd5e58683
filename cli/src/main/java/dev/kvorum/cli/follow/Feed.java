package dev.kvorum.cli.follow;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.resp.Wire;
import dev.kvorum.cli.resp.Words;
import dev.kvorum.cli.source.RedisSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Hears which keys change on one master, on a thread of its own. It uses the tracking of client-side caches, which
 * needs no configuration. Where that is refused, it uses keyspace notifications, unless Redis shows that they are off.
 */
final class Feed implements AutoCloseable {

    private static final int PING_EVERY_MS = 50;
    private static final String EVENTS = "notify-keyspace-events";
    private static final Pattern CHANNEL = Pattern.compile("(?s)__key(event|space)@(\\d{1,9})__:(.*)");
    private static final List<String> WITHOUT_WRITER = List.of("expired", "hexpired", "evicted");

    private final Session master;
    private final IntPredicate isCopied;
    private final Wire wire;
    private final Backlog backlog;
    private final Mode mode;
    private final Repeats repeats = new Repeats();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong ownWrites = new AtomicLong();
    private volatile long heardUntilNs = System.nanoTime();
    private volatile boolean hasHeardOfWrite;
    private volatile boolean isClosed;
    private @Nullable Reading reading;

    private enum Mode {
        TRACKING,
        NOTIFICATIONS,
        /** Notifications whose setting Redis hides, so they may be off, or cover only some types. */
        HIDDEN_SETTING
    }

    /** The events so far, and then what the master has counted. */
    private record Reading(long events, String silentCommands, long changes) {}

    private Feed(Session master, IntPredicate isCopied, Wire wire, Backlog backlog, Mode mode) {
        this.master = master;
        this.isCopied = isCopied;
        this.wire = wire;
        this.backlog = backlog;
        this.mode = mode;
    }

    /**
     * Every change after the return reaches the backlog, or else a new pass is demanded there. With a hidden setting,
     * that holds only if the setting is right.
     *
     * @param isCopied takes the number of a database in Redis
     */
    static Feed open(Session master, IntPredicate isCopied, Backlog backlog) throws IOException {
        Wire wire = master.connect();
        try {
            Optional<String> refusal =
                    ask(wire, "HELLO", 3, "SETNAME", RedisSource.FOLLOWER).error();
            if (refusal.isEmpty()) {
                refusal = ask(wire, "CLIENT", "TRACKING", "ON", "BCAST").error();
            }
            Mode mode = refusal.isEmpty() ? Mode.TRACKING : subscribe(master, wire, refusal.get());
            Feed feed = new Feed(master, isCopied, wire, backlog, mode);
            feed.check();
            Thread.ofPlatform().daemon().name("feed").start(feed::listen);
            return feed;
        } catch (IOException | TransferException e) {
            wire.close();
            throw e;
        }
    }

    private static Mode subscribe(Session master, Wire wire, String refusal) throws IOException {
        Reply setting = setting(master);
        Optional<String> channels = setting.isNull() ? Optional.of("__key*@*") : channels(setting);
        Optional<String> error = channels.isEmpty()
                ? Optional.of("keyspace notifications are not enabled")
                : ask(wire, "PSUBSCRIBE", channels.get()).error();
        if (error.isPresent()) {
            throw new TransferException("Redis does not tell which keys change: " + refusal + "; and " + error.get()
                    + ". Allow the user HELLO and CLIENT TRACKING, or run CONFIG SET " + EVENTS + " EA there");
        }
        return setting.isNull() ? Mode.HIDDEN_SETTING : Mode.NOTIFICATIONS;
    }

    /** The null if Redis hides it. */
    private static Reply setting(Session master) {
        return master.attempt("CONFIG", "GET", EVENTS).field(EVENTS);
    }

    /** The channels of the notifications, if they cover all types. */
    private static Optional<String> channels(Reply setting) {
        String flags = setting.text();
        return Optional.of(flags.contains("E") ? "__keyevent@*" : "__keyspace@*")
                .filter(_ -> flags.contains("A") && (flags.contains("E") || flags.contains("K")));
    }

    private static Reply ask(Wire wire, Object... words) throws IOException {
        wire.send(List.of(Words.of(words)));
        return wire.read();
    }

    /** Redis sends invalidations after the replies of the same turn, so only the next ping shows that all have come. */
    private void listen() {
        try {
            for (long formerNs = heardUntilNs; !isClosed; Session.pause(PING_EVERY_MS)) {
                long sentNs = System.nanoTime();
                Reply next = ask(wire, "PING");
                while (isChange(next)) {
                    next = wire.read();
                }
                heardUntilNs = formerNs;
                formerNs = sentNs;
            }
        } catch (IOException _) {
            // It is reported below.
        } finally {
            demandPass("the connection to Redis was lost");
            wire.close();
        }
    }

    /** Notes the keys of a message. False for the reply to a ping. */
    private boolean isChange(Reply reply) throws IOException {
        if (reply.isTooLarge()) {
            throw new IOException("too many keys have changed at once");
        }
        String type = reply.items().isEmpty() ? "" : reply.item(0).text();
        long nowNs = System.nanoTime();
        if (type.equals("invalidate") && reply.item(1).isNull()) {
            // A Redis bucket also sends this null when its leader changes.
            demandPass("a database was flushed or has a new leader");
        } else if (type.equals("invalidate")) {
            for (byte[] key : reply.item(1).words()) {
                backlog.add(key, nowNs);
                repeats.add(key);
            }
        } else if (type.equals("pmessage")) {
            Matcher channel = CHANNEL.matcher(reply.item(2).text());
            if (channel.matches()) {
                boolean namesEvent = channel.group(1).equals("event");
                String event = namesEvent ? channel.group(3) : reply.item(3).text();
                String key = namesEvent ? reply.item(3).text() : channel.group(3);
                onEvent(Integer.parseInt(channel.group(2)), event, key.getBytes(ISO_8859_1));
            }
        }
        return type.equals("invalidate") || type.equals("pmessage");
    }

    private void onEvent(int database, String event, byte[] key) {
        // The copy of a deleted key would cause the next miss, and so never end.
        if (event.equals("keymiss")) {
            return;
        }
        boolean isWrite = !WITHOUT_WRITER.contains(event);
        events.incrementAndGet();
        if (isWrite) {
            hasHeardOfWrite = true;
        }
        if (isCopied.test(database)) {
            ownWrites.addAndGet(isWrite ? 1 : 0);
            backlog.add(key, System.nanoTime());
        }
    }

    private synchronized void demandPass(String reason) {
        if (!isClosed) {
            backlog.demandPass(reason);
        }
    }

    /** The backlog knows all changes before this time. */
    long heardUntilNs() {
        return heardUntilNs;
    }

    /** The writes to the copied databases. It stays 0 with tracking, which does not name a key's database. */
    long ownWrites() {
        return ownWrites.get();
    }

    /** It stays empty with notifications, which tell a write from an expiry. */
    Repeats repeats() {
        return repeats;
    }

    boolean hasHiddenSetting() {
        return mode == Mode.HIDDEN_SETTING;
    }

    /** Whether a notification of a write to any database has arrived. */
    boolean hasHeardOfWrite() {
        return hasHeardOfWrite;
    }

    /** Makes sure that notifications are still sent. Only for the thread that has opened it. */
    void check() {
        if (mode == Mode.NOTIFICATIONS && channels(setting(master)).isEmpty()) {
            demandPass("keyspace notifications were disabled");
        } else if (mode == Mode.HIDDEN_SETTING) {
            Reading former = reading;
            Reading now = read();
            reading = now;
            if (former != null && now.changes() > former.changes()) {
                requireEventSince(former);
            }
        }
    }

    private Reading read() {
        long heard = events.get();
        String silentCommands = SilentChanges.withoutEvent(master);
        long changes = master.ask("INFO", "persistence").count("rdb_changes_since_last_save");
        return new Reading(heard, silentCommands, changes);
    }

    private void requireEventSince(Reading former) {
        long nowNs = System.nanoTime();
        BooleanSupplier isUnheard = () -> events.get() == former.events() && !backlog.needsPass();
        while (isUnheard.getAsBoolean() && heardUntilNs <= nowNs) {
            Session.pause(PING_EVERY_MS);
        }
        if (isUnheard.getAsBoolean() && SilentChanges.withoutEvent(master).equals(former.silentCommands())) {
            throw unannounced("");
        }
    }

    static TransferException unannounced(String evidence) {
        return new TransferException("Redis was written without a keyspace notification" + evidence + ". Set " + EVENTS
                + " to EA in its configuration, or allow the user HELLO and CLIENT TRACKING");
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        wire.close();
    }
}
