package dev.kvorum.core.redis.hashes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Ran;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the expired fields that a hash still stores mean for {@code WATCH}, and for the size of a round. */
class ExpiredFieldsTest {
    private MemoryRedis redis = MemoryRedis.led();

    @Test
    void watchHoldsWhileABacklogIsRemoved() {
        leaveBacklog();
        for (int turn = 0; turn < 3; turn++) {
            Watched watched = watch();
            assertThat(call("HGET h count")).isEqualTo(Answer.bulk(Integer.toString(turn)));
            redis.removeFields("h");
            redis.pass(10);
            assertThat(exec(watched)).isEqualTo(Ran.End.DONE);
        }
        assertThat(hasExpiredFields()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HSET h count 0", "HPERSIST h FIELDS 1 late", "HDEL h late", "EXPIRE h 900"})
    void changeBreaksAWatchDuringABacklog(String change) {
        leaveBacklog();
        Watched watched = watch();
        call(change);
        redis.removeFields("h");
        assertThat(exec(watched)).isEqualTo(Ran.End.WATCH_BROKEN);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 20})
    void expiryBreaksAWatchAfterAnyNumberOfRemovals(int steps) {
        leaveBacklog();
        Watched watched = watch();
        redis.pass(5_000);
        IntStream.range(0, steps).forEach(_ -> redis.removeFields("h"));
        assertThat(hasExpiredFields()).isEqualTo(steps < 20);
        assertThat(exec(watched)).isEqualTo(Ran.End.WATCH_BROKEN);
        assertThat(exec(watch())).isEqualTo(Ran.End.DONE);
    }

    /** In a quorum bucket the expiry leaves the object as it is. */
    @Test
    void expiryBreaksAWatchThatNoLeaderHasAnswered() {
        redis = MemoryRedis.quorum();
        call("HSET h count 0");
        call("HSETEX h PX 500 FIELDS 1 late 1");
        var watched = new Watched(redis.key("h"), stored().digest(), true, redis.nowMs());
        redis.pass(500);
        assertThat(exec(watched)).isEqualTo(Ran.End.WATCH_BROKEN);
    }

    @Test
    void hashesThatAReadWritesAgainCountAgainstTheLimitOfARun() {
        List<String> keys = IntStream.range(0, 200).mapToObj(at -> "h" + at).toList();
        for (String key : keys) {
            call("HSET " + key + " stays " + "x".repeat(7_000));
            call("HSETEX " + key + " PX 500 FIELDS 1 goes 1");
        }
        String exists = "EXISTS " + String.join(" ", keys);
        assertThat(call(exists)).isEqualTo(Answer.integer(200));
        redis.pass(500);
        // A leader would now repeat the request as a long program.
        assertThat(call(exists).toString()).contains("may change at most");
    }

    private void leaveBacklog() {
        call("HSET h count 0");
        call("HSETEX h PX 5000 FIELDS 1 late 1");
        call("HSETEX h EX 900 FIELDS 1 last 1");
        StringBuilder line = new StringBuilder("HSETEX h PX 500 FIELDS 1500");
        IntStream.range(0, 1_500).forEach(field -> line.append(" " + field + " " + "x".repeat(200)));
        assertThat(call(line.toString())).isEqualTo(Answer.ONE);
        redis.pass(1_000);
    }

    private KvObject stored() {
        return Objects.requireNonNull(redis.store.get(redis.key("h")));
    }

    private boolean hasExpiredFields() {
        return Objects.requireNonNull(stored().latest()).hasExpiredFields(redis.nowMs());
    }

    private Watched watch() {
        ClientReply read = redis.run(MemoryRedis.request(redis.key("h"), new Operation.Read()));
        return Watched.of(redis.key("h"), (ClientReply.Value) read);
    }

    private Ran.End exec(Watched watched) {
        var steps = List.of(redis.step(Words.of("HINCRBY", "h", "count", "1")));
        return ((Ran) redis.run(MemoryRedis.request(steps, List.of(watched)))).end();
    }

    private Answer call(String line) {
        return redis.call(line.split(" "));
    }
}
