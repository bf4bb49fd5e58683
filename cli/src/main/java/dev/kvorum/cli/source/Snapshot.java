package dev.kvorum.cli.source;

import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** One moment of a bucket, which the nodes keep until its session's connection closes. For one thread. */
public final class Snapshot {

    private static final String COMMAND = "KV.SNAPSHOT";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** A quorum bucket that has changed so often while it was cut is taken to be in use. */
    private static final int MAX_CHANGES = 3;

    private static final String LIVE = "add --live, which reads each key at another time";

    private final Session session;

    private Snapshot(Session session) {
        this.session = session;
    }

    /**
     * Takes over the session, and waits for the snapshot. Throws {@link TransferException} if there can be none.
     *
     * @param databases 1 for the session's database alone
     */
    public static Snapshot take(Session session, int databases, String prefix, PairSink sink) {
        long sinceNs = System.nanoTime();
        int changes = 0;
        for (int attempts = 1; ; attempts++) {
            Optional<String> refusal = attempt(session, databases, prefix);
            if (refusal.isEmpty()) {
                return new Snapshot(session);
            }
            String error = refusal.get();
            String cause = error.replaceFirst("^ERR [a-z]+_[a-z]+ ", "");
            boolean isChanging = error.startsWith("ERR bucket_changing");
            if (error.matches("ERR (unknown command|nodes_too_old).*")) {
                throw new TransferException("a snapshot needs release 0.5.0 on all nodes; upgrade them, or " + LIVE);
            } else if (isChanging && ++changes == MAX_CHANGES) {
                throw new TransferException(cause + ", so it has no snapshot; stop them, or " + LIVE);
            } else if (!isChanging && !error.startsWith("ERR snapshot_refused")) {
                throw new TransferException("the cluster refuses: " + error);
            } else if (System.nanoTime() - sinceNs > PATIENCE.toNanos()) {
                throw new TransferException("no snapshot could be taken: " + cause + "; try again later, or " + LIVE);
            } else if (attempts == 10) {
                sink.note("waiting for a snapshot: " + cause);
            }
            // Exports that began together must not collide again.
            Session.pause(ThreadLocalRandom.current().nextLong(Math.min(4_000, 400L * attempts)));
        }
    }

    private static Optional<String> attempt(Session session, int databases, String prefix) {
        session.stayBehind();
        Reply reply = session.attempt(COMMAND, "BEGIN", databases > 1 ? "ALL" : "ONE", prefix);
        session.stayBehind(COMMAND);
        while (reply.error().isEmpty() && !reply.text().equals("1")) {
            reply = session.attempt("AWAIT");
        }
        return reply.error();
    }

    /** Gives the sink all keys, in no particular order of databases. */
    public void read(PairSink sink) {
        boolean hasMore = true;
        for (long number = 0; hasMore; number++) {
            session.stayBehind(COMMAND);
            Reply page = session.ask("PAGE", number);
            hasMore = page.item(0).number() != 0;
            page.item(1).items().forEach(entry -> read(entry, sink));
        }
    }

    private void read(Reply entry, PairSink sink) {
        Location location =
                new Location((int) entry.item(0).number(), entry.item(1).bytes());
        long siblings = entry.item(2).number();
        Reply type = entry.item(3);
        Optional<Kind> kind = Kind.named(type.text());
        if (kind.isEmpty()) {
            sink.problem(
                    Texts.about(0, location, type.text().equals("none") ? Replies.HIDDEN : Replies.uncopied(type)));
            return;
        } else if (siblings > 1) {
            sink.problem(Texts.about(0, location, Replies.siblings(siblings)));
        }
        long expiresAtMs = entry.item(4).number();
        String contentType =
                entry.item(5).isNull() ? Pair.OCTETS : entry.item(5).text();
        Optional<List<Element>> small = elements(kind.get(), entry.item(6));
        if (small.isPresent()) {
            sink.pair(0, new Pair(location, Elements.of(kind.get(), small.get()), contentType, expiresAtMs));
            return;
        }
        Database.Whole whole = database(location.database()).readWhole(location.key());
        whole.problem().ifPresent(cause -> sink.problem(Texts.about(0, location, cause)));
        whole.pair().ifPresent(pair -> {
            try (pair) {
                sink.pair(0, new Pair(location, pair.elements(), contentType, expiresAtMs));
            }
        });
    }

    private static Optional<List<Element>> elements(Kind kind, Reply value) {
        return value.isNull() ? Optional.empty() : Replies.whole(kind, value);
    }

    public Database.Libraries libraries() {
        return database(0).libraries();
    }

    private Database database(int number) {
        session.stayBehind(COMMAND, "READ", number);
        return new Database(session, number, Database.Dialect.SNAPSHOT);
    }
}
