package dev.kvorum.sim.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.command.OlderNodes;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the checker of reads and writes. Each test gives it one short history of one key, on three replicas with R = W
 * = 2.
 */
class DotCheckerTest {

    private static final Key KEY = new Key(0, "key".getBytes(StandardCharsets.UTF_8));
    private static final int SIZE = 16;
    private static final long A = 10;
    private static final long B = 20;

    private long lost;
    private long homeSinceUs;
    private final DotChecker checker = new DotChecker(3, new FixedTerms(since -> lost));

    // ---- telling a history

    private static Sibling value(long number, long actor, long sequence) {
        return new Sibling(
                new Dot(actor, sequence), Kind.BYTES, "", 0, 100 + number, new byte[0], Values.of(number, SIZE));
    }

    private static Attempt put(long number, @Nullable Version context, long atUs) {
        var put = new Operation.Put(Kind.BYTES, "", Values.of(number, SIZE), Expiry.NEVER, Condition.NONE);
        return new Attempt(number, request(put, context), atUs);
    }

    private static Attempt count(long number) {
        return new Attempt(number, request(new Operation.Add(1), null), 0);
    }

    private static Attempt countOnOneReplica(long number) {
        var levels = new Levels(2, 1, Durability.FSYNC, 1);
        return new Attempt(number, new ClientRequest(KEY, new Operation.Add(1), levels, null, 0, 1_000), 0);
    }

    /** The counter value that this increment stores, under the dot made of {@code actor} and {@code sequence}. */
    private static Sibling count(Attempt attempt, String count, long actor, long sequence) {
        byte[] digits = count.getBytes(StandardCharsets.UTF_8);
        return new Sibling(new Dot(actor, sequence), Kind.BYTES, "", 0, 100 + attempt.number(), new byte[0], digits);
    }

    private static Attempt get(long number, @Nullable Version context, long atUs) {
        return new Attempt(number, request(new Operation.Read(), context), atUs);
    }

    private static ClientRequest request(Operation operation, @Nullable Version context) {
        return new ClientRequest(KEY, operation, new Levels(2, 2, Durability.FSYNC, 1), context, 0, 1_000);
    }

    private static Achieved byTwo() {
        return new Achieved(2, 1, Durability.FSYNC, 1, Achieved.Repair.NONE_NEEDED);
    }

    /**
     * Tells the checker of a whole successful write: the client sends it, the coordinator stores the object, and the
     * client gets the acknowledgement.
     */
    private void written(Attempt attempt, KvObject object, Version context, long atUs) {
        checker.onAsked(attempt);
        checker.onStored(KEY, object, 0, 2);
        acknowledged(attempt, context, atUs);
    }

    private void acknowledged(Attempt attempt, Version context, long atUs) {
        var reply = new ClientReply.Written(context, 100 + attempt.number(), 0, KvObject.ABSENT, 0, byTwo());
        checker.onWritten(attempt, (ClientReply.Written) OlderNodes.completed(attempt.request(), reply), atUs);
    }

    /** Tells the checker of an increment that its home stores on top of {@code base}. Returns the stored object. */
    private KvObject unanswered(Attempt attempt, String count, long actor, KvObject base) {
        KvObject object = base.overwriteAll(count(attempt, count, actor, attempt.number()));
        checker.onAsked(attempt);
        checker.onStored(KEY, object, homeSinceUs, 2);
        return object;
    }

    /** As {@link #unanswered}, but the client gets the acknowledgement. */
    private KvObject counted(Attempt attempt, String count, long actor, KvObject base) {
        KvObject object = unanswered(attempt, count, actor, base);
        var reply = new ClientReply.Written(object.version(), 100 + attempt.number(), 0, base, 0, byTwo());
        checker.onWritten(
                attempt, (ClientReply.Written) OlderNodes.completed(attempt.request(), reply), attempt.number());
        return object;
    }

    private void shown(Attempt attempt, KvObject object, long atUs) {
        checker.onAsked(attempt);
        checker.onShown(attempt, new ClientReply.Value(object, 0, byTwo()), atUs);
    }

