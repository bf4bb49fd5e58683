package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which requests the door makes of a pipeline in a bucket with {@code crossSlot}, and in which order. */
class CrossSlotOrderIT extends RespTalk {

    private static final Failed DOWN = Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "down");
    private static final Failed LARGE = Failed.notApplied(ErrorCode.VALUE_TOO_LARGE, "large");

    /** The order, the commands, how many requests begin at once, the keys or steps of each, and the last replies. */
    private static final String PIPELINES = """
            connection | HSET j f v; LPUSH q j; SET a 1; HLEN j | 1 | 1 1 1 1 | :1 :1 +OK :1
            connection | SET a 1; INCR b; INCR b; INCR c | 1 | 1 2 1 | :1 :2 :1
            connection | SET a 1; INCR b; INCR c; INCR d; INCR e; INCR a | 1 | 6 | :1 :2
            connection | MSET a 1 b 2; RENAME a c; MULTI; INCR b; INCR c; EXEC; DEL a b c | 1 | 2 7 | *2 :3 :2 :2
            connection | WATCH a b; SET b 1; MULTI; INCR c; EXEC; EXISTS b c | 2 | 1 1 1 3 2 | *-1 :1
            connection | SET a 1; KV.ONCE id DEL a b; DEL a b | 1 | 1 2 2 | :1 :0
            key | SET a 1; SET b 1; MSET c 1 d 1; INCR d | 3 | 2 1 1 1 | +OK :2
            key | SET a 1; SET b 1; MULTI; DEL c d; EXEC; MULTI; INCR e; EXEC; INCR f | 2 | 1 1 3 1 | *1 :1 :1
            key | RPUSH l a; SET a 7; SORT l BY x GET *; SET a 8 | 2 | 1 1 1 1 | *1 $1 7 +OK
            """;

    private final List<Integer> weights = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = PIPELINES)
    void waitingCommandsTravelTogetherWhereThatPays(
            String order, String commands, int atOnce, String requests, String replies) {
        use(order.equals("key") ? CrossSlot.ORDER_BY_KEY : CrossSlot.ORDER_BY_CONNECTION);
        failWhen(_ -> false, DOWN);
        assertThat(pipelined(commands, atOnce)).endsWith(replies);
        assertThat(weights).map(String::valueOf).containsExactly(requests.split(" ", -1));
    }

    @Test
    void keysThatSeveralCommandsNameCountOnce() {
        use(CrossSlot.ORDER_BY_CONNECTION);
        failWhen(_ -> false, DOWN);
        pipelined("SUNION a b" + ("; SUNION" + " b c d e f".repeat(10)).repeat(3), 1);
        assertThat(weights).containsExactly(2, 150);
    }

    @Test
    void aLoneCommandIsAPlainOperation() {
        use(CrossSlot.ORDER_BY_CONNECTION);
        says("SET a 1", "+OK\r\n");
        assertThat(Objects.requireNonNull(fixture.requests.last()).operation()).isInstanceOf(Operation.Put.class);
    }

    @Test
    void commandsThatAreTooLargeTogetherRunAlone() {
        use(CrossSlot.ORDER_BY_CONNECTION);
        failWhen(request -> request.operation().weight() > 2, LARGE);
        assertThat(pipelined("SET a 1; MSET b 1 c 1; INCR b; MULTI; INCR b; INCR c; EXEC", 1))
                .isEqualTo("+OK +OK :2 +OK +QUEUED +QUEUED *2 :3 :2");
    }

    @Test
    void noWriteTakesEffectBehindOneThatItsShardHasRefused() {
        use(CrossSlot.ORDER_BY_CONNECTION);
        failWhen(request -> request.key().bytes()[0] == 'j', DOWN);
        String behind = "-CLUSTERDOWN quorum_unavailable this command was not run,"
                + " because an earlier write of its pipeline has failed ";
        assertThat(pipelined("HSET j f v; LPUSH q j; LLEN q", 1)).endsWith("down " + behind + ":0");
        assertThat(replies("HSET j f v; LPUSH q j; PUBLISH news j; LLEN q")).endsWith(behind + behind + ":0");
        says("HSET j f v", "-CLUSTERDOWN quorum_unavailable down\r\n");
        says("LPUSH q j", ":1\r\n");
        assertThat(pipelined("HLEN j; INCR q; LPUSH q j", 1)).endsWith(":2");
    }

    @Test
    void aWriteThatHasWaitedInTheSocketFailsWithThoseBeforeIt() {
        use(CrossSlot.ORDER_BY_CONNECTION);
        failWhen(request -> request.key().bytes()[0] == 'j', DOWN);
        fixture.run(fixture.requests::hold);
        send("HSET j f v" + "; PING".repeat(settings.now().respPipelineDepth() - 2), 1);
        socket.send("LPUSH q j\r\nLLEN q\r\n");
        fixture.run(fixture.requests::release);
        socket.readThrough(":-2\r\n");
        assertThat(socket.readThrough("\r\n")).contains("an earlier write of its pipeline has failed");
    }

    @Test
    void aClientThatAwaitsEachReplyCanWriteAgainAlthoughItsSocketWasPaused() {
        use(CrossSlot.ORDER_BY_CONNECTION);
        failWhen(request -> request.key().bytes()[0] == 'j', DOWN);
        says("DBSIZE", ":0\r\n");
        says("HSET j f v", "-CLUSTERDOWN quorum_unavailable down\r\n");
        says("LPUSH q j", ":1\r\n");
    }

    @Test
    void noWriteTakesEffectBehindABlockingMoveThatHasFailed() {
        use(CrossSlot.ORDER_BY_CONNECTION);
        failWhen(request -> request.key().bytes()[0] == 'j', Failed.notApplied(ErrorCode.STORAGE_FULL, "full"));
        fixture.run(fixture.requests::hold);
        socket.send("BLMOVE j k LEFT LEFT 0\r\nLPUSH q k\r\n");
        fixture.waitUntilHeld(1);
        socket.send("LPUSH q l\r\nLLEN q\r\nPING\r\n");
        fixture.run(fixture.requests::release);
        assertThat(socket.readThrough("+PONG\r\n")).endsWith("its pipeline has failed\r\n:0\r\n+PONG\r\n");
    }

    @Test
    void theOrderMayChangeWhileCommandsWait() {
        use(CrossSlot.ORDER_BY_CONNECTION);
        fixture.run(fixture.requests::hold);
        send("SET a 1; SET b 1", 1);
        use(CrossSlot.ORDER_BY_KEY);
        socket.send("INCR b\r\nKV.BUCKET orders TTL other\r\n");
        fixture.waitUntilHeld(3);
        fixture.run(fixture.requests::release);
        assertThat(socket.readThrough(":-2\r\n") + socket.readThrough(":-2\r\n"))
                .contains(":2\r\n");
    }

    @Test
    void aLongReadRunsInPartsOnlyIfItProvesTooLarge() {
        use(CrossSlot.ORDER_BY_CONNECTION);
        says("SET b 1", "+OK\r\n");
        failWhen(_ -> false, LARGE);
        String reply = "*1200" + " $-1 $1 1".repeat(600);
        assertThat(replies("MGET" + " a b".repeat(600))).isEqualTo(reply);
        failWhen(request -> request.operation().weight() > 1_000, LARGE);
        assertThat(replies("MGET" + " a b".repeat(600) + "; INCR b")).isEqualTo(reply + " :2");
        assertThat(weights).containsExactly(1_200, 1_200, 1_000, 200, 1);
    }

    private void use(CrossSlot order) {
        fixture.node.defaultBucket(
                BucketSettings.led("default").with(new BucketTraits(false, false, 20_000, false).with(order)));
        fixture.run(fixture.requests::crossSlots);
    }

    private void failWhen(Predicate<ClientRequest> fails, Failed failure) {
        fixture.run(() -> fixture.requests.failWhen(request -> {
            if (request.key().baseBucket() == 0) {
                weights.add(request.operation().weight());
            }
            return fails.test(request) ? failure : null;
        }));
    }

    private String pipelined(String commands, int begunAtOnce) {
        fixture.run(fixture.requests::hold);
        send(commands, begunAtOnce);
        fixture.run(fixture.requests::release);
        return socket.readThrough(":-2\r\n").replace("\r\n", " ").replace(" :-2 ", "");
    }

    /** A last command in another bucket shows that all are read. */
    private void send(String commands, int begunAtOnce) {
        socket.send((commands + "; KV.BUCKET orders TTL end; ").replace("; ", "\r\n"));
        fixture.waitUntilHeld(begunAtOnce + 1);
    }
}
