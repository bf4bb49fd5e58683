package dev.kvorum.core.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DatabaseCommandsTest {

    private final MemoryRedis redis = new MemoryRedis(Host.of(BucketSettings.redis("redis")));

    @Test
    void aPagedListMovesWithItsExpiryAndItsCopyHasPagesOfItsOwn() {
        IntStream.range(0, 100).forEach(n -> redis.call("RPUSH", "jobs", n + "x".repeat(500)));
        redis.call("PEXPIRE", "jobs", "5000");

        assertThat(redis.call("MOVE", "jobs", "15")).isEqualTo(Answer.ONE);
        assertThat(redis.call("EXISTS", "jobs")).isEqualTo(Answer.ZERO);
        redis.database = 15;
        assertThat(redis.call("COPY", "jobs", "jobs", "DB", "3")).isEqualTo(Answer.ONE);
        redis.call("LTRIM", "jobs", "0", "0");
        redis.database = 3;

        assertThat(redis.call("LREM", "jobs", "0", 99 + "x".repeat(500))).isEqualTo(Answer.ONE);
        assertThat(redis.call("LLEN", "jobs")).isEqualTo(Answer.integer(99));
        assertThat(redis.call("PTTL", "jobs")).isEqualTo(Answer.integer(5_000));
        assertThat(redis.notices)
                .filteredOn(Notice.Event.class::isInstance)
                .map(notice -> ((Notice.Event) notice).name()
                        + ((Notice.Event) notice).key().database())
                .containsSubsequence("move_from0", "move_to15", "copy_to3");
    }

    @Test
    void aKeyInTheOtherDatabaseStaysUnlessItIsToBeReplaced() {
        redis.call("SET", "k", "first");
        redis.call("COPY", "k", "k", "DB", "1");
        redis.call("SET", "k", "second!");

        assertThat(redis.call("MOVE", "k", "1")).isEqualTo(Answer.ZERO);
        assertThat(redis.call("MOVE", "absent", "1")).isEqualTo(Answer.ZERO);
        assertThat(redis.call("COPY", "k", "k", "DB", "1")).isEqualTo(Answer.ZERO);
        assertThat(redis.call("COPY", "k", "k", "DB", "1", "REPLACE")).isEqualTo(Answer.ONE);
        redis.database = 1;
        assertThat(redis.call("STRLEN", "k")).isEqualTo(Answer.integer(7));
    }

    @Test
    void eachStepOfAProgramRunsInTheDatabaseOfItsKey() {
        var first = redis.step(Words.of("RPUSH", "l", "a", "b"));
        redis.database = 2;
        var second = redis.step(Words.of("RPUSH", "l", "c"));

        assertThat(MemoryRedis.answer(redis.run(MemoryRedis.request(List.of(first, second, first), List.of()))))
                .isEqualTo(Answer.array(Answer.integer(2), Answer.ONE, Answer.integer(4)));
    }

    @Test
    void anotherKindOfBucketAcceptsOnlyItsOwnNumber() {
        assertThat(MemoryRedis.quorum().call("SELECT", "0")).isEqualTo(Answer.OK);
        var third = new MemoryRedis(Host.of(BucketSettings.led("jobs").withDatabase(3)));
        assertThat(third.call("SELECT", "3")).isEqualTo(Answer.OK);
        assertThat(third.call("SELECT", "0").toString()).contains("not allowed");
    }

    @Test
    void aWrongDatabaseOrAnotherKindOfBucketIsAnError() {
        assertThat(redis.call("MOVE", "k", "0").toString()).contains("are the same");
        assertThat(redis.call("MOVE", "k", "16").toString()).contains("out of range");
        assertThat(redis.call("COPY", "k", "l", "DB", "-1").toString()).contains("out of range");
        assertThat(redis.call("COPY", "k", "l", "DB").toString()).contains("syntax");
        assertThat(MemoryRedis.led().call("MOVE", "k", "1").toString()).contains("copy the keys");
        assertThat(MemoryRedis.led().call("SELECT", "1").toString()).contains("a new bucket", "copy the keys");
    }
}
