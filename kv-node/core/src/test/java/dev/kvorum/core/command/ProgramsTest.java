package dev.kvorum.core.command;

import static dev.kvorum.core.command.MemoryRedis.sent;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientReply.Ran;
import dev.kvorum.core.request.ClientReply.Written;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Operation.Program.OnUnmet;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.core.wire.WireWriter;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests what requests mean in a leader bucket. Each request and reply also passes through its binary form. */
class ProgramsTest {

    private static final Key A = key("{t}a");
    private static final Key B = key("{t}b");
    private static final Operation READ = new Operation.Read();
    private static final Operation INCREMENT = new Operation.Add(1);
    private static final Operation DELETE = new Operation.Delete(Condition.NONE);
    private static final Operation LOCK =
            new Operation.Put(Kind.BYTES, "", new byte[10_000], new Expiry.After(100), new Condition.Absent());

    private final Map<Key, KvObject> store = new LinkedHashMap<>();
    private long hlc = Hlc.next(1_000, 0);
    private long horizonMs;

    @Test
    void allMissingKeysAreNamedAtOnceAndTheReceiptIsHiddenInTheirSlot() {
        ClientRequest request = once("ann", program(OnUnmet.GO_ON, new Step(A, READ), new Step(B, INCREMENT)));
        List<Key> missing = ((Programs.Missing) Programs.run(
                        request,
                        store::get,
                        new Programs.Times(hlc, Hlc.millis(hlc), 0, 0),
                        Host.of(BucketSettings.led("led")),
                        new Effort((_, _) -> true)))
                .keys();
        assertThat(missing).startsWith(A, B).allMatch(key -> key.slot() == A.slot() && key.baseBucket() == 3);
        assertThat(missing).extracting(Key::isHidden).containsExactly(false, false, true);
    }

    @Test
    void stepsSeeEarlierOnesAndShareARevisionThatAMergeKeeps() {
        run(INCREMENT);
        KvObject former = object(A);
        Ran ran = (Ran) run(program(
                OnUnmet.GO_ON, new Step(A, INCREMENT), new Step(A, LOCK), new Step(A, INCREMENT), new Step(B, LOCK)));
        assertThat(ran.steps().get(1)).isInstanceOf(ClientReply.ConditionFailed.class);
        assertThat(((Written) ran.steps().get(2)).result().number()).isEqualTo(3);
        assertThat(store.values()).extracting(KvObject::highestHlc).containsExactly(ran.revision(), hlc);
        assertThat(former.merge(object(A))).isEqualTo(object(A));
    }

    @Test
    void abortUndoesAllStepsButNotTheDeletionOfAnExpiredValue() {
        run(LOCK);
        hlc = Hlc.plus(hlc, 100);
        Ran ran = (Ran) run(program(OnUnmet.ABORT, new Step(B, LOCK), new Step(A, LOCK), new Step(B, LOCK)));
        assertThat(ran.failedStep()).isEqualTo(2);
        assertThat(store).containsOnlyKeys(A);
        assertThat(object(A).newest(0)).isNull();
    }

    @Test
    void readDeletesAnExpiredValueOnce() {
        run(LOCK);
        hlc = Hlc.plus(hlc, 100);
        long deleted = run(READ).revision();
        assertThat(deleted).isEqualTo(hlc);
        assertThat(run(READ).revision()).isEqualTo(deleted);
    }

    @Test
    void previousValueComesOnlyOnRequest() {
        run(INCREMENT);
        assertThat(((Written) run(INCREMENT)).result()).isEqualTo(new Result(true, 2, null, 1));
        Sibling two = object(A).latest();
        assertThat(((Written) run(new Operation.WithPrevious(new Operation.Add(1))))
                        .result()
                        .previous())
                .isEqualTo(two);
    }

    @Test
    void receiptAnswersItsUserForTenMinutes() {
        ClientReply first = run(once("ann", INCREMENT));
        hlc = Hlc.plus(hlc, 599_999);
        assertThat(run(once("ann", INCREMENT))).isEqualTo(first);
        assertThat(run(once("ann", DELETE))).isEqualTo(Receipts.MISMATCH);
        assertThat(((Written) run(once("bob", INCREMENT))).result().number()).isEqualTo(2);
        hlc = Hlc.plus(hlc, 1);
        assertThat(((Written) run(once("ann", INCREMENT))).result().number()).isEqualTo(3);
    }

    @Test
    void delayedAttemptFailsIfItsRetryHasFailed() {
        run(LOCK);
        ClientReply no = run(once("ann", LOCK));
        run(DELETE);
        assertThat(run(once("ann", LOCK)))
                .isInstanceOf(ClientReply.ConditionFailed.class)
                .isEqualTo(no);
    }

    @Test
    void watchNoticesAKeyThatCameAndWentEvenAfterItsRemoval() {
        var watched = List.of(Watched.of(A, (ClientReply.Value) run(READ)));
        var program = new Operation.Program(List.of(new Step(B, INCREMENT)), watched, OnUnmet.GO_ON);
        assertThat(((Ran) run(program)).end()).isEqualTo(Ran.End.DONE);
        run(INCREMENT);
        run(DELETE);
        assertThat(((Ran) run(program)).end()).isEqualTo(Ran.End.WATCH_BROKEN);
        horizonMs = object(A).deadSinceMs();
        store.remove(A);
        assertThat(((Ran) run(program)).end()).isEqualTo(Ran.End.WATCH_BROKEN);
    }

