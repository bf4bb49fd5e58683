package dev.kvorum.core.redis.strings;

import dev.kvorum.core.redis.KeyShape;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import java.util.List;
import java.util.stream.IntStream;

/** How the answers for the keys of a {@link PlainCommand} are combined into one. */
public enum Total {
    /** For {@code MGET}: a list with the string of each key, or nil. */
    VALUES,
    /** For {@code EXISTS} and {@code DEL}: how many of the keys have a value, or had one until deleted. */
    LIVE,
    /** For {@code MSET}: OK once the values of all keys are written. */
    OK;

    /** Gives the answer for one of the keys. */
    public KeyShape shape() {
        return switch (this) {
            case VALUES -> (newest, _, _) -> StoredString.answer(newest);
            case LIVE ->
                (newest, _, result) -> (result != null ? result.existed() : newest != null) ? Answer.ONE : Answer.ZERO;
            case OK -> KeyShape.OK_IF_MET;
        };
    }

    /** The answer when all replies are at hand, and none is a failure. */
    public Answer ofReplies(List<Step> steps, List<ClientReply> replies) {
        return of(IntStream.range(0, steps.size())
                .mapToObj(at -> StoredString.at(steps.get(at).key(), shape().of(replies.get(at))))
                .toList());
    }

    Answer of(List<Answer> answers) {
        return switch (this) {
            case VALUES -> Answer.array(answers);
            case LIVE ->
                Answer.integer(answers.stream().filter(Answer.ONE::equals).count());
            case OK -> Answer.OK;
        };
    }
}