    private static KvObject alone(Sibling sibling) {
        return KvObject.ABSENT.overwriteAll(sibling);
    }

    /** Tells the checker of a first write by actor A, which is acknowledged at 10 µs. Returns the stored object. */
    private KvObject first() {
        KvObject object = alone(value(1, A, 1));
        written(put(1, null, 0), object, object.version(), 10);
        return object;
    }

    // ---- histories that the checker accepts

    @Test
    void valueThatAReaderReplacedMayVanish() {
        KvObject first = first();
        shown(get(2, null, 20), first, 30);
        KvObject second = first.write(first.version(), value(3, B, 1));
        written(put(3, first.version(), 40), second, second.version(), 50);
        shown(get(4, second.version(), 60), second, 70);
        assertThatCode(() -> checker.onEnd(KEY, second, 3)).doesNotThrowAnyException();
    }

    @Test
    void writesThatDidNotKnowOfOneAnotherStandSideBySide() {
        KvObject first = first();
        KvObject both = first.merge(alone(value(2, B, 1)));
        checker.onAsked(put(2, Version.EMPTY, 5));
        checker.onStored(KEY, alone(value(2, B, 1)), 0, 2);
        checker.onStored(KEY, both, 0, 2);
        shown(get(3, null, 20), both, 30);
        assertThatCode(() -> checker.onEnd(KEY, both, 3)).doesNotThrowAnyException();
    }

    @Test
    void unknownWriteMayBeThereOrNot() {
        KvObject first = first();
        checker.onAsked(put(2, Version.EMPTY, 20));
        assertThatCode(() -> checker.onEnd(KEY, first, 3)).doesNotThrowAnyException();
    }

    @Test
    void readThatBeganBeforeTheAcknowledgementMayMissIt() {
        first();
        assertThatCode(() -> shown(get(2, null, 5), KvObject.ABSENT, 30)).doesNotThrowAnyException();
    }

    @Test
    void countsThatOneReplicaAcknowledgedMayBeEqual() {
        Attempt one = count(1);
        Attempt other = countOnOneReplica(2);
        KvObject here = alone(count(one, "1", A, 1));
        KvObject there = alone(count(other, "1", B, 1));
        written(one, here, here.version(), 10);
        assertThatCode(() -> written(other, there, there.version(), 20)).doesNotThrowAnyException();
    }

    @Test
    void firstCountOfAnotherHomeMaySetTheCounterBack() {
        KvObject ahead = counted(count(2), "2", A, counted(count(1), "1", A, KvObject.ABSENT));
        KvObject forked = ahead.merge(unanswered(count(9), "1", B, KvObject.ABSENT));
        assertThatCode(() -> counted(count(10), "2", A, forked)).doesNotThrowAnyException();
    }

    @Test
    void countThatOneReplicaAcknowledgedMaySetTheCounterBack() {
        KvObject first = counted(count(1), "1", B, KvObject.ABSENT);
        KvObject ahead = counted(count(3), "3", A, counted(count(2), "2", A, first));
        KvObject forked = ahead.merge(counted(countOnOneReplica(9), "2", B, first));
        assertThatCode(() -> counted(count(10), "3", A, forked)).doesNotThrowAnyException();
    }

    // ---- violations that the checker finds

    @Test
    void findsACounterThatALaterCountOfAFormerHomeSetsBack() {
        KvObject first = counted(count(1), "1", B, KvObject.ABSENT);
        KvObject ahead = counted(count(3), "3", A, counted(count(2), "2", A, first));
        KvObject forked = ahead.merge(unanswered(count(9), "2", B, first));
        assertThatThrownBy(() -> counted(count(10), "3", A, forked)).hasMessageContaining("was given 3");
    }

    @Test
    void findsANumberThatTwoClientsWereGiven() {
        Attempt one = count(1);
        Attempt other = count(2);
        KvObject here = alone(count(one, "1", A, 1));
        KvObject there = alone(count(other, "1", B, 1));
        written(one, here, here.version(), 10);
        assertThatThrownBy(() -> written(other, there, there.version(), 20)).hasMessageStartingWith("I15:");
    }

