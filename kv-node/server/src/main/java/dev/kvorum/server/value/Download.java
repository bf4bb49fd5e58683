package dev.kvorum.server.value;

import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.memory.Holding;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Objects;

/**
 * Fetches the parts of an {@link Answer.Streamed} from the leader, as fast as the client takes them. Used on one event
 * loop.
 */
public final class Download {

    private static final int PARTS_AHEAD = 2;
    private static final int WAIT_MS = 100;
    private static final int PATIENT_WAITS = 20;

    /** The parts on their way and the one that is being sent, each in two forms. */
    private static final int HEAP_BYTES = 2 * (PARTS_AHEAD + 1) * ChunkedString.CHUNK_BYTES;

    private static final Failed LOST = Failed.notApplied(
            ErrorCode.TIMEOUT,
            "a part of the reply is gone, because it was read too slowly or the shard has a new leader");

    private final Answer.Streamed answer;
    private final Requests store;
    private final Levels levels;
    private final int timeoutMs;
    private final Holding holding;
    private final ArrayDeque<Future<ClientReply>> asked = new ArrayDeque<>();
    private int taken;
    private int waits;
    private long leftBytes;
    private boolean isClosed;

    /** The caller must {@link #close} it in the end. */
    public Download(Answer.Streamed answer, Requests store, NodeView node, DoorSettings config) {

        this.answer = answer;
        this.store = store;
        this.levels = levels(node);
        this.timeoutMs = config.now().requestTimeoutMs();
        this.holding = new Holding(config.budget().clients());
        this.leftBytes = answer.count();
    }

    /** Those of a read that only the leader answers. */
    static Levels levels(NodeView node) {
        int majority = Objects.requireNonNull(node.founded()).ring().factor() / 2 + 1;
        return new Levels(majority, majority, Durability.FSYNC, 1);
    }

    /** Why {@link #next} has failed. The request that the answer belongs to has run all the same. */
    public static Failed failureOf(Throwable failure) {
        return failure instanceof Retries.GaveUp gaveUp ? gaveUp.failed : LOST;
    }

    public boolean hasNext() {
        return taken < answer.parts().size();
    }

    /** The next bytes of a string, or a part with further {@linkplain SpilledAnswer#elements elements} of a list. */
    public Future<byte[]> next() {
        if (isClosed || (taken == 0 && !takeMemory())) {
            // The answer of a pop cannot be asked for again.
            return isClosed
                    ? Future.failedFuture(new Retries.GaveUp(LOST))
                    : Objects.requireNonNull(Vertx.currentContext())
                            .owner()
                            .timer(WAIT_MS)
                            .compose(_ -> next());
        }
        while (asked.size() < PARTS_AHEAD
                && taken + asked.size() < answer.parts().size()) {
            ClientRequest read = read(answer.parts().get(taken + asked.size()));
            asked.add(Retries.ask(store, () -> read));
        }
        int skippedBytes = taken++ == 0 ? answer.skippedBytes() : 0;
        return asked.remove().map(reply -> bytes((ClientReply.Value) reply, skippedBytes));
    }

    /** The replies behind this one may be what fills the memory, so in the end one download at a time overdraws it. */
    private boolean takeMemory() {
        return holding.tryResizeFully(HEAP_BYTES) || (++waits > PATIENT_WAITS && holding.tryOverdraw(HEAP_BYTES));
    }

    private byte[] bytes(ClientReply.Value read, int skippedBytes) {
        Sibling part = read.object().newest(0);
        if (part == null || part.hlc() > answer.revision()) {
            throw new Retries.GaveUp(LOST);
        }
        if (!answer.isString()) {
            holding.resize(isClosed ? 0 : Math.max(HEAP_BYTES, 2L * PARTS_AHEAD * part.value().length));
            return part.value();
        }
        byte[] content = ChunkedString.content(part.value());
        int length = (int) Math.min(leftBytes, content.length - skippedBytes);
        leftBytes -= length;
        return length == content.length ? content : Arrays.copyOfRange(content, skippedBytes, skippedBytes + length);
    }

    private ClientRequest read(byte[] name) {
        return new ClientRequest(new Key(answer.bucket(), name), new Operation.Read(), levels, null, 0, timeoutMs);
    }

    /** Frees the leader's file too. Otherwise that would stay for a minute. */
    public void close() {
        holding.release();
        if (!isClosed && !answer.isString()) {
            Objects.requireNonNull(Vertx.currentContext())
                    .runOnContext(_ -> store.submit(read(SpilledAnswer.endOf(answer)), _ -> {}));
        }
        isClosed = true;
    }
}
