package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.door.FakeUsers;
import dev.kvorum.server.door.RawSocket;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules C1 to C3 and C6 of a connection, through a real socket and parser in front of a fake store. */
class ConnectionIT extends RespTalk {
    private static final Failed FULL = Failed.notApplied(ErrorCode.BUCKET_FULL, "full");
    private static final String BEHIND = "an earlier write of its pipeline has failed\r\n";
    private static final String JOB = "x".repeat(8_000);
    private static final String BULK = "$8000\r\n" + JOB + "\r\n";

    @AutoClose
    private final RawSocket other = new RawSocket(port);

    @BeforeEach
    void useRedisBucket() {
        fixture.node.defaultBucket(BucketSettings.redis("default"));
        fixture.node.raiseFeatureLevel();
        assertThat(ask(socket, "PING") + ask(other, "PING")).isEqualTo("+PONG\r\n+PONG\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LPOP q 40", "MULTI\r\nLRANGE q 0 -1\r\nDEL q\r\nEXEC", "BLMPOP 0 1 q LEFT COUNT 40"})
    void aWriteGetsItsReplyAlthoughOthersHaveTakenAllMemory(String take) {
        for (int job = 0; job < 40; job++) {
            ask(other, "RPUSH q " + JOB);
        }
        fixture.run(() -> fixture.requests.failWhen(request -> {
            if (!request.operation().onlyReads()) {
                settings.budget().clients().add(settings.budget().clients().mostBytes());
            }
            return null;
        }));

        assertThat(socket.send(take + "\r\n").endSending().readAll().contains(BULK.repeat(40)))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RPUSH q 1",
                "MSET q 1 r 2",
                "DEL k",
                "FLUSHDB",
                "PUBLISH q 1",
                "BLPOP l 0",
                "SELECT 1\r\nSET q 1",
                "MULTI\r\nRPUSH q 1\r\nEXEC"
            })
    void noWriteRunsBehindOneThatAFullBucketHasRefused(String write) {
        ask(socket, "RPUSH l 1");
        refuseJobs();

        assertThat(socket.send("HSET job f v\r\n" + write + "\r\nLLEN l\r\nPING\r\n")
                        .readThrough("+PONG\r\n"))
                .startsWith("-OOM")
                .contains(BEHIND);
        assertThat(ask(socket, "RPUSH q 1")).as("the next pipeline").isEqualTo(":1\r\n");
    }

    @Test
    void aCommandThatHadBegunToArriveFailsHoweverLateItEnds() {
        refuseJobs();

        assertThat(socket.send("HSET job f v\r\nRPUSH q").readThrough("\r\n")).startsWith("-OOM");
        assertThat(socket.isSilentFor(1_100)).isTrue();
        assertThat(ask(socket, " 1")).endsWith(BEHIND);
    }

    @Test
    void aPipelineThatEndsInALargeCommandCanBeRepeatedAtOnce() {
        refuseJobs();
        String large = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$500000\r\n" + "x".repeat(500_000) + "\r\n";

        assertThat(socket.send("HSET job f v\r\n" + large).readThrough(BEHIND)).startsWith("-OOM");
        assertThat(ask(socket, "SET k v")).isEqualTo("+OK\r\n");
    }

    @Test
    void noWriteRunsBehindOneForWhichTheParserHadNoMemory() {
        settings.budget().clients().add(settings.budget().clients().mostBytes() / 5 * 4);
        socket.send("*3\r\n$3\r\nSET\r\n$3\r\njob\r\n$2000000\r\n" + "x".repeat(2_000_000) + "\r\nRPUSH q 1\r\n");

        assertThat(socket.endSending().readAll()).startsWith("-BUSY").endsWith(BEHIND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MULTI\r\nINCR n\r\nEXEC\r\n", "KV.ONCE id INCR n\r\nSET n 7\r\n", "INCR n\r\nFLUSHDB\r\n"})
    void clientKillAnswersWhenNothingIsInFlightAndTheRestNeverRuns(String commands) {
        String kill = "CLIENT KILL ID " + ask(socket, "CLIENT ID").substring(1);
        fixture.run(fixture.requests::hold);
        socket.send(commands.repeat(5));
        fixture.waitUntilHeld(1);

        other.send(kill);
        assertThat(socket.readUntilGone()).isTrue();
        try (var third = new RawSocket(port)) {
            assertThat(third.send(kill).isSilentFor(50))
                    .as("a second kill waits too")
                    .isTrue();
            assertThat(other.isSilentFor(1)).isTrue();
            fixture.run(fixture.requests::release);
            assertThat(other.read(4) + third.read(4)).isEqualTo(":1\r\n:0\r\n");
        }
        assertThat(ask(other, "INCR n")).isEqualTo(":2\r\n");
    }

    @Test
    void clientKillReportsAWriteWhoseOutcomeIsUnknown() {
        String kill = "CLIENT KILL ID " + ask(socket, "CLIENT ID").substring(1);
        fixture.run(() -> fixture.requests.failWhen(_ -> Failed.unknown(ErrorCode.TIMEOUT, "late")));
        fixture.run(fixture.requests::hold);
        socket.send("INCR n\r\n");
        fixture.waitUntilHeld(1);

        other.send(kill);
        assertThat(socket.readUntilGone()).isTrue();
        fixture.run(fixture.requests::release);

        assertThat(other.readThrough("\r\n")).startsWith("-TIMEOUT").contains("unknown");
    }

    @Test
    void theWaitingCommandsOfADeletedUserNeverRun() {
        fixture.node.users(FakeUsers.of(FakeUsers.user("shop", "default")));
        ask(socket, "AUTH " + FakeUsers.password("shop"));
        fixture.run(fixture.requests::hold);
        socket.send("MULTI\r\nINCR n\r\nEXEC\r\n".repeat(5));
        fixture.waitUntilHeld(1);

        fixture.node.users(Users.NONE);
        fixture.run(fixture.requests::release);

        assertThat(ask(other, "INCR n")).isEqualTo(":2\r\n");
    }

    @Test
    void aClientThatIsStillSendingWhenItsConnectionEndsGetsItsReplies() {
        ask(other, "RPUSH q " + JOB);

        socket.send("LPOP q\r\n*x\r\n" + "PING\r\n".repeat(4_000_000));

        assertThat(socket.readAll()).startsWith(BULK + "-ERR Protocol error");
    }

    @Test
    void aSlowNodeAlsoClosesAConnectionThatAlwaysAwaitsAReply() {
        fixture.run(fixture.requests::hold);
        socket.send("INCR n\r\n");
        fixture.waitUntilHeld(1);
        closeAsSlowNode();

        socket.send("INCR n\r\n");
        fixture.run(fixture.requests::release);

        assertThat(socket.readAll()).isEqualTo(":1\r\n");
    }

    @Test
    void aSlowNodeAlsoAnswersTheWritesBehindOneThatItRefuses() {
        refuseJobs();
        fixture.run(fixture.requests::hold);
        socket.send("HSET job f v\r\n");
        fixture.waitUntilHeld(1);
        closeAsSlowNode();

        socket.send("RPUSH q 1\r\n");
        fixture.run(fixture.requests::release);

        assertThat(socket.readAll()).startsWith("-OOM").endsWith(BEHIND);
    }

    @Test
    void aStoppingNodeRefusesNoWriteBeforeThoseThatItLeavesUnanswered() {
        fixture.run(fixture.requests::hold);
        socket.send("KV.ONCE id INCR n\r\nHSET job f v\r\n");
        fixture.waitUntilHeld(1);
        fixture.run(() -> door.close(1, 60_000));
        fixture.on(() -> fixture.vertx.timer(2));

        socket.send("RPUSH q 1\r\n");
        fixture.run(fixture.requests::release);

        assertThat(socket.readAll()).isEqualTo(":1\r\n:1\r\n");
    }

    @Test
    void aBlockingPopThatIsHandedBackIsSubmittedAgain() {
        ask(other, "RPUSH q job");
        handBackTries(3);

        assertThat(socket.send("BLPOP q 0.5\r\n").readThrough("job\r\n")).startsWith("*2");
    }

    @Test
    void aBlockingPopThatIsHandedBackAfterItsTimeoutGetsANewOne() {
        ask(other, "RPUSH q job");
        settings.change(Map.of("requestTimeoutMs", "100"));
        handBackTries(1);
        fixture.run(fixture.requests::hold);
        socket.send("BLPOP q 0.01\r\n");
        fixture.waitUntilHeld(1);
        fixture.on(() -> fixture.vertx.timer(101));
        fixture.run(fixture.requests::release);

        assertThat(socket.read(2)).isEqualTo("*2");
    }

    @Test
    void aBlockingPopThatIsHandedBackTakesNothingOnceItsClientHasLeft() {
        ask(other, "RPUSH q job");
        handBackTries(1);
        fixture.run(fixture.requests::hold);
        socket.send("BLPOP q 0\r\n").endSending();
        fixture.waitUntilHeld(1);
        // The node learns of the end before it reads the second of these.
        assertThat(ask(other, "PING") + ask(other, "PING")).isEqualTo("+PONG\r\n+PONG\r\n");
        fixture.run(fixture.requests::release);

        assertThat(socket.readAll()).contains("was not run");
        assertThat(ask(other, "LLEN q")).isEqualTo(":1\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP q 0", "BRPOP r q 0", "BLMPOP 0 1 q LEFT"})
    void aWorkerThatLeavesWhileItsLeaderStallsTakesNoLaterJob(String pop) {
        ask(other, "RPUSH q job");
        fixture.run(fixture.requests::hold);
        socket.send(pop + "\r\n" + pop + "\r\nPING\r\n");
        fixture.waitUntilHeld(1);
        fixture.on(() -> fixture.vertx.timer(50));
        socket.endSending();
        assertThat(ask(other, "PING") + ask(other, "PING")).isEqualTo("+PONG\r\n+PONG\r\n");
        // To the held try, the job is one that has overtaken it.
        fixture.run(fixture.requests::release);

        assertThat(socket.readAll()).isEqualTo("*-1\r\n*-1\r\n+PONG\r\n");
        assertThat(ask(other, "LLEN q")).isEqualTo(":1\r\n");
    }

    @Test
    void aPopBehindAStalledWriteTakesNothingOnceItsWorkerHasGone() {
        fixture.run(fixture.requests::hold);
        socket.send("RPUSH q job\r\nBLPOP q 0\r\n");
        fixture.waitUntilHeld(1);
        fixture.on(() -> fixture.vertx.timer(50));
        socket.endSending();
        assertThat(ask(other, "PING") + ask(other, "PING")).isEqualTo("+PONG\r\n+PONG\r\n");
        fixture.run(fixture.requests::release);

        assertThat(socket.readAll()).isEqualTo(":1\r\n*-1\r\n");
    }

    @Test
    void aPopRunsAlthoughItsProbeIsRefused() {
        ask(other, "RPUSH q job");
        fixture.run(
                () -> fixture.requests.failWhen(request -> request.operation().onlyReads() ? FULL : null));

        assertThat(socket.send("BLPOP q 0\r\n").read(2)).isEqualTo("*2");
    }

    @ParameterizedTest
    @CsvSource({"quorum, quorum, true", "one, all, true", "one, quorum, false", "all, one, false"})
    void aQuorumBucketIsProbedOnlyIfAReadIsAsGoodAsAPop(String read, String write, boolean isProbed) {
        assertThat(ask(socket, "KV.BUCKET orders") + ask(socket, "KV.LEVEL R " + read + " W " + write))
                .isEqualTo("+OK\r\n+OK\r\n");

        assertThat(ask(socket, "BLPOP q 0.01")).isEqualTo("*-1\r\n");
        assertThat(fixture.requests.last())
                .matches(last -> last != null && last.operation().onlyReads() == isProbed);
    }

    @Test
    void aBusyWorkerNeedsOneRequestForEachJob() {
        ask(other, "RPUSH q 1 2 3");
        var tries = new AtomicInteger();
        fixture.run(() -> fixture.requests.failWhen(request -> {
            tries.addAndGet(request.isTry() ? 1 : 0);
            return null;
        }));

        socket.send("BLPOP q 0\r\n".repeat(3)).readThrough("\r\n3\r\n");

        assertThat(tries).as("one probe and three pops").hasValue(4);
    }

    @Test
    void aWriteThatStopsHalfWayIsLeftUnansweredLikeThoseBehindIt() {
        settings.change(Map.of("halfRequestTimeoutMs", "100"));

        socket.send("PING\r\n*4\r\n$4\r\nHSET\r\n$3\r\njo");

        assertThat(socket.readAll()).isEqualTo("+PONG\r\n");
    }

    @Test
    void commandsThatFindNoMemoryToWaitInAreAllLeftUnanswered() {
        ask(socket, "INCR n");
        settings.budget().clients().add(settings.budget().clients().mostBytes());

        socket.send("PING\r\nHSET job f " + JOB.repeat(5));

        assertThat(socket.readAll()).isEqualTo("+PONG\r\n");
    }

    @ParameterizedTest
    @CsvSource({
        "CLIENT SETINFO LIB-NAME ioredis(bullmq_v5), Unanswered commands",
        "info, Unanswered commands",
        "CLIENT SETINFO LIB-NAME Lettuce, -BUSY overloaded not run",
        "INFO, -OOM"
    })
    void librariesThatResendCommandsAreMadeToFailTheRestOfAnEndlessPipeline(String greeting, String lastLine) {
        socket.send(greeting + "\r\nPING\r\n").readThrough("+PONG\r\n");
        refuseJobs();
        // Sent by the door's own loop, so that a stall of this process is no pause of the client.
        long timer = fixture.on(
                () -> Future.succeededFuture(fixture.vertx.setPeriodic(5, _ -> socket.send("HSET job f v\r\n"))));

        String replies = socket.readAll();
        fixture.run(() -> fixture.vertx.cancelTimer(timer));

        assertThat(replies.lines().toList().getLast()).startsWith(lastLine);
    }

    @Test
    void ioredisGetsOnlyItsRepliesIfItQuitsBehindARefusedWrite() {
        ask(socket, "CLIENT SETINFO LIB-NAME ioredis");
        refuseJobs();

        assertThat(socket.send("HSET job f v\r\nQUIT\r\n").readAll())
                .startsWith("-OOM")
                .endsWith("+OK\r\n");
    }

    @Test
    void transactionsThatPublishRunInOrderAlthoughTheirKeysDiffer() {
        fixture.node.defaultBucket(BucketSettings.led("default"));
        fixture.node.raiseFeatureLevel();
        fixture.run(fixture.requests::hold);

        socket.send("MULTI\r\nINCR a\r\nPUBLISH c 1\r\nEXEC\r\nMULTI\r\nINCR b\r\nPUBLISH c 2\r\nEXEC\r\n");

        fixture.waitUntilHeld(1);
        assertThat(fixture.on(() -> Future.succeededFuture(fixture.requests.held())))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"publish", "PUBLISH", "echo"})
    void onlyScriptsThatPublishWaitForEachOther(String command) {
        fixture.node.defaultBucket(BucketSettings.led("default").with(new BucketTraits(false, false, 10_240, true)));
        fixture.node.raiseFeatureLevel();
        fixture.run(fixture.requests::hold);
        String eval = "EVAL \"" + " ".repeat(200) + "redis.call('" + command + "', unpack(ARGV))\" 1 ";
        int running = command.equals("echo") ? 2 : 1;

        socket.send(eval + "a\r\nMULTI\r\nEVAL return 1 b\r\n" + eval + "b\r\nEXEC\r\n");

        fixture.waitUntilHeld(running);
        assertThat(fixture.on(() -> Future.succeededFuture(fixture.requests.held())))
                .isEqualTo(running);
    }

    private void closeAsSlowNode() {
        fixture.run(door::closeConnections);
        // The loop runs its timers in order, so these two follow those of the door.
        fixture.on(() -> fixture.vertx.timer(1_001).compose(_ -> fixture.vertx.timer(2_001)));
    }

    private void handBackTries(int count) {
        var left = new AtomicInteger(count);
        fixture.run(() -> fixture.requests.failWhen(
                request -> request.isTry() && left.getAndDecrement() > 0 ? Failed.HANDED_BACK : null));
    }

    private void refuseJobs() {
        fixture.run(() -> fixture.requests.failWhen(request -> request.key().bytes()[0] == 'j' ? FULL : null));
    }

    private static String ask(RawSocket client, String command) {
        return client.send(command + "\r\n").readThrough("\r\n");
    }
}
