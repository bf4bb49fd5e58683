package dev.kvorum.core.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a comparison with Redis cannot show: chance, time, rounding and limits. */
class BeyondComparisonTest {

    private final MemoryRedis redis = MemoryRedis.led();

    @Test
    void popsTakeEachMemberOnce() {
        IntStream.range(0, 100).forEach(i -> redis.call("SADD", "s", "m" + i));
        assertThat(((Answer.Array) redis.call("SRANDMEMBER", "s", "-3000"))
                        .elements().stream().distinct())
                .hasSize(100);
        List<Answer> popped = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            popped.addAll(((Answer.Members) redis.call("SPOP", "s", "25")).elements());
        }
        assertThat(popped).hasSize(100).doesNotHaveDuplicates();
        assertThat(redis.call("EXISTS", "s")).isEqualTo(Answer.ZERO);
    }

    @Test
    void anExpirySurvivesChangesAndARename() {
        redis.call("SETEX", "a", "10", "0.1");
        redis.pass(4000);
        assertThat(redis.call("INCRBYFLOAT", "a", "0.2")).isEqualTo(Answer.bulk("0.3"));
        assertThat(redis.call("INCRBYFLOAT", "a", "0e-999999999")).isEqualTo(Answer.bulk("0.3"));
        redis.call("RENAME", "a", "b");
        assertThat(redis.call("TTL", "b")).isEqualTo(Answer.integer(6));
        redis.pass(6001);
        assertThat(redis.call("GET", "b")).isEqualTo(Answer.NIL);
    }

    @Test
    void theIdleTimeIsKnownOnlyJustAfterAWriteAndThereIsNoFrequency() {
        redis.call("SADD", "s", "a");
        redis.pass(999);
        assertThat(redis.call("OBJECT", "IDLETIME", "s")).isEqualTo(Answer.ZERO);
        redis.pass(1);
        redis.call("SMEMBERS", "s");
        assertThat(redis.call("OBJECT", "IDLETIME", "s").toString()).contains("idle time not tracked");
        assertThat(redis.exec(List.of(Words.of("SADD", "s", "b"), Words.of("OBJECT", "IDLETIME", "s"))))
                .isEqualTo(Answer.array(Answer.ONE, Answer.ZERO));
        assertThat(redis.call("OBJECT", "ENCODING", "s")).isEqualTo(Answer.bulk("hashtable"));
        assertThat(redis.call("OBJECT", "FREQ", "s").toString()).contains("access frequency not tracked");
        assertThat(redis.call("OBJECT", "HELP").toString()).contains("reads are not recorded");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            SETRANGE a 9223372036854775807 x,          maxPairBytes
            SETBIT a 4294967295 1,                     maxPairBytes
            BITFIELD a SET i64 #67108863 1,            maxPairBytes
            BITFIELD a GET i64 #9223372036854775807,   out of range
            INCRBYFLOAT n 1e999999999,                 not a valid float
            LCS a a,                                   work
            SRANDMEMBER s -9223372036854775807,        work
            SRANDMEMBER s -50000,                      work
            """)
    void hugeArgumentsAreRefused(String command, String reason) {
        redis.call("SET", "a", "x".repeat(9000));
        redis.call("SADD", "s", "x".repeat(9000));
        assertThat(redis.ask(command))
                .isInstanceOf(Answer.Failure.class)
                .asString()
                .contains(reason);
        assertThat(redis.call("STRLEN", "a")).isEqualTo(Answer.integer(9000));
    }

    @ParameterizedTest
    @CsvSource({"0.1", "-0", "3", "-inf", "1700000000.123", "1e+30", "1.5e-9", "0.000001", "1.7976931348623157e+308"})
    void doublesAreWrittenInTheirShortestForm(String text) {
        assertThat(Numbers.format(Words.of(text).real(0))).isEqualTo(text);
    }
}