    @Test
    void findsACounterThatAFirstIncrementSetsBackAlthoughTheFailoverOutlastedItsClocksLead() {
        KvObject left = unanswered(count(9), "1", A, KvObject.ABSENT);
        homeSinceUs = 1_000;
        KvObject second = counted(count(2), "2", B, counted(count(1), "1", B, KvObject.ABSENT));

        assertThatThrownBy(() -> counted(count(10), "2", B, second.merge(left))).hasMessageContaining("was given 2");
    }

    @Test
    void findsACountThatLeavesOutTheOneBefore() {
        Attempt lost = count(1);
        KvObject first = alone(count(lost, "1", A, 1));
        written(lost, first, first.version(), 10);
        Attempt next = count(2);
        checker.onAsked(next);
        assertThatThrownBy(() -> checker.onStored(KEY, first.overwriteAll(count(next, "1", A, 2)), 0, 2))
                .hasMessageStartingWith("I15:");
    }

    @Test
    void findsAnAppendToAValueThatWasReplaced() {
        KvObject first = first();
        KvObject second = first.overwriteAll(value(2, A, 2));
        written(put(2, null, 20), second, second.version(), 30);
        Attempt append = new Attempt(3, request(new Operation.Append(Values.of(3, Values.LEAST_BYTES)), null), 40);
        checker.onAsked(append);
        byte[] longer = Arrays.copyOf(Values.of(1, SIZE), SIZE + Values.LEAST_BYTES);
        System.arraycopy(Values.of(3, Values.LEAST_BYTES), 0, longer, SIZE, Values.LEAST_BYTES);
        Sibling fresh = new Sibling(new Dot(A, 3), Kind.BYTES, "", 0, 103, new byte[0], longer);
        assertThatThrownBy(() -> checker.onStored(KEY, second.overwriteAll(fresh), 0, 2))
                .hasMessageStartingWith("I15:");
    }

    @Test
    void findsOneMoreCountThanWasAsked() {
        Attempt only = count(1);
        KvObject first = alone(count(only, "1", A, 1));
        written(only, first, first.version(), 10);
        assertThatThrownBy(() -> checker.onStored(KEY, first.overwriteAll(count(only, "2", A, 2)), 0, 2))
                .hasMessageStartingWith("I14:");
    }

    @Test
    void findsTwoAnswersThatRestOnOneWrite() {
        Attempt one = count(1);
        Attempt other = count(2);
        checker.onAsked(other);
        KvObject first = alone(count(one, "1", A, 1));
        written(one, first, first.version(), 10);
        var again = new ClientReply.Written(first.version(), 101, 0, KvObject.ABSENT, 0, byTwo());
        assertThatThrownBy(() -> checker.onWritten(other, again, 20)).hasMessageStartingWith("I14:");
    }

    @Test
    void findsAnAcknowledgedValueThatIsGone() {
        first();
        assertThatThrownBy(() -> checker.onEnd(KEY, KvObject.ABSENT, 3)).hasMessageStartingWith("I1:");
    }

    @Test
    void findsAnAcknowledgementOfWhatNobodyStored() {
        Attempt attempt = put(1, null, 0);
        checker.onAsked(attempt);
        assertThatThrownBy(() -> acknowledged(attempt, Version.EMPTY.withDot(new Dot(A, 1)), 10))
                .hasMessageStartingWith("I1:");
    }

    @Test
    void findsAValueReplacedByAWriteThatHadNotSeenIt() {
        KvObject first = first();
        Version seen = Version.EMPTY.withDot(new Dot(B, 7));
        KvObject blind = alone(value(2, B, 8)).merge(first.overwriteAll(value(2, B, 8)));
        written(put(2, seen, 20), blind, seen.withDot(new Dot(B, 8)), 30);
        assertThatThrownBy(() -> checker.onEnd(KEY, blind, 3)).hasMessageStartingWith("I1:");
    }

