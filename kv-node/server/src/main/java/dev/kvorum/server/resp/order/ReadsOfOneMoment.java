package dev.kvorum.server.resp.order;

import dev.kvorum.core.node.connection.Store;
import dev.kvorum.core.node.scan.ViewReader;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.WholeCommand;
import dev.kvorum.core.ring.Key;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The store for the programs of one {@code MGET} or {@code EXISTS}, the first of which has all its keys. If that is too
 * large, this pins a view before it says so, and serves the parts from the view.
 */
public final class ReadsOfOneMoment implements Store {

    /** A program on more keys would hold up their writers for long. */
    private static final int MAX_LOCKED_KEYS = 10_000;

    private final Store leaders;
    private final OpenViews views;
    private final ViewReader.Detail detail;
    private OpenViews.@Nullable Open view;
    private boolean isClosed;

    public ReadsOfOneMoment(Store leaders, OpenViews views, ViewReader.Detail detail) {
        this.leaders = leaders;
        this.views = views;
        this.detail = detail;
    }

    @Override
    public void submit(ClientRequest request, Consumer<ClientReply> sink) {
        List<Step> steps = ((Operation.Program) request.operation()).steps();
        if (view != null) {
            view.read(steps.stream().map(Step::key).toList(), detail, sink);
        } else if (steps.size() > MAX_LOCKED_KEYS) {
            pin(request, sink);
        } else {
            leaders.submit(request, reply -> {
                if (Portions.isTooLarge(reply)) {
                    pin(request, sink);
                } else {
                    sink.accept(reply);
                }
            });
        }
    }

    private void pin(ClientRequest all, Consumer<ClientReply> sink) {
        Key key = WholeCommand.PIN.keyIn(all.key().bucket());
        leaders.submit(
                new ClientRequest(key, WholeCommand.PIN.call(), all.levels(), null, 0, all.timeoutMs()), reply -> {
                    if (reply instanceof ClientReply.Answered pinned) {
                        view = views.open(pinned.answer());
                        if (isClosed) {
                            close();
                        }
                    }
                    sink.accept(view == null ? reply : ViewReader.TOO_LARGE);
                });
    }

    public void close() {
        isClosed = true;
        if (view != null) {
            view.close();
        }
    }
}
