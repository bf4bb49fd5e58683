package dev.kvorum.server.web;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.thread.TurnBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the body of a request up to a limit. A longer one is refused at once if {@code Content-Length} announces it,
 * else when it passes the limit. The rest is then read and discarded, because many clients read the answer only after
 * they have sent everything. A client that goes on for too long is disconnected. The body is charged to the node's
 * budget while it arrives; without room there, it is refused as overload.
 */
public final class BodyReader {

    /** Where a body may be longer than this, twice its limit is thrown away in addition. */
    private static final int MAX_THROWN_AWAY_BYTES = 1_048_576;

    private static final byte[] NOTHING = {};
    public static final Problem NO_ROOM =
            Problem.of(ClientReply.Failed.notApplied(ErrorCode.OVERLOADED, "this node is short of memory; try again"));

    private final HttpServerRequest request;
    private final int mostBytes;
    private final Consumer<byte[]> whole;
    private final Consumer<Refused> refused;
    private final @Nullable WebMemory memory;
    private byte[] bytes = NOTHING;
    private int chargedBytes;
    private int size;
    private long thrownAway;
    private boolean over;

    private BodyReader(HttpServerRequest request, int mostBytes, Consumer<byte[]> whole, Consumer<Refused> refused) {
        this.request = request;
        this.mostBytes = mostBytes;
        this.whole = whole;
        this.refused = refused;
        this.memory = WebMemory.of(request);
    }

    /**
     * Starts to read the body. Must be called in the request's handler. One of the two callbacks is called once, on the
     * same event loop, unless the client disconnects before.
     */
    public static void read(
            HttpServerRequest request, int mostBytes, Consumer<byte[]> whole, Consumer<Refused> refused) {
        long announced = announced(request);
        BodyReader reader = new BodyReader(request, mostBytes, whole, refused);
        request.handler(reader::onBytes);
        request.endHandler(new Guard(request).handler(ended -> reader.onEnd()));
        request.exceptionHandler(broken -> reader.finish());
        if (announced > mostBytes) {
            reader.refuse("a body of " + announced + " bytes");
        } else if (reader.grow((int) Math.max(0, announced))
                && "100-continue".equalsIgnoreCase(request.getHeader("Expect"))) {
            request.response().writeContinue();
        }
    }

    /** Reads and discards the rest of a request's body, so that the client goes on to read the answer. */
    public static void throwAway(HttpServerRequest request) {
        BodyReader reader = new BodyReader(request, 0, body -> {}, late -> {});
        reader.over = true;
        request.handler(reader::onBytes);
    }

    private static long announced(HttpServerRequest request) {
        String length = request.getHeader("Content-Length");
        try {
            return length == null ? 0 : Long.parseLong(length.strip());
        } catch (NumberFormatException unreadable) {
            throw Refused.badRequest("Content-Length is \"" + length + "\"; use a number of bytes");
        }
    }

    private void onBytes(Buffer buffer) {
        int more = buffer.length();
        if (over) {
            thrownAway += more;
            if (thrownAway > MAX_THROWN_AWAY_BYTES + (mostBytes > MAX_THROWN_AWAY_BYTES ? 2L * mostBytes : 0)) {
                request.connection().close();
            }
            return;
        }
        if (size + more > mostBytes) {
            refuse("a body of more than " + mostBytes + " bytes");
            return;
        }
        if (bytes.length - size >= more || grow(Math.clamp(2L * bytes.length, size + more, mostBytes))) {
            buffer.getBytes(bytes, size);
            size += more;
        }
    }

    /** Makes room for a body of this size. If the node has none, refuses the request and returns false. */
    private boolean grow(int length) {
        int charge = WebMemory.MESSAGE_BYTES + length + (memory == null ? 0 : memory.parsingBytes(length));
        if (memory != null && !memory.addToBodies(charge - chargedBytes)) {
            finish();
            refused.accept(new Refused(NO_ROOM));
            return false;
        }
        chargedBytes = charge;
        bytes = Arrays.copyOf(bytes, length);
        return true;
    }

    private void onEnd() {
        if (over || TurnBudget.current().hasTime()) {
            handOver();
        } else {
            new Guard(request).later(this::handOver);
        }
    }

    private void handOver() {
        if (!over) {
            byte[] body = size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
            finish();
            whole.accept(body);
        }
    }

    private void refuse(String what) {
        finish();
        refused.accept(
                Refused.tooLarge(ErrorCode.VALUE_TOO_LARGE, what + "; at most " + mostBytes + " bytes are allowed"));
    }

    /** Keeps no further bytes, and gives the memory back. */
    private void finish() {
        over = true;
        bytes = NOTHING;
        if (memory != null) {
            memory.addToBodies(-chargedBytes);
        }
        chargedBytes = 0;
    }
}