    @Test
    void findsOneDotForTwoValues() {
        first();
        checker.onAsked(put(2, null, 20));
        assertThatThrownBy(() -> checker.onStored(KEY, alone(value(2, A, 1)), 0, 2))
                .hasMessageStartingWith("I2:");
    }

    @Test
    void findsAValueThatNobodyWrote() {
        assertThatThrownBy(() -> checker.onStored(KEY, alone(value(5, A, 1)), 0, 2))
                .hasMessageStartingWith("I3:");
    }

    @Test
    void findsAValueThatIsShownButWasNeverStored() {
        checker.onAsked(put(1, null, 0));
        assertThatThrownBy(() -> shown(get(2, null, 20), alone(value(1, A, 1)), 30))
                .hasMessageStartingWith("I3:");
    }

    @Test
    void findsASiblingBesideTheWriteThatReplacedIt() {
        KvObject first = first();
        KvObject second = first.write(first.version(), value(2, B, 1));
        written(put(2, first.version(), 20), second, second.version(), 30);
        KvObject back = alone(value(2, B, 1)).merge(first);
        assertThatThrownBy(() -> shown(get(3, null, 40), back, 50)).hasMessageStartingWith("I4:");
    }

    @Test
    void findsAHomeThatOverwritesWhatWasPromisedBeforeItTookOver() {
        first();
        checker.onAsked(put(2, null, 20));
        assertThatThrownBy(() -> checker.onStored(KEY, alone(value(2, B, 1)), 15, 2))
                .hasMessageStartingWith("I4:");
    }

    @Test
    void findsAReadThatMissesWhatWasAcknowledgedBeforeItBegan() {
        first();
        assertThatThrownBy(() -> shown(get(2, null, 20), KvObject.ABSENT, 30)).hasMessageStartingWith("I5:");
    }

    @Test
    void findsAnAnswerThatAchievedLessThanWasAsked() {
        KvObject object = alone(value(1, A, 1));
        Attempt attempt = put(1, null, 0);
        checker.onAsked(attempt);
        checker.onStored(KEY, object, 0, 2);
        var alone = new Achieved(1, 1, Durability.FSYNC, 1, Achieved.Repair.NONE_NEEDED);
        var reply = new ClientReply.Written(object.version(), 101, 0, KvObject.ABSENT, 0, alone);
        assertThatThrownBy(() -> checker.onWritten(attempt, reply, 10)).hasMessageStartingWith("I5:");
    }

    @Test
    void findsAReadThatDoesNotCoverItsContext() {
        KvObject first = first();
        assertThatThrownBy(() -> shown(get(2, first.version(), 5), KvObject.ABSENT, 30))
                .hasMessageStartingWith("I6:");
    }

    @Test
    void findsARefusedWriteThatSurfacesLater() {
        Attempt attempt = put(1, null, 0);
        checker.onAsked(attempt);
        checker.onNotApplied(attempt);
        assertThatThrownBy(() -> checker.onStored(KEY, alone(value(1, A, 1)), 0, 2))
                .hasMessageStartingWith("I14:");
    }

    @Test
    void findsARefusalOfAWriteThatIsThere() {
        Attempt attempt = put(1, null, 0);
        checker.onAsked(attempt);
        checker.onStored(KEY, alone(value(1, A, 1)), 0, 2);
        assertThatThrownBy(() -> checker.onNotApplied(attempt)).hasMessageStartingWith("I14:");
    }

    @Test
    void findsAValueThatStandsUnderTwoDots() {
        first();
        assertThatThrownBy(() -> checker.onStored(KEY, alone(value(1, B, 1)), 0, 2))
                .hasMessageStartingWith("I14:");
    }

    @Test
    void lossOfUnsyncedDataExcusesOnlyWhatWasNotAskedToBeSynced() {
        lost = 2;
        first();
        assertThatThrownBy(() -> checker.onEnd(KEY, KvObject.ABSENT, 3)).hasMessageStartingWith("I1:");
    }
}
