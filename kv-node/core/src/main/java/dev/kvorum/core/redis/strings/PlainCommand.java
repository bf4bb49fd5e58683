package dev.kvorum.core.redis.strings;

import dev.kvorum.core.redis.KeyShape;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * A command that is one plain operation on each of its keys, such as {@code SET} or {@code DEL}. Alone and in {@code
 * MULTI}, the server submits these operations instead of the words, which is faster and works at every feature level.
 * A script applies the same operations to its keyspace.
 */
public interface PlainCommand extends Spec.Body {

    /** Parses a command of the right arity. Throws {@link CommandError} if an argument is wrong. */
    Translation translate(Options arguments);

    /** Gives a lambda this type where a {@link Spec.Body} is expected. */
    static PlainCommand of(PlainCommand command) {
        return command;
    }

    @Override
    default Answer run(Keyspace keyspace, Words words) {
        Options arguments = Options.of(words, keyspace.nowMs());
        Translation translation = translate(arguments);
        if (translation.showsValue()) {
            keyspace.requireRead(words.get(1));
        }
        String error = translation.sizeError(arguments, keyspace.maxPairBytes());
        if (error != null) {
            throw new CommandError(error);
        }
        KeyShape shape = translation.shapeWithin(keyspace.maxPairBytes() - arguments.length(1));
        List<Answer> answers = new ArrayList<>();
        for (int key = 0; key < translation.keys(arguments); key++) {
            answers.add(
                    keyspace.apply(words.get(translation.place(key)), translation.operation(arguments, key), shape));
        }
        Total total = translation.total();
        return total == null ? answers.getFirst() : total.of(answers);
    }
}
