package dev.kvorum.server.http;

import dev.kvorum.server.json.Problem;
import dev.kvorum.server.value.Download;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Guard;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/** Sends a string in chunks as the body of an answer, as fast as the client takes it. */
record LargeAnswer(HttpServerRequest request, String contentType, long length, Download download) {

    void send() {
        if (request.method().equals(HttpMethod.HEAD)) {
            begin().end();
        } else {
            sendNext();
        }
    }

    private HttpServerResponse begin() {
        HttpServerResponse response = request.response();
        return response.headWritten()
                ? response
                : response.putHeader(HttpHeaders.CONTENT_TYPE, contentType)
                        .putHeader(HttpHeaders.CONTENT_LENGTH, Long.toString(length));
    }

    private void sendNext() {
        download.next()
                .compose(part -> {
                    begin();
                    return Answers.part(request, Buffer.buffer(part));
                })
                .onFailure(this::fail)
                .onSuccess(_ -> new Guard(request).run(this::onSent));
    }

    private void onSent() {
        if (download.hasNext()) {
            sendNext();
        } else {
            download.close();
            request.response().end();
        }
    }

    /** A body that ends before its length tells the client that it is incomplete. */
    private void fail(Throwable failure) {
        download.close();
        HttpServerResponse response = request.response();
        if (response.headWritten() || response.closed()) {
            response.reset();
        } else {
            response.headers().remove(HttpHeaders.ETAG).remove("Kvorum-Context");
            Answers.problem(request, Problem.of(Download.failureOf(failure)));
        }
    }
}
