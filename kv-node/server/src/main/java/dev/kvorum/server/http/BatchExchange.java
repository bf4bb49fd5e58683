package dev.kvorum.server.http;

import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.Target;
import dev.kvorum.server.value.ValueText;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.BodyReader;
import dev.kvorum.server.web.Guard;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One batch that waits for its results. Its operations begin in order, a few at a time, and never two on one key. They
 * and their results are charged to the node's budget until the answer is handed to the connection.
 */
final class BatchExchange {

    private static final int MAX_IN_FLIGHT = 32;
    private static final int MAX_READ_BYTES = 4 << 20;
    private static final ClientReply TOO_MUCH = ClientReply.Failed.notApplied(
            ErrorCode.VALUE_TOO_LARGE, "a batch reads at most " + MAX_READ_BYTES + " bytes; ask for this key again");
    private static final ClientReply TOO_LATE =
            ClientReply.Failed.notApplied(ErrorCode.TIMEOUT, "the batch timed out before this operation began");

    private final HttpServerRequest request;
    private final Presence client;
    private final Batches door;
    private final List<BatchItem> items;
    private final ValueText.Form form;
    private final Holding holding;
    private final byte[][] results;
    private final Set<Key> inFlight = new HashSet<>();
    private final long startNs = System.nanoTime();
    private int begun;
    private int readBytes;
    private boolean beginning;
    private boolean late;

    /** What all further reads get without being made, once there was no room for a value. */
    private @Nullable ClientReply unread;

    BatchExchange(HttpServerRequest request, Batches door, List<BatchItem> items, ValueText.Form form) {
        this.request = request;
        this.client = new Guard(request).presence();
        this.door = door;
        this.items = items;
        this.form = form;
        this.holding = new Holding(door.config().budget().clients());
        this.results = new byte[items.size()][];
    }

    void runAtOnce(Operation.Program program, Options options) {
        takeMemory();
        Target first = items.getFirst().target();
        submit(asked(first, program, options), reply -> {
            holding.release();
            KeyExchange.describe(request, first, reply);
            if (reply instanceof ClientReply.Failed failed) {
                Answers.problem(request, Problem.of(failed));
            } else if (program.onlyReads() && !holding.tryResize(2 * reply.heapBytes())) {
                Answers.problem(request, BodyReader.NO_ROOM);
            } else {
                holding.release();
                onRan((ClientReply.Ran) reply);
            }
        });
    }

    private void onRan(ClientReply.Ran ran) {
        if (ran.end() == ClientReply.Ran.End.DONE) {
            Arrays.setAll(results, place -> items.get(place).result(ran.steps().get(place), form));
            answer();
        } else {
            var unmet = (ClientReply.ConditionFailed) ran.steps().getFirst();
            Problem problem = Target.problem(items.get(ran.failedStep()).operation(), unmet);
            Answers.problem(request, problem.in("operations[" + ran.failedStep() + "]"));
        }
    }

    void runEach() {
        takeMemory();
        beginNext();
    }

    private void takeMemory() {
        long bytes = items.stream()
                .mapToLong(item -> Gate.bytesOf(item.target().key(), item.operation()))
                .sum();
        // The values of a batch may all be in flight at once, and forwarding, journals and replicas copy them.
        long valueBytes =
                items.stream().mapToLong(item -> item.operation().sizeBytes()).sum();
        long copiedBytes = Math.min(3 * valueBytes, door.config().budget().commandBytes() / 4);
        if (!holding.tryResize(bytes + copiedBytes)) {
            throw new Refused(BodyReader.NO_ROOM);
        }
    }

    /** An operation may be answered at once. Beginning the next in a loop keeps the stack from overflowing. */
    private void beginNext() {
        if (beginning) {
            return;
        }
        beginning = true;
        while (begun < items.size()
                && inFlight.size() < MAX_IN_FLIGHT
                && !request.response().closed()
                && inFlight.add(items.get(begun).target().named())) {
            begin(begun++);
        }
        beginning = false;
        if (inFlight.isEmpty()) {
            holding.release();
            if (begun == items.size()) {
                answer();
            }
        }
    }

    /** After a failure past the timeout, no more begin: a thousand timeouts in a row would take half an hour. */
    private void begin(int place) {
        BatchItem item = items.get(place);
        ClientRequest asked = asked(item.target(), item.operation(), item.options());
        ReplySink sink = reply -> {
            late |= reply.failure() != null && (System.nanoTime() - startNs) / 1_000_000 >= asked.timeoutMs();
            inFlight.remove(asked.key());
            results[place] = kept(item, reply);
            beginNext();
        };
        if (late) {
            sink.reply(TOO_LATE);
        } else if (unread != null && item.operation().isRead()) {
            sink.reply(unread);
        } else {
            submit(asked, sink);
        }
    }

    /** The result, or an error in place of a value for which there is no room. That of a write is always kept. */
    private byte[] kept(BatchItem item, ClientReply reply) {
        if (reply instanceof ClientReply.Value && readBytes > MAX_READ_BYTES) {
            unread = TOO_MUCH;
            return kept(item, TOO_MUCH);
        }
        byte[] result = item.result(reply, form);
        if (!(reply instanceof ClientReply.Value)) {
            holding.resize(holding.bytes() + result.length);
        } else if (holding.tryResize(holding.bytes() + result.length)) {
            readBytes += result.length;
        } else {
            unread = ClientReply.Failed.notApplied(ErrorCode.OVERLOADED, BodyReader.NO_ROOM.detail());
            return kept(item, unread);
        }
        return result;
    }

    private ClientRequest asked(Target target, Operation operation, Options options) {
        return options.request(
                target.bucket(), target.named(), operation, door.config().now().requestTimeoutMs());
    }

    private void submit(ClientRequest asked, ReplySink sink) {
        long sinceNs = System.nanoTime();
        door.requests().submit(asked.of(client), reply -> {
            try {
                door.meter().finished(asked.operation(), reply, sinceNs, System.nanoTime());
                sink.reply(reply);
            } catch (Throwable bug) {
                holding.release();
                new Guard(request).fail(bug);
            }
        });
    }

    private void answer() {
        JsonText body = new JsonText().beginObject().name("results").beginArray();
        Stream.of(results).forEach(body::raw);
        Answers.json(request, body.endArray().endObject().toBytes());
    }
}
