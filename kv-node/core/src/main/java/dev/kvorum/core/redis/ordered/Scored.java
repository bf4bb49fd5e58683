package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import java.util.function.Consumer;

/** A member of a sorted set with its score. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Scored(byte[] member, double score) {

    /** Shows members, each with its score or without. */
    @FunctionalInterface
    interface Form {

        Form MEMBERS = (scored, list) -> list.add(Answer.bulk(scored.member));
        Form PAIRS = (scored, list) -> list.add(scored.pair());

        /** Pairs in RESP3; members and scores in turn in RESP2. */
        static Form withScores(Words words) {
            return words.protocol() == 3
                    ? PAIRS
                    : (scored, list) -> {
                        list.add(Answer.bulk(scored.member));
                        list.add(Answer.real(scored.score));
                    };
        }

        void add(Scored scored, AnswerList list);

        /** The answer with the members that the source gives to its sink. */
        default Answer of(Keyspace keyspace, Consumer<Consumer<Scored>> source) {
            AnswerList list = keyspace.answers();
            source.accept(scored -> add(scored, list));
            return list.array();
        }
    }

    Answer pair() {
        return Answer.array(Answer.bulk(member), Answer.real(score));
    }
}
