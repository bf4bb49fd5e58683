package dev.kvorum.server.web;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Uploaded;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.scratch.IncomingValue;
import dev.kvorum.server.scratch.ScratchFiles;
import dev.kvorum.server.thread.TurnBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiConsumer;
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

    /** A body without a length that grows beyond this goes into a file, if it may. */
    private static final int MAX_UNANNOUNCED_BYTES = 256 << 10;

    /** Each time so much has arrived, the request's time to complete begins again. */
    private static final int PROGRESS_BYTES = 1 << 20;

    private static final byte[] NOTHING = {};
    public static final Problem NO_ROOM =
            Problem.of(ClientReply.Failed.notApplied(ErrorCode.OVERLOADED, "this node is short of memory; try again"));

    private final HttpServerRequest request;
    private final int mostBytes;
    private final Consumer<byte[]> whole;
    private final Consumer<Refused> refused;
    private final @Nullable WebMemory memory;
    private @Nullable Overflow overflow;
    private @Nullable IncomingValue file;
    private byte[] bytes = NOTHING;
    private int chargedBytes;
    private int size;
    private long thrownAway;
    private boolean over;

    /**
     * Lets a long body go into a scratch file.
     *
     * @param large gets a body that is too large for one object, and must release its file
     */
    public record Overflow(ScratchFiles files, Budget budget, BiConsumer<IncomingValue, Uploaded> large) {}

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
        read(request, mostBytes, whole, null, refused);
    }

    /** The same for a body that need not fit into memory. */
    public static void read(
            HttpServerRequest request,
            int mostBytes,
            Consumer<byte[]> whole,
            @Nullable Overflow overflow,
            Consumer<Refused> refused) {
        long announced = announced(request);
        BodyReader reader = new BodyReader(request, mostBytes, whole, refused);
        reader.overflow = overflow;
        request.handler(reader::onBytes);
        request.endHandler(new Guard(request).handler(ended -> reader.onEnd()));
        request.exceptionHandler(broken -> reader.finish());
        if (announced > mostBytes) {
            reader.refuse("a body of " + announced + " bytes");
            return;
        }
        boolean hasRoom = (overflow != null && announced > BucketTraits.MAX_PIECE_BYTES)
                ? reader.beginFile(overflow)
                : reader.grow((int) Math.max(0, announced));
        if (hasRoom && "100-continue".equalsIgnoreCase(request.getHeader("Expect"))) {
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
        boolean overflows = bytes.length - size < more && size + more > MAX_UNANNOUNCED_BYTES;
        if (overflow != null && (file != null || overflows)) {
            if (file != null || beginFile(overflow)) {
                append(Objects.requireNonNull(file), buffer);
            }
        } else if (bytes.length - size >= more || grow(Math.clamp(2L * bytes.length, size + more, mostBytes))) {
            buffer.getBytes(bytes, size);
            size += more;
        }
    }

    /** Moves the body into a file. If the node has no memory for that, refuses the request and returns false. */
    private boolean beginFile(Overflow to) {
        IncomingValue begun =
                memory == null ? null : IncomingValue.begin(to.files, to.budget, memory.channel(), this::resume);
        if (begun == null) {
            finish();
            refused.accept(new Refused(NO_ROOM));
            return false;
        }
        file = begun;
        begun.append(bytes, 0, size);
        return grow(0);
    }

    private void resume() {
        if (!request.isEnded()) {
            request.resume();
        }
    }

    private void append(IncomingValue to, Buffer buffer) {
        to.append(buffer.getBytes(), 0, buffer.length());
        if (memory != null && size / PROGRESS_BYTES < to.length() / PROGRESS_BYTES) {
            memory.onBodyMoved();
        }
        size = to.length();
        if (to.isBehind()) {
            request.pause();
        }
    }

    /** A body without a length may turn out to fit one object, and is then read back. */
    private void handOver(IncomingValue ended, Overflow to) {
        Uploaded value = ended.end();
        if (size > BucketTraits.MAX_PIECE_BYTES) {
            file = null;
            finish();
            to.large.accept(ended, value);
        } else if (grow(size)) {
            ended.read(0, size, size).onComplete(new Guard(request).handler(read -> {
                        boolean isWanted = !over;
                        finish();
                        if (isWanted && read.succeeded()) {
                            whole.accept(read.result().getFirst());
                        } else if (isWanted) {
                            refused.accept(new Refused(NO_ROOM));
                        }
                    }));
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
        if (!over && file != null && overflow != null) {
            handOver(file, overflow);
        } else if (!over) {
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
        if (file != null) {
            file.release();
            file = null;
        }
        if (memory != null) {
            memory.addToBodies(-chargedBytes);
        }
        chargedBytes = 0;
    }
}
