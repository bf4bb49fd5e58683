package dev.kvorum.server.http;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Operation;
import dev.kvorum.server.door.ReplySink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Carries out a write whose {@code If-Match} names several versions. The key's home (write coordinator) can compare
 * with only one of them. If it answers that the key has another version, and the header names that one too, the write
 * is sent again for that version. A version never returns once it is replaced, so each is tried at most once.
 */
final class AnyTag implements ReplySink {

    private final List<Long> left;
    private final Operation operation;
    private final BiConsumer<Operation, ReplySink> submit;
    private final ReplySink answer;

    /**
     * @param operation has the first of the tags as its condition
     */
    AnyTag(List<Long> tags, Operation operation, BiConsumer<Operation, ReplySink> submit, ReplySink answer) {
        this.left = new ArrayList<>(tags.subList(1, tags.size()));
        this.operation = operation;
        this.submit = submit;
        this.answer = answer;
    }

    @Override
    public void reply(ClientReply reply) {
        if (reply instanceof ClientReply.ConditionFailed failed
                && left.remove((Long) failed.object().digest())) {
            submit.accept(with(new Condition.Matches(failed.object().digest())), this);
        } else {
            answer.reply(reply);
        }
    }

    private Operation with(Condition condition) {
        return operation instanceof Operation.Put put
                ? new Operation.Put(put.kind(), put.contentType(), put.value(), put.expiry(), condition)
                : new Operation.Delete(condition);
    }
}
