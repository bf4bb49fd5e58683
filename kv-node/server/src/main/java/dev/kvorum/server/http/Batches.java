package dev.kvorum.server.http;

import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.json.InvalidJson;
import dev.kvorum.server.json.JsonDocument;
import dev.kvorum.server.metrics.RequestMeter;
import dev.kvorum.server.value.Options;
import dev.kvorum.server.value.TransactionKeys;
import dev.kvorum.server.value.ValueText;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.BodyReader;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** {@code POST /v1/buckets/{bucket}/batch}. No operation begins unless all are well-formed and allowed. */
record Batches(Requests requests, RequestMeter meter, DoorSettings config) {

    static final int MAX_BODY_BYTES = 2 << 20;

    private static final int MAX_OPERATIONS = 1_000;

    /** What the head of a request has said, and whose rate its operations count against. */
    private record Head(Permit permit, ValueText.Form form, Options options, IntConsumer account) {}

    void handle(HttpServerRequest request, Permit permit, Query query) {
        CurrentRing.Bucket bucket = permit.anyPart();
        ValueText.Form form = ValueText.Form.of(query);
        KeyHeaders.refuseInBatch(request);
        Options options =
                KeyQuery.of(query, permit.founded(), bucket).withIdOf(permit.principal(), KeyHeaders.id(request));
        Head head = new Head(permit, form, options, permit.principal().visitor().account());
        BodyReader.read(
                request, MAX_BODY_BYTES, body -> onBody(request, head, body), refused -> refuse(request, refused));
    }

    private void onBody(HttpServerRequest request, Head head, byte[] body) {
        try {
            begin(request, head, new BatchFields(body));
        } catch (InvalidJson invalid) {
            refuse(request, Refused.badRequest(invalid.detail()));
        } catch (Refused refused) {
            refuse(request, refused);
        }
    }

    private void begin(HttpServerRequest request, Head head, BatchFields fields) {
        boolean isAtomic = fields.flag("atomic");
        byte[] operations = fields.json("operations");
        fields.end("a batch");
        if (operations == null) {
            throw Refused.badRequest("field operations is missing");
        }
        if (!isAtomic && head.options().id() != null) {
            throw Refused.badRequest("Idempotency-Key is for an atomic batch; give each write an idempotencyKey");
        }
        List<byte[]> each = JsonDocument.elements(operations, "operations", MAX_OPERATIONS);
        head.account().accept(each.size() - 1);
        List<BatchItem> items = items(each, head.permit(), isAtomic ? Options.NONE : head.options());
        BatchExchange exchange = new BatchExchange(request, this, items, head.form());
        if (isAtomic && !items.isEmpty()) {
            exchange.runAtOnce(program(items), head.options());
        } else {
            exchange.runEach();
        }
    }

    private static List<BatchItem> items(List<byte[]> operations, Permit permit, Options options) {
        List<BatchItem> items = new ArrayList<>();
        try {
            operations.forEach(json -> items.add(BatchItem.of(json, permit, options)));
        } catch (Refused refused) {
            throw new Refused(refused.problem().in("operations[" + items.size() + "]"));
        }
        return items;
    }

    private static Operation.Program program(List<BatchItem> items) {
        if (!items.stream().allMatch(item -> item.options().equals(Options.NONE))) {
            throw Refused.badRequest("an operation of an atomic batch has neither context nor idempotencyKey;"
                    + " use ifMatch, and the header Idempotency-Key");
        }
        List<Step> steps = items.stream()
                .map(item -> new Step(item.target().named(), item.operation()))
                .toList();
        steps.forEach(new TransactionKeys(items.getFirst().target().bucket())::add);
        return new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.ABORT);
    }

    private void refuse(HttpServerRequest request, Refused refused) {
        meter.refused(refused.problem().code() + " " + refused.problem().detail());
        Answers.problem(request, refused.problem());
    }
}
