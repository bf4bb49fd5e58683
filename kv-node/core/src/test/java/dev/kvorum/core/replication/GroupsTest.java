package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.ConditionFailed;
import dev.kvorum.core.request.ClientReply.Written;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how queued writes of one key are batched into one disk write. Also tests dependent writes, such as increments.
 */
class GroupsTest {

    private static final Operation INCREMENT = new Operation.Add(1);

    private final OneOfThree home = new OneOfThree();

    /**
     * Leaves two disk writes of the key unfinished, the most that a node runs at once. The test's writes then queue up,
     * and are batched when one of the two finishes. Before that, the node reads the key from the other replicas, as a
     * new home must do once.
     */
    @BeforeEach
    void keepStoresWaiting() {
        home.runUntilIdle();
        home.storesWait = true;
        home.put("9", null);
        home.put("10", null);
        home.effects.clear();
    }

    private void finishStores(int stores) {
        for (int i = 0; i < stores; i++) {
            home.finishOne();
        }
    }

    private long ask(Operation operation) {
        return home.ask(OneOfThree.request(operation, null));
    }

    private long ask(Operation operation, int write, int timeoutMs) {
        return home.ask(SampleRequests.of(KEY, operation, 2, write).withTimeoutMs(timeoutMs));
    }

    private static String text(KvObject object) {
        Sibling newest = object.newest(0);
        return newest == null ? "none" : new String(newest.value(), StandardCharsets.UTF_8);
    }

    private int stores() {
        return home.of(ReplicationEffect.Store.class).size();
    }

    // ---- together

