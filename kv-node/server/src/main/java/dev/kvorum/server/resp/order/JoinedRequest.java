package dev.kvorum.server.resp.order;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Step;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request that waits for its turn, and then takes those behind it along in one program. Otherwise each command of a
 * pipeline on one key would cost a round trip and a sync. The others find their reply when their own turn comes.
 */
public final class JoinedRequest implements KeyOrder.Turn {

    private static final int MAX_WEIGHT = 128;
    private static final int MAX_BYTES = 262_144;

    private final ClientRequest request;
    private final ReplySink sink;
    private final Requests store;
    private final KeyOrder.Turn alone;
    private @Nullable JoinedRequest next;
    private @Nullable ClientReply known;

    /**
     * Lines up a request that has no id, context or explanation.
     *
     * @param alone submits this request by itself
     * @param before the last command in the line, if any
     */
    public JoinedRequest(
            ClientRequest request,
            ReplySink sink,
            Requests store,
            KeyOrder.Turn alone,
            KeyOrder.@Nullable Turn before) {
        this.request = request;
        this.sink = sink;
        this.store = store;
        this.alone = alone;
        if (before instanceof JoinedRequest former
                && former.request.levels().equals(request.levels())
                && former.request.timeoutMs() == request.timeoutMs()) {
            former.next = this;
        }
    }

    @Override
    public void begin(KeyOrder.Former former) {
        if (known != null) {
            sink.reply(known);
            return;
        }
        List<JoinedRequest> all = former == KeyOrder.Former.TIMED_OUT ? List.of() : gather();
        if (all.size() < 2) {
            alone.begin(former);
            return;
        }
        List<Step> steps = all.stream()
                .map(each -> new Step(each.request.key(), each.request.operation()))
                .toList();
        var program = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        store.submit(
                new ClientRequest(request.key(), program, request.levels(), null, 0, request.timeoutMs())
                        .from(request.connection()),
                reply -> onReply(all, reply));
    }

    private List<JoinedRequest> gather() {
        List<JoinedRequest> all = new ArrayList<>();
        long bytes = 0;
        int weight = 0;
        for (JoinedRequest each = this; each != null; each = each.next) {
            bytes += each.request.operation().sizeBytes();
            weight += each.request.operation().weight();
            if (bytes > MAX_BYTES || weight > MAX_WEIGHT) {
                break;
            }
            all.add(each);
        }
        return all;
    }

    /** One request, or only their sum, may have passed a limit. If nothing was applied, each therefore tries alone. */
    private void onReply(List<JoinedRequest> all, ClientReply reply) {
        boolean isRefused = reply instanceof ClientReply.Failed failed
                && failed.outcome() == Outcome.NOT_APPLIED
                && failed.code() != ErrorCode.TIMEOUT;
        for (int at = 0; at < all.size(); at++) {
            all.get(at).next = null;
            if (!isRefused) {
                all.get(at).known =
                        reply instanceof ClientReply.Ran ran ? ran.steps().get(at) : reply;
            }
        }
        begin(KeyOrder.Former.ANSWERED);
    }
}
