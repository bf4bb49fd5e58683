package dev.kvorum.server.http;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Operation;
import dev.kvorum.server.door.ReplySink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Carries out a conditional write whose {@code If-Match} header lists several ETags, although the home can check only
 * one. The write is first sent with the first ETag. If the condition fails and the key's current ETag is also in the
 * list, the write is sent again with that one. A replaced version never comes back, so each ETag is tried at most once.
 */
final class AnyTag implements ReplySink {

    private final List<Long> left;
    private final Operation operation;
    private final BiConsumer<Operation, ReplySink> submit;
    private final ReplySink answer;

    /**
     * Creates the reply handler for a write whose {@code If-Match} header lists several ETags. The caller submits the
     * write with the first ETag. The handler submits it again if the key turns out to have another of the listed ones.
     *
     * @param operation the write, with the first of the ETags in {@code tags} as its condition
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
