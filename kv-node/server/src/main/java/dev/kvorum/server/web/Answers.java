package dev.kvorum.server.web;

import dev.kvorum.server.json.Problem;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/** Sends complete HTTP answers. {@link #json} and {@link #problem} never throw, so any callback may call them. */
public final class Answers {

    private static final String JSON = "application/json";

    /** An answer up to this size is not sent in pieces, and is rarely refused. */
    private static final int SMALL_BYTES = 16 << 10;

    private Answers() {}

    public static void json(HttpServerRequest request, byte[] document) {
        new Guard(request).run(() -> send(request, 200, JSON, document));
    }

    public static void problem(HttpServerRequest request, Problem problem) {
        new Guard(request).run(() -> sendProblem(request, problem));
    }

    private static void sendProblem(HttpServerRequest request, Problem problem) {
        if (problem.retryAfterMs() > 0) {
            request.response()
                    .putHeader(HttpHeaders.RETRY_AFTER, Integer.toString((problem.retryAfterMs() + 999) / 1_000));
        }
        send(request, problem.status(), Problem.CONTENT_TYPE, problem.toBytes());
    }

    /** Sends a body; for a HEAD request only its length. */
    public static void send(HttpServerRequest request, int status, CharSequence contentType, byte[] body) {
        HttpServerResponse response = request.response();
        if (response.ended() || response.closed()) {
            return;
        }
        WebMemory memory = body.length > WebMemory.MESSAGE_BYTES ? WebMemory.of(request) : null;
        boolean isLarge = body.length > SMALL_BYTES;
        if (memory != null
                && status < 400
                && request.method().equals(HttpMethod.GET)
                && (isLarge ? !memory.hasRoomForAnswer() : memory.takesOnlyWrites())) {
            response.headers().remove(HttpHeaders.ETAG).remove("Kvorum-Context");
            sendProblem(request, BodyReader.NO_ROOM);
            return;
        }
        response.setStatusCode(status).putHeader(HttpHeaders.CONTENT_TYPE, contentType);
        response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length));
        if (request.method().equals(HttpMethod.HEAD)) {
            charge(request, response.end(), 0);
        } else if (memory != null && isLarge && body.length > memory.pieceBytes()) {
            Promise<Void> sent = Promise.promise();
            memory.awaitSent(request.method(), sent.future(), body.length);
            sendPieces(response, memory, body, 0, sent);
        } else {
            charge(request, response.end(Buffer.buffer(body)), body.length);
        }
    }

    private static void sendPieces(
            HttpServerResponse response, WebMemory memory, byte[] body, int from, Promise<Void> sent) {
        if (response.closed()) {
            sent.complete();
            return;
        }
        int length = Math.min(body.length - from, memory.pieceBytes());
        Buffer piece = Buffer.buffer(length).appendBytes(body, from, length);
        if (from + length == body.length) {
            response.end(piece).onComplete(sent);
        } else {
            // A write may complete at once, so a direct call could overflow the stack.
            response.write(piece)
                    .onFailure(sent::fail)
                    .onSuccess(taken -> memory.later(() -> sendPieces(response, memory, body, from + length, sent)));
        }
        memory.onPiece();
    }

    public static void empty(HttpServerRequest request, int status) {
        HttpServerResponse response = request.response();
        if (!response.ended() && !response.closed()) {
            charge(request, response.setStatusCode(status).end(), 0);
        }
    }

    /** Sends a part of an answer that goes on. Completes when the socket has taken it. */
    public static Future<Void> part(HttpServerRequest request, Buffer bytes) {
        Future<Void> sent = request.response().write(bytes);
        charge(request, sent, bytes.length());
        return sent;
    }

    private static void charge(HttpServerRequest request, Future<Void> sent, int bodyBytes) {
        WebMemory memory = sent.isComplete() ? null : WebMemory.of(request);
        if (memory != null) {
            memory.awaitSent(request.method(), sent, bodyBytes);
        }
    }
}