    @Test
    void attemptWithANewerWatchRunsOnceAndEarlierOnesNever() {
        List<Step> steps = List.of(new Step(B, INCREMENT));
        ClientRequest first = once("ann", new Operation.Program(steps, watchA(), OnUnmet.GO_ON));
        run(INCREMENT);
        ClientReply broken = run(first);
        assertThat(run(first)).isEqualTo(broken);
        assertThat(run(once("ann", new Operation.Program(steps, List.of(), OnUnmet.GO_ON))))
                .isEqualTo(broken);

        List<Step> recomputed = List.of(new Step(B, new Operation.Add(2)));
        ClientReply done = run(once("ann", new Operation.Program(recomputed, watchA(), OnUnmet.GO_ON)));
        assertThat(done)
                .isInstanceOfSatisfying(Ran.class, ran -> assertThat(ran.end()).isEqualTo(Ran.End.DONE));
        assertThat(run(once("ann", new Operation.Program(recomputed, watchA(), OnUnmet.GO_ON))))
                .isEqualTo(done);
        assertThat(run(first)).isEqualTo(Receipts.MISMATCH);
    }

    @Test
    void releasedReceiptDropsItsReplyAndStillStopsADelayedAttempt() {
        run(LOCK);
        ClientRequest take = once("ann", new Operation.WithPrevious(new Operation.Delete(Condition.NONE)));
        run(take);
        ClientRequest release = Programs.release(take);
        assertThat(object(release.key()).valueBytes()).isGreaterThan(10_000);
        assertThat(WriteEvents.of(release.key(), release.operation(), run(release)))
                .isEmpty();
        assertThat(object(release.key()).sizeBytes()).isLessThan(100);
        hlc = Hlc.plus(hlc, 60_001);
        assertThat(object(release.key()).deadSinceMs()).isLessThan(Hlc.millis(hlc));
        assertThat(run(take)).isEqualTo(Receipts.MISMATCH);
    }

    private List<Watched> watchA() {
        return List.of(Watched.of(A, (ClientReply.Value) run(READ)));
    }

    @Test
    void programBeyondALimitChangesNothing() {
        run(many(0, 100, LOCK));
        run(many(100, 200, LOCK));
        var before = new LinkedHashMap<>(store);
        assertThat(run(program(OnUnmet.GO_ON, new Step(key("elsewhere"), LOCK))))
                .isEqualTo(Programs.CROSS_SLOT);
        assertThat(((Failed) run(many(0, 1_001, DELETE))).code()).isEqualTo(ErrorCode.BAD_REQUEST);
        assertThat(run(many(200, 400, LOCK))).isEqualTo(tooLarge("change"));
        assertThat(run(once("ann", many(0, 200, new Operation.Append(new byte[1])))))
                .isEqualTo(tooLarge("change"));
        assertThat(run(many(0, 200, READ))).isEqualTo(tooLarge("read"));
        assertThat(((Failed) run(once("ann", many(0, 50, READ)))).code()).isEqualTo(ErrorCode.VALUE_TOO_LARGE);
        assertThat(store).isEqualTo(before);
        assertThat(((Ran) run(once("ann", many(0, 1_000, DELETE)))).steps()).hasSize(1_000);
    }

    @Test
    void olderNodesGetTheirFormAndTheirReplyGivesTheResult() {
        WireWriter out = new WireWriter();
        RequestCodec.write(OlderNodes.asked(request(INCREMENT).explained()), out);
        assertThat(HexFormat.of().formatHex(out.toBytes())).endsWith("64" + "00".repeat(9) + "05" + "0000000000000001");
        run(INCREMENT);
        ClientReply old = sent(new Written(Version.EMPTY, 1, 1, object(A), 0, Achieved.NOTHING));
        assertThat(((Written) OlderNodes.completed(request(INCREMENT), old))
                        .result()
                        .number())
                .isEqualTo(2);
    }

    private ClientReply run(Operation operation) {
        return run(request(operation));
    }

    private ClientReply run(ClientRequest request) {
        hlc++;
        var done = (Programs.Done) Programs.run(
                sent(request),
                this::object,
                new Programs.Times(hlc, Hlc.millis(hlc), hlc - 1, horizonMs),
                Host.of(BucketSettings.led("led")),
                new Effort((_, _) -> true));
        store.putAll(done.changed());
        assertThat(sent(done.reply())).isEqualTo(done.reply());
        return done.reply();
    }

    private KvObject object(Key key) {
        return store.getOrDefault(key, KvObject.ABSENT);
    }

    private static ClientRequest request(Operation operation) {
        return SampleRequests.of(A, operation, 2, 2).withTimeoutMs(100);
    }

    private static ClientRequest once(String user, Operation operation) {
        return request(operation).withId(RequestId.parse(user, "id".getBytes(UTF_8)));
    }

    private static Operation many(int from, int to, Operation each) {
        return program(
                OnUnmet.GO_ON,
                IntStream.range(from, to)
                        .mapToObj(i -> new Step(key("{t}" + i), each))
                        .toArray(Step[]::new));
    }

    private static Operation program(OnUnmet onUnmet, Step... steps) {
        return new Operation.Program(List.of(steps), List.of(), onUnmet);
    }

    private static Key key(String name) {
        return new Key(3, name.getBytes(UTF_8));
    }

    private static ClientReply.Failed tooLarge(String verb) {
        return ClientReply.Failed.notApplied(
                ErrorCode.VALUE_TOO_LARGE, Draft.tooLarge(verb, 1 << 20).reason());
    }
}
