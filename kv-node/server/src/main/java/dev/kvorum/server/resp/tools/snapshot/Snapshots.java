package dev.kvorum.server.resp.tools.snapshot;

import dev.kvorum.core.node.backup.JobConfig;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.snapshot.HeldSnapshots;
import dev.kvorum.server.snapshot.SnapshotQuestion;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of this node's connections. Each has at most one, which ends with it. The public methods answer a
 * command, and are called on the connection's event loop.
 */
public final class Snapshots {

    private static final int RENEW_MS = HeldSnapshots.LEASE_MS / 6;
    private static final int AWAIT_MS = 1_000;
    private static final int ATTEMPTS_PER_DOUBLING = 4;

    /** A connection's snapshot, and how many it has begun before. */
    private record Owned(Snapshot snapshot, int earlier) {}

    private final NodeView node;
    private final Inquiries inquiries;
    private final Map<RespConnection, Owned> byConnection = new HashMap<>();
    private volatile BiFunction<Long, SnapshotQuestion, Future<Answer>> own =
            (_, _) -> Future.succeededFuture(Answer.error(SnapshotQuestion.LOST + "has no store"));

    public Snapshots(NodeView node, Inquiries inquiries) {
        this.node = node;
        this.inquiries = inquiries;
        inquiries.serve(
                Topic.SNAPSHOT,
                in -> own.apply(in.getLong(), SnapshotQuestion.read(in))
                        .map(answer -> Inquiries.bytes(out -> Answer.write(answer, out))));
    }

    /** Sets what answers for this node's shards, by the id of a snapshot. */
    public void holdIn(BiFunction<Long, SnapshotQuestion, Future<Answer>> shards) {
        own = shards;
    }

    /** Begins to take a snapshot, in place of the connection's former one. */
    public void begin(RespConnection connection, Snapshot.Subject subject, List<byte[]> readable) {
        inquiries.answer(
                connection,
                () -> {
                    replace(connection, subject, readable);
                    return Future.succeededFuture(Reply.OK);
                },
                Function.identity());
    }

    private void replace(RespConnection connection, Snapshot.Subject subject, List<byte[]> readable) {
        Owned former = byConnection.get(connection);
        if (former == null) {
            connection.channel().closeFuture().addListener(_ -> inquiries.execute(() -> end(connection)));
        }
        end(connection);
        int earlier = former == null ? 0 : former.earlier() + 1;
        // As for a backup, a cluster that is too slow for the usual limit gets more time.
        int closedMs = JobConfig.STANDARD.closedMs() << Math.min(2, earlier / ATTEMPTS_PER_DOUBLING);
        Snapshot snapshot = new Snapshot(
                subject,
                readable,
                () -> new Moment(this::ask, node, Objects.requireNonNull(node.founded()), subject.bucket(), closedMs));
        byConnection.put(connection, new Owned(snapshot, earlier));
        keep(snapshot);
    }

    private void end(RespConnection connection) {
        Owned owned = byConnection.remove(connection);
        if (owned != null) {
            owned.snapshot().release("the snapshot was released");
        }
    }

    private void keep(Snapshot snapshot) {
        inquiries.after(RENEW_MS, () -> {
            if (snapshot.renew()) {
                keep(snapshot);
            }
        });
    }

    /** Answers 1 when the snapshot is taken, or 0 after a while. */
    public void await(RespConnection connection, CurrentRing.Bucket bucket) {
        answer(connection, bucket, snapshot -> {
            Promise<Answer> poll = Promise.promise();
            inquiries.after(AWAIT_MS, () -> poll.tryComplete(Answer.ZERO));
            snapshot.taken()
                    .onSuccess(_ -> poll.tryComplete(Answer.ONE))
                    .onFailure(cause -> poll.tryFail(refused(cause)));
            return poll.future();
        });
    }

    /** Whatever has kept it from being taken, the client must begin again. */
    private static Throwable refused(Throwable cause) {
        return cause instanceof Refusal refusal && !refusal.line().startsWith("ERR bucket_changing")
                ? new Refusal(refusal.line().replaceFirst("^\\S+ \\S+", "ERR snapshot_refused"))
                : cause;
    }

    public void page(RespConnection connection, CurrentRing.Bucket bucket, long number, List<byte[]> readable) {
        answer(connection, bucket, snapshot -> snapshot.page(number, readable));
    }

    /** The caller has checked that the user may read the key, and that the command only reads that. */
    public void read(
            RespConnection connection, CurrentRing.Bucket bucket, long database, byte @Nullable [] key, Words words) {
        answer(connection, bucket, snapshot -> snapshot.read(database, key, words));
    }

    /** The user's permissions were checked for the connection's present bucket, so it must be the snapshot's. */
    private void answer(RespConnection connection, CurrentRing.Bucket bucket, Function<Snapshot, Future<Answer>> work) {
        inquiries.answer(
                connection,
                () -> work.apply(Optional.ofNullable(byConnection.get(connection))
                        .map(Owned::snapshot)
                        .filter(snapshot -> snapshot.subject.bucket().number() == bucket.number())
                        .orElseThrow(() -> new Refusal(SnapshotQuestion.LOST
                                + "the snapshot has ended with its connection, or is of another bucket"))),
                Reply::of);
    }

    private Future<@Nullable Answer> ask(NodeId home, long id, SnapshotQuestion question) {
        if (home.equals(Objects.requireNonNull(node.identity()).id())) {
            return own.apply(id, question).map(answer -> answer);
        }
        return inquiries
                .ask(List.of(home), Topic.SNAPSHOT, out -> question.write(out.putLong(id)))
                .map(answers -> {
                    WireReader in = answers.get(home);
                    return in == null ? null : Answer.read(in);
                });
    }
}