    @Test
    void writesThatWaitForOneKeyAreStoredAndSentOnceAndAnsweredEach() {
        List<Long> asked = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            asked.add(ask(INCREMENT));
        }
        assertThat(stores()).isZero();
        home.finishOne();
        assertThat(stores()).isEqualTo(1);
        assertThat(home.sent(WriteReplica.class)).hasSize(2);
        home.acknowledgeWrites();
        assertThat(text(home.stored())).isEqualTo("15");
        for (int i = 0; i < 5; i++) {
            assertThat(home.reply(asked.get(i), Written.class).result().number())
                    .isEqualTo(11L + i);
        }
    }

    @Test
    void contextOfAWriteCoversNothingThatCameAfterIt() {
        long first = home.put("first", null);
        long second = home.put("second", null);
        home.finishOne();
        home.acknowledgeWrites();
        Version seen = home.reply(first, Written.class).context();
        assertThat(home.reply(second, Written.class).context().covers(seen)).isTrue();
        assertThat(seen.covers(home.reply(second, Written.class).context())).isFalse();
        assertThat(home.reply(first, Written.class).digest())
                .isNotEqualTo(home.reply(second, Written.class).digest());

        home.finishOne();
        home.put("third, by who saw the first", seen);
        assertThat(home.stored().siblingCount()).isEqualTo(2);
    }

    @Test
    void writesOfClientsThatHaveSeenNothingStandSideBySideThoughOneStoreHoldsThem() {
        home.put("one", Version.EMPTY);
        home.put("other", Version.EMPTY);
        home.finishOne();
        assertThat(stores()).isEqualTo(1);
        assertThat(home.stored().siblingCount()).isEqualTo(3);
    }

    @Test
    void eachWriteOfAGroupWaitsForItsOwnLevel() {
        long byThree = ask(INCREMENT, 3, 2_000);
        long byTwo = ask(INCREMENT, 2, 2_000);
        finishStores(3);
        assertThat(home.replyTo(byTwo)).isNull();
        var sent = home.sent(WriteReplica.class);
        home.hear(sent.get(0).to(), new WriteAck(sent.get(0).message().id(), 1));
        assertThat(home.reply(byTwo, Written.class).achieved().replicas()).isEqualTo(2);
        assertThat(home.replyTo(byThree)).isNull();
        home.hear(sent.get(1).to(), new WriteAck(sent.get(1).message().id(), 1));
        assertThat(home.reply(byThree, Written.class).achieved().replicas()).isEqualTo(3);
    }

    @Test
    void otherDurabilityIsAnotherStore() {
        ask(INCREMENT);
        home.ask(new ClientRequest(KEY, INCREMENT, new Levels(2, 2, Durability.OS, 1), null, 0, 2_000));
        home.finishOne();
        assertThat(stores()).isEqualTo(1);
        home.finishOne();
        assertThat(stores()).isEqualTo(2);
        assertThat(text(home.stored())).isEqualTo("12");
    }

    @Test
    void writeWhoseFirstCompanionGaveUpIsStillAnswered() {
        long hasty = ask(INCREMENT, 2, 100);
        long patient = ask(INCREMENT, 2, 2_000);
        home.finishOne();
        home.run(200);
        assertThat(home.reply(hasty, ClientReply.Failed.class).outcome()).isEqualTo(Outcome.UNKNOWN);
        home.acknowledgeWrites();
        assertThat(home.reply(patient, Written.class).result().number()).isEqualTo(12);
        home.finishOne();
        home.put("next", null);
        assertThat(text(home.stored())).isEqualTo("next");
    }

    @Test
    void writeThatGaveUpWhileItWaitedLeavesNothing() {
        long hasty = ask(INCREMENT, 2, 100);
        ask(INCREMENT, 2, 2_000);
        home.run(200);
        assertThat(home.reply(hasty, ClientReply.Failed.class).outcome()).isEqualTo(Outcome.NOT_APPLIED);
        home.finishOne();
        assertThat(text(home.stored())).isEqualTo("11");
    }

    @Test
    void writeThatWaitedForAStoreThatFailedBuildsOnWhatIsThere() {
        finishStores(2);
        home.storesFail = true;
        ask(INCREMENT);
        ask(INCREMENT);
        home.storesFail = false;
        long third = ask(INCREMENT);
        assertThat(text(home.stored())).isEqualTo("12");
        home.finishOne();
        home.answerReads(home.stored());
        home.acknowledgeWrites();
        assertThat(home.reply(third, Written.class).result().number()).isEqualTo(13);
    }

    @Test
    void writeDoesNotWaitForASlowDiskOnceOthersHoldTheOneBefore() {
        ask(INCREMENT);
        home.finishOne();
        ask(INCREMENT);
        assertThat(text(home.stored())).isEqualTo("11");
        home.acknowledgeWrites();
        assertThat(text(home.stored())).isEqualTo("12");
    }

    // ---- refusals

    @Test
    void refusalShowsAStateOfItsGroupOnlyOnceThatIsDurable() {
        ask(INCREMENT);
        long absent = ask(new Operation.Put(Kind.BYTES, "", new byte[0], Expiry.NEVER, new Condition.Absent()));
        ask(INCREMENT);
        home.finishOne();
        assertThat(text(home.stored())).isEqualTo("12");
        assertThat(home.replyTo(absent)).isNull();
        finishStores(2);
        assertThat(text(home.reply(absent, ConditionFailed.class).object())).isEqualTo("11");
    }

    @Test
    void changeThatCannotBeMadeLeavesNothingAndShowsWhy() {
        home.put("text", null);
        long count = ask(INCREMENT);
        long longer = ask(new Operation.Append(new byte[20_000]));
        finishStores(3);
        assertThat(text(home.reply(count, ConditionFailed.class).object())).isEqualTo("text");
        assertThat(text(home.reply(longer, ConditionFailed.class).object())).isEqualTo("text");
        assertThat(text(home.stored())).isEqualTo("text");
    }

    // ---- expiries

    @Test
    void changeKeepsTheExpiryOfTheValue() {
        ask(new Operation.Expire(new Expiry.At(1L << 50), Condition.NONE));
        ask(INCREMENT);
        ask(new Operation.Append(new byte[] {'0'}));
        home.finishOne();
        assertThat(text(home.stored())).isEqualTo("110");
        assertThat(home.stored().siblings().getFirst().expiresAtMs()).isEqualTo(1L << 50);
    }

    @Test
    void expiryIsSetOnlyWhereItsRuleAllowsIt() {
        var later = new ExpiryRule(ExpiryRule.Present.ANY, ExpiryRule.Order.GT);
        long first = ask(new Operation.Expire(new Expiry.At(1L << 50), Condition.NONE, later));
        ask(new Operation.Expire(new Expiry.At(1L << 50), Condition.NONE));
        long second = ask(new Operation.Expire(new Expiry.At(1L << 51), Condition.NONE, later));
        long third = ask(new Operation.Expire(new Expiry.At(1L << 49), Condition.NONE, later));
        finishStores(3);
        home.acknowledgeWrites();
        home.reply(first, ConditionFailed.class);
        home.reply(second, Written.class);
        home.reply(third, ConditionFailed.class);
        assertThat(home.stored().siblings().getFirst().expiresAtMs()).isEqualTo(1L << 51);
    }

    @Test
    void expiryThatHasPassedDeletesAllThatIsThere() {
        home.put("one", Version.EMPTY);
        ask(new Operation.Expire(new Expiry.After(-1), Condition.NONE));
        home.finishOne();
        assertThat(home.stored().siblingCount()).isEqualTo(1);
        assertThat(home.stored().newest(0)).isNull();
    }

    @Test
    void writeWhoseDeadlineHasPassedIsNotAppliedEvenIfNoTickHasSaidSo() {
        long late = ask(INCREMENT, 2, 100);

        home.pass(150);
        finishStores(2);

        assertThat(home.reply(late, ClientReply.Failed.class).outcome()).isEqualTo(Outcome.NOT_APPLIED);
        assertThat(text(home.stored())).isEqualTo("10");
    }

    @Test
    void incrementThatTheHomeFailedToStoreIsUnknownThoughBothOthersHaveIt() {
        home.storesFail = true;
        long increment = ask(INCREMENT);

        finishStores(3);
        home.acknowledgeWrites();

        assertThat(home.reply(increment, ClientReply.Failed.class).outcome()).isEqualTo(Outcome.UNKNOWN);
    }
}
