package dev.kvorum.server.resp.command;

import dev.kvorum.core.lane.WatchMessage.CountReplicas;
import dev.kvorum.core.node.wait.Wait;
import dev.kvorum.core.redis.table.WaitOptions;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Reply;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Objects;

/** Runs one {@link Wait} on its connection's event loop. */
final class WaitCall {

    private static final int FIRST_PAUSE_MS = 2;

    /** Also the longest time until the call notices that its client has left, or that the node stops. */
    private static final int MAX_PAUSE_MS = 200;

    /** A queued command is charged for each shard, because {@code EXEC} counts them all without a pause. */
    private static final int SHARD_BYTES = 32;

    private final RespConnection connection;
    private final NodeView node;
    private final Context loop = Objects.requireNonNull(Vertx.currentContext());
    private final Wait wait;
    private final long timeoutMs;
    private final long startMs = nowMs();
    private long pauseMs = FIRST_PAUSE_MS;
    private long timer = -1;
    private boolean isOver;

    private WaitCall(RespConnection connection, NodeView node, WaitOptions options) {
        this.connection = connection;
        this.node = node;
        this.wait = begin(connection, node, options);
        this.timeoutMs = options.timeoutMs() == 0 ? Long.MAX_VALUE : options.timeoutMs();
    }

    static Command.Handler handler(NodeView node, KeyCommands keys) {
        return (connection, arguments) -> {
            WaitOptions options = WaitOptions.of(arguments.words(connection));
            int shards = keys.founded().ring().shards();
            if (connection.session().isQueueing()) {
                // It is written when the transaction and all earlier commands have their answers, and so counts them.
                Reply counted =
                        out -> Reply.of(begin(connection, node, options).end()).writeTo(out);
                connection.session().reply(new Reply.Sized(SHARD_BYTES * shards, counted));
            } else {
                connection.listening().runAlone(() -> new WaitCall(connection, node, options).goOn());
            }
        };
    }

    private static Wait begin(RespConnection connection, NodeView node, WaitOptions options) {
        Ring ring = Objects.requireNonNull(node.founded()).ring();
        return new Wait(connection.pipeline().writes(), options, ring, node::liveReplicas);
    }

    /** The clock on which {@code Pipeline} notes the writes. */
    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    private void goOn() {
        loop.owner().cancelTimer(timer);
        long leftMs = timeoutMs - (nowMs() - startMs);

        if (wait.isDecided() || leftMs <= 0 || !connection.machine().mayWait()) {
            isOver = true;
            connection.listening().end(Reply.of(wait.end()));
            return;
        }
        CurrentRing founded = Objects.requireNonNull(node.founded());
        if (founded.has(Feature.EXTENDED_COMMANDS)) {
            wait.questions(founded.ring(), nowMs()).forEach(this::ask);
        }
        timer = loop.owner().setTimer(Math.min(pauseMs, leftMs), _ -> guarded(this::goOn));
        pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
    }

    private void ask(CountReplicas question) {
        node.leaders()
                .ask(
                        question,
                        answer -> loop.runOnContext(_ -> guarded(() -> {
                            if (wait.onAnswer(question, answer)) {
                                goOn();
                            }
                        })));
    }

    private void guarded(Runnable step) {
        try {
            if (!isOver) {
                step.run();
            }
        } catch (Throwable bug) {
            isOver = true;
            connection.fail(bug);
        }
    }
}
