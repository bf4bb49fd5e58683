package dev.kvorum.client;

import dev.kvorum.client.Parameters.Option;
import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.route.Command;
import dev.kvorum.client.route.Once;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Steps for {@link Bucket#commit}, on keys of one slot: give them the same tag, as in {@code {ann}:cash} and {@code
 * {ann}:savings}, unless the bucket has {@code crossSlot} or {@code oneSlot}. Each step sees the earlier ones. Its
 * options may hold a condition and a time to live. Immutable.
 */
public final class Transaction {

    private static final int MAX_STEPS = 1_000;

    private final List<Step> steps;
    private final @Nullable Once ownId;

    private record Step(Key key, @Nullable Value value, JsonObject operation) {}

    private Transaction(List<Step> steps, @Nullable Once ownId) {
        this.steps = steps;
        this.ownId = ownId;
    }

    public static Transaction empty() {
        return new Transaction(List.of(), null);
    }

    public Transaction get(Key key) {
        return with("get", key, null, Parameters.NONE);
    }

    public Transaction put(Key key, Value value) {
        return put(key, value, WriteOptions.defaults());
    }

    public Transaction put(Key key, Value value, WriteOptions options) {
        return with("put", key, value, ofStep(key, options).with(Option.TYPE, value.contentType()));
    }

    public Transaction delete(Key key) {
        return delete(key, WriteOptions.defaults());
    }

    public Transaction delete(Key key, WriteOptions options) {
        return with("delete", key, null, ofStep(key, options));
    }

    /** See {@link WriteOptions#withIdempotencyKey}. Without this, the client makes a key for its own retries. */
    public Transaction withIdempotencyKey(String id) {
        return new Transaction(steps, Checks.ownId(id));
    }

    @Nullable
    KvorumException refusal() {
        for (Step step : steps) {
            KvorumException refusal = Checks.refusal(step.key, step.value == null ? 0 : step.value.shared().length);
            if (refusal != null) {
                return refusal;
            }
        }
        return steps.isEmpty() ? KvorumException.notApplied(ErrorCode.BAD_REQUEST, "the transaction is empty") : null;
    }

    Command command(String bucket, String path) {
        JsonArray operations = new JsonArray(steps.stream().map(Step::operation).toList());
        boolean onlyReads =
                steps.stream().allMatch(step -> step.operation.getString("op").equals("get"));
        Request request = new Request.Http(
                onlyReads ? Request.Purpose.READ : Request.Purpose.WRITE,
                HttpMethod.POST,
                path + "?values=base64",
                Map.of("content-type", "application/json"),
                JsonObject.of("atomic", true, "operations", operations)
                        .toBuffer()
                        .getBytes());
        Key first = steps.get(0).key;
        Once once = ownId == null ? first.numbered() : ownId;
        return new Command(first.home(bucket), request, null, onlyReads ? Once.NONE : once);
    }

    List<KeyState> results(Reply reply) {
        JsonArray results = new JsonObject(Buffer.buffer(((Reply.Http) reply).body())).getJsonArray("results");
        List<KeyState> states = new ArrayList<>();
        for (Step step : steps) {
            KeyState told = KeyState.of(results.getJsonObject(states.size()));
            Optional<Value> value = Optional.ofNullable(step.value).or(told::value);
            states.add(new KeyState(step.key, value, value.isEmpty() ? "" : told.etag(), told.revision()));
        }
        return List.copyOf(states);
    }

    private static Parameters ofStep(Key key, WriteOptions options) {
        if (options.once(key) instanceof Once.Own) {
            throw new IllegalArgumentException("give the idempotency key to the transaction, not to a step");
        }
        return options.parameters;
    }

    private Transaction with(String op, Key key, @Nullable Value value, Parameters parameters) {
        Checks.range("the number of steps", steps.size() + 1, MAX_STEPS);
        Base64.Encoder base64 = Base64.getEncoder();
        JsonObject operation = JsonObject.of("op", op, "keyBase64", base64.encodeToString(key.shared()));
        if (value != null) {
            operation.put("valueBase64", base64.encodeToString(value.bytes()));
        }
        List<Step> longer = new ArrayList<>(steps);
        longer.add(new Step(key, value, parameters.addTo(operation)));
        return new Transaction(longer, ownId);
    }
}
