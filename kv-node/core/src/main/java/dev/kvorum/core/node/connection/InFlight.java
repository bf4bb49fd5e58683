package dev.kvorum.core.node.connection;

import dev.kvorum.core.overload.Caller;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The one way from a connection to the store. A request whose turn has come waits here while the client is behind with
 * reading (C1), and none passes once the connection has stopped (C3).
 */
final class InFlight {
    static final Failed STOPPED =
            Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "this command was not run, because its connection closes");

    /** A write with an unknown outcome has usually been decided or dropped long before this time is over. */
    private static final int DOUBT_MS = 60_000;

    private final Shell shell;
    private final ReplyMemory memory;
    private final Caller caller;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>(0);
    private final List<Consumer<Settled>> listeners = new ArrayList<>(0);
    private int requests;
    private boolean isStopped;
    private boolean isResuming;
    private boolean isSuspended;
    private long doubtEndsMs = Long.MIN_VALUE;

    InFlight(Shell shell, ReplyMemory memory, Caller caller) {
        this.shell = shell;
        this.memory = memory;
        this.caller = caller;
    }

    boolean isEmpty() {
        return requests == 0;
    }

    boolean hasSeveral() {
        return requests > 1;
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    boolean isStopped() {
        return isStopped;
    }

    void send(Store store, ClientRequest request, Consumer<ClientReply> sink) {
        if (waiting.isEmpty() && !mustWait()) {
            sendNow(store, request, sink);
        } else {
            waiting.add(() -> sendNow(store, request, sink));
            resume();
        }
    }

    /** For a request that other clients may be waiting for, and whose reply takes no room. */
    void sendNow(Store store, ClientRequest request, Consumer<ClientReply> sink) {
        if (isStopped) {
            sink.accept(STOPPED);
        } else {
            sendAgain(store, request, sink);
        }
    }

    /** Only the repetition of a request can tell what it has taken, so that passes even after a stop. */
    void sendAgain(Store store, ClientRequest request, Consumer<ClientReply> sink) {
        requests++;
        store.submit(request, reply -> {
            requests--;
            if (reply instanceof Failed failed
                    && failed.outcome() == Outcome.UNKNOWN
                    && !request.operation().onlyReads()) {
                doubtEndsMs = shell.nowMs() + DOUBT_MS;
            }
            sink.accept(reply);
            resume();
        });
    }

    /** Kept replies may be waiting for that of the next request, so one request at a time goes on in spite of them. */
    private boolean mustWait() {
        return !isStopped && (memory.isOutputFull() || (requests > 0 && memory.keepsTooMuch()));
    }

    void resume() {
        if (!waiting.isEmpty() && !isResuming) {
            isResuming = true;
            try {
                while (!waiting.isEmpty() && !mustWait()) {
                    suspend(false);
                    waiting.remove().run();
                }
                suspend(!waiting.isEmpty() && requests == 0);
            } finally {
                isResuming = false;
            }
        }
        while (requests == 0 && !listeners.isEmpty()) {
            listeners.removeFirst().accept(shell.nowMs() < doubtEndsMs ? Settled.IN_DOUBT : Settled.KNOWN);
        }
    }

    /** Requests that wait only for their client are no load, or a few slow readers would close the gate for all. */
    private void suspend(boolean suspends) {
        if (suspends) {
            memory.keepRequests(caller.suspend());
        } else if (isSuspended) {
            caller.resume();
            memory.keepRequests(0);
        }
        isSuspended = suspends;
    }

    /** The caller must then {@link #resume}, which refuses the requests that wait. */
    void stop() {
        isStopped = true;
    }

    /** Counts something else as in flight, until the returned task runs. */
    Runnable begin() {
        requests++;
        return () -> {
            requests--;
            resume();
        };
    }

    void whenSettled(Consumer<Settled> listener) {
        listeners.add(listener);
        resume();
    }
}
