package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** A member of a sorted set with its score. */
@SuppressWarnings("ArrayRecordComponent") // compared only by ORDER
public record Scored(byte[] member, double score) {

    /** Adding zero makes -0 equal to 0. */
    static final Comparator<Scored> ORDER = Comparator.<Scored>comparingDouble(scored -> scored.score + 0.0)
            .thenComparing(Scored::member, Arrays::compareUnsigned);

    Answer pair() {
        return Answer.array(Answer.bulk(member), Answer.real(score));
    }

    static Answer members(List<Scored> all) {
        return Answer.array(
                all.stream().map(scored -> Answer.bulk(scored.member)).toList());
    }

    static Answer pairs(List<Scored> all) {
        return Answer.array(all.stream().map(Scored::pair).toList());
    }

    /** Pairs in RESP3; members and scores in turn in RESP2. */
    static Answer withScores(List<Scored> all, Words words) {
        if (words.protocol() == 3) {
            return pairs(all);
        }
        List<Answer> flat = new ArrayList<>();
        all.forEach(scored -> Collections.addAll(flat, Answer.bulk(scored.member), Answer.real(scored.score)));
        return Answer.array(flat);
    }
}
