package dev.kvorum.core.node.connection;

import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;

/** The event loop and the node of one connection. No method blocks. */
public interface Shell extends Store {
    /** A clock that never goes back. */
    long nowNs();

    default long nowMs() {
        return nowNs() / 1_000_000;
    }

    /** Runs the task after a delay of at least 1, and returns what cancels it. */
    Runnable after(long delayMs, Runnable task);

    /** Calls {@link Connection#onLoopTurnEnded} when the loop has handled its other events. */
    void awaitEndOfLoopTurn();

    ConnectionLimits limits();

    /** For how long the client must send nothing until its {@linkplain BrokenPipeline pipeline has ended}. */
    int pipelinePauseMs();

    Gate gate();

    /** Of the connection's client. {@link #submit} must give it to each request (C7). */
    Presence presence();

    /** A number by which a home tells this connection's programs from those of others. */
    int sender();

    BucketSettings bucketOf(Key key);

    int replicationFactor();

    /** A request has been answered, which the metrics count. */
    void onFinished(Operation operation, ClientReply reply, long startNs, long endNs);

    /** The connection ends, because its client has read nothing for so long while memory is short. */
    void onStalled(long stalledMs);

    /** Must {@linkplain Connection#abort abort} the connection. */
    void onBug(Throwable bug);
}
