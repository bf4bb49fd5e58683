package dev.kvorum.server.admin;

import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.server.config.InvalidConfiguration;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.ClusterControl;
import dev.kvorum.server.door.ClusterControl.Founding;
import dev.kvorum.server.door.ClusterControl.Recovery;
import dev.kvorum.server.door.RespConnections;
import dev.kvorum.server.door.RestoreControl;
import dev.kvorum.server.json.BootstrapJson;
import dev.kvorum.server.json.CommandJson;
import dev.kvorum.server.json.InvalidJson;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.json.RestoreJson;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.BodyReader;
import dev.kvorum.server.web.Guard;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;
import java.util.function.Consumer;

/** Handles the admin requests that this node carries out by itself, without a decision of the authority. */
record NodeRequests(ClusterControl control, AuthorityControl authority, NodeDocuments documents, RespConnections resp) {

    private static final int MAX_BODY_BYTES = 65_536;
    private static final int MAX_DOCUMENT_BYTES = 1_048_576;

    void changeSettings(HttpServerRequest request) {
        readJson(request, MAX_BODY_BYTES, body -> {
            try {
                control.change(CommandJson.settings(body));
                Answers.json(request, documents.settings());
            } catch (InvalidConfiguration invalid) {
                Answers.problem(request, Problem.badRequest(String.valueOf(invalid.getMessage())));
            }
        });
    }

    void found(HttpServerRequest request) {
        readJson(
                request,
                MAX_DOCUMENT_BYTES,
                body -> control.found(BootstrapJson.read(body))
                        .onSuccess(new Guard(request).handler(founding -> answer(request, founding)))
                        .onFailure(failure -> failed(
                                request, "storage_failed", "the bootstrap document could not be stored: " + failure)));
    }

    void search(HttpServerRequest request) {
        readJson(request, MAX_BODY_BYTES, body -> {
            var asked = RestoreJson.search(body);
            restore(request, empty -> empty.search(asked.name(), asked.request()));
        });
    }

    void load(HttpServerRequest request) {
        readJson(request, MAX_DOCUMENT_BYTES, body -> {
            var asked = RestoreJson.load(body);
            restore(request, empty -> empty.load(asked.name(), asked.request()));
        });
    }

    private void restore(HttpServerRequest request, Consumer<RestoreControl> order) {
        RestoreControl empty = authority.restoring();
        if (empty != null) {
            order.accept(empty);
            Answers.json(
                    request,
                    NodeDocuments.restore(empty.status(), new JsonText()).toBytes());
        } else if (authority.authority().state().isFounded()) {
            Answers.problem(
                    request,
                    Problem.of(
                            409,
                            "cluster_conflict",
                            "this node already belongs to a cluster; only an empty node can load a backup"));
        } else {
            Answers.problem(
                    request, StatusRequests.starting("this node is starting; only an empty one loads a backup"));
        }
    }

    void drain(HttpServerRequest request) {
        control.drain()
                .onSuccess(done -> Answers.json(request, JsonText.utf8("{\"status\":\"drained\"}")))
                .onFailure(failure -> failed(request, "drain_failed", String.valueOf(failure)));
    }

    void closeConnections(HttpServerRequest request) {
        readJson(request, MAX_BODY_BYTES, body -> {
            Future<RespConnections.Report> closing = resp.close(CommandJson.closeOrder(body));
            if (closing == null) {
                Answers.problem(
                        request,
                        Problem.of(409, "change_running", "this node is still closing connections; wait for that"));
            } else {
                // The report comes on the event loop that finishes last.
                Workers.resultOf(closing.toCompletionStage(), Objects.requireNonNull(Vertx.currentContext()))
                        .onSuccess(new Guard(request).handler(report -> answer(request, report)));
            }
        });
    }

    /** Rebuilds the authority when most of its voters are lost for good. */
    void recover(HttpServerRequest request) {
        readJson(request, MAX_BODY_BYTES, body -> {
            CommandJson.Recover asked = CommandJson.recover(body);
            control.recover(asked.clusterId(), asked.generation())
                    .onSuccess(new Guard(request).handler(recovery -> answer(request, recovery)))
                    .onFailure(failure ->
                            failed(request, "storage_failed", "the recovery could not be stored: " + failure));
        });
    }

    /** Reads the body and hands it to {@code work}. Answers 400 if that throws {@link InvalidJson}. */
    static void readJson(HttpServerRequest request, int mostBytes, Consumer<byte[]> work) {
        BodyReader.read(
                request,
                mostBytes,
                body -> {
                    try {
                        work.accept(body);
                    } catch (InvalidJson invalid) {
                        Answers.problem(request, Problem.badRequest(invalid.detail()));
                    }
                },
                refused -> Answers.problem(request, refused.problem()));
    }

    private static void answer(HttpServerRequest request, Founding founding) {
        switch (founding) {
            case Founding.Accepted(Ring ring) -> {
                JsonText json = new JsonText().beginObject();
                json.field("clusterId", ring.clusterId());
                json.field("epoch", ring.epoch());
                json.field("ringHash", ring.hashText());
                Answers.json(request, json.endObject().toBytes());
            }
            case Founding.Conflict(String detail) ->
                Answers.problem(request, Problem.of(409, "cluster_conflict", detail));
            case Founding.ForeignNode(String detail) ->
                Answers.problem(request, Problem.of(409, "foreign_node", detail));
            case Founding.Refused(String detail) -> Answers.problem(request, StatusRequests.starting(detail));
        }
    }

    private static void answer(HttpServerRequest request, Recovery recovery) {
        switch (recovery) {
            case Recovery.Begun(long generation, long applied) -> {
                JsonText json = new JsonText().beginObject();
                json.field("generation", generation);
                json.field("applied", applied);
                Answers.json(request, json.endObject().toBytes());
            }
            case Recovery.Refused(String detail) ->
                Answers.problem(request, Problem.of(409, "recovery_refused", detail));
        }
    }

    private static void answer(HttpServerRequest request, RespConnections.Report report) {
        JsonText json = new JsonText().beginObject();
        json.field("connections", report.connections());
        json.field("clusterClients", report.clusterClients());
        json.field("closed", report.closed());
        json.field("busy", report.busy());
        Answers.json(request, json.endObject().toBytes());
    }

    private static void failed(HttpServerRequest request, String code, String detail) {
        Answers.problem(request, new Problem(500, code, detail, Outcome.UNKNOWN, 0));
    }
}
