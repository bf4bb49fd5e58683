package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.lane.ReplicationCodec;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.PatchedWrite;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys a, b and c lie in three different shards, and node 0 leads all. */
class RenewalsTest {

    private static final BucketSettings BUCKET = ThreeLanes.LED.with(
            new BucketTraits(false, false, BucketTraits.MAX_PIECE_BYTES, false).with(CrossSlot.ORDER_BY_CONNECTION));

    private static final long FAR_MS = 1L << 44;
    private static final int BYTES = 100_000;
    private static final Operation.Expire RENEW = new Operation.Expire(new Expiry.At(FAR_MS), new Condition.Present());

    private ThreeLanes nodes = new ThreeLanes(BUCKET, Feature.RENEWALS);

    private static byte[] value(int bytes, int filling) {
        byte[] value = new byte[bytes];
        Arrays.fill(value, (byte) filling);
        return value;
    }

    private ClientReply apply(String name, Operation operation) {
        ClientReply reply = nodes.reply(nodes.submit(2, ThreeLanes.key(name), operation));
        assertThat(reply.failure()).isNull();
        return reply;
    }

    private void put(String name, byte[] value, Expiry expiry) {
        apply(name, new Operation.Put(Kind.JSON, "application/json", value, expiry, Condition.NONE));
    }

    private void fill(int bytes, String... names) {
        Stream.of(names).forEach(name -> put(name, value(bytes, 1), Expiry.NEVER));
        nodes.run(2_000);
        nodes.sent.clear();
        nodes.disks.forEach(disk -> {
            disk.noteBytes = 0;
            disk.valueBytes = 0;
        });
    }

    private static List<Step> renewals(String... names) {
        return Stream.of(names)
                .map(name -> new Step(ThreeLanes.key(name), RENEW))
                .toList();
    }

    private void assertCheap() {
        nodes.run(3_000);
        assertThat(nodes.sent).allMatch(sent -> encoded(sent.message()).length < 2_000);
        assertThat(nodes.disks).allMatch(disk -> disk.noteBytes + disk.valueBytes < 10_000);
    }

    private static byte[] encoded(ReplicationMessage message) {
        WireWriter out = new WireWriter();
        ReplicationCodec.write(message, out);
        return out.toBytes();
    }

    private void assertRenewed(int node, byte[] value, String... names) {
        for (String name : names) {
            Key key = ThreeLanes.key(name);
            Sibling stored = Objects.requireNonNull(
                    Objects.requireNonNull(nodes.disks.get(node).objects.get(key))
                            .latest());
            assertThat(stored.expiresAtMs()).as(name).isEqualTo(FAR_MS);
            assertThat(stored.kind()).isEqualTo(Kind.JSON);
            assertThat(stored.contentType()).isEqualTo("application/json");
            assertThat(Arrays.equals(stored.value(), value)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {16_000, BYTES, 3_000_000})
    void aNewExpiryNeitherSendsNorStoresTheValue(int bytes) {
        fill(bytes, "a");
        apply("a", RENEW);
        assertCheap();
        assertRenewed(2, value(bytes, 1), "a");
        assertThat(nodes.disks.get(2).objects).isEqualTo(nodes.disks.get(0).objects);
    }

    @Test
    void theMessageOfARenewalSurvivesItsBinaryForm() {
        fill(BYTES, "a");
        apply("a", RENEW);
        nodes.run(500);
        assertThat(nodes.sent.stream().map(ThreeLanes.Sent::message).filter(PatchedWrite.class::isInstance))
                .hasSize(2)
                .allSatisfy(message -> assertThat(ReplicationCodec.read(new WireReader(encoded(message))))
                        .usingRecursiveComparison()
                        .ignoringFields("renewal.key")
                        .isEqualTo(message));
    }

    @Test
    void belowTheFeatureLevelTheValueIsWrittenAgain() {
        nodes = new ThreeLanes(BUCKET);
        fill(BYTES, "a", "b");
        apply("a", ThreeLanes.program(renewals("a", "b")));
        nodes.run(2_000);
        assertThat(nodes.count(PatchedWrite.class)).isZero();
        assertThat(nodes.disks).allMatch(disk -> disk.valueBytes >= 2 * BYTES);
    }

    @Test
    void aTransactionInOneSlotRenewsMegabytes() {
        String[] names = {"{a}1", "{a}2", "{a}3", "{a}4", "{a}5"};
        fill(3_000_000, names);
        apply(names[0], ThreeLanes.program(renewals(names)));
        assertCheap();
        assertRenewed(1, value(3_000_000, 1), names);
    }

    @Test
    void aTransactionAcrossSlotsLeavesTheValuesWithTheirLeaders() {
        String[] names = {"a", "b", "{b}1", "{b}2", "c"};
        fill(3_000_000, names);
        nodes.withholds = message -> {
            assertThat(message.sizeBytes()).isLessThan(1_000);
            return false;
        };
        // The locked values would not fit.
        nodes.limitPrograms(1 << 20);
        apply("a", ThreeLanes.program(renewals(names)));
        assertCheap();
        assertRenewed(1, value(3_000_000, 1), names);
        assertThat(nodes.leaders(0).openTransactions()).isZero();
    }

    @Test
    void aTransactionThatReadsTheValueDoesNotStoreItAgain() {
        fill(BYTES, "a", "b");
        List<Step> steps = new ArrayList<>(renewals("a", "b"));
        steps.add(new Step(ThreeLanes.key("b"), ThreeLanes.command("STRLEN b")));
        var ran = (ClientReply.Ran) apply("a", ThreeLanes.program(steps));
        assertThat(((ClientReply.Answered) ran.steps().getLast()).answer()).isEqualTo(Answer.integer(BYTES));
        assertCheap();
        assertRenewed(1, value(BYTES, 1), "a", "b");
    }

    @Test
    void aCommandThatFindsAWithheldStringGetsItsValue() {
        fill(BYTES, "a", "b1");
        apply("c", ThreeLanes.command("RPUSH c 1"));
        List<Step> steps = new ArrayList<>(renewals("a", "b1"));
        steps.add(new Step(ThreeLanes.key("c"), ThreeLanes.command("SORT c GET b*")));
        var ran = (ClientReply.Ran) apply("a", ThreeLanes.program(steps));
        var sorted = (Answer.Array)
                nodes.whole(2, ((ClientReply.Answered) ran.steps().getLast()).answer());
        assertThat(sorted).usingRecursiveComparison().isEqualTo(Answer.array(List.of(Answer.bulk(value(BYTES, 1)))));
    }

    @Test
    void withheldStringsAccompanyAStagedIntent() {
        fill(BYTES, "a", "b");
        List<Step> steps = new ArrayList<>(renewals("a", "b"));
        steps.add(new Step(ThreeLanes.key("{b}new"), ThreeLanes.put(800_000)));
        apply("a", ThreeLanes.program(steps));
        nodes.run(3_000);
        assertRenewed(1, value(BYTES, 1), "a", "b");
        assertThat(Objects.requireNonNull(nodes.disks.get(1).objects.get(ThreeLanes.key("{b}new")))
                        .valueBytes())
                .isEqualTo(800_000);
    }

    @Test
    void anUnmetRuleDoesNotSendTheValue() {
        fill(BYTES, "a");
        var ifVolatile = new ExpiryRule(ExpiryRule.Present.XX, ExpiryRule.Order.ANY);
        assertThat(apply("a", new Operation.Expire(RENEW.expiry(), RENEW.condition(), ifVolatile)))
                .isInstanceOf(ClientReply.ConditionFailed.class);
        assertCheap();
    }

    @Test
    void aReplicaThatHasMissedTheValueGetsItWhole() {
        fill(BYTES, "a");
        nodes.lost = sent -> sent.to() == 1;
        put("a", value(BYTES, 2), Expiry.NEVER);
        nodes.run(200);
        nodes.lost = sent -> sent.to() == 2 && sent.message() instanceof PatchedWrite;
        apply("a", RENEW);
        nodes.run(50);
        assertRenewed(1, value(BYTES, 2), "a");
    }

    @Test
    void aNewLeaderPublishesTheRenewalsOfItsPredecessor() {
        fill(3_000_000, "a");
        nodes.lost = sent -> sent.from() == 0 && sent.message() instanceof PatchedWrite;
        apply("a", RENEW);
        nodes.kill(0);
        apply("{a}other", new Operation.Read());
        assertCheap();
        assertRenewed(2, value(3_000_000, 1), "a");
    }

    /** Kills the leader before it has published the renewals. Returns the keys whose loads then get no answer. */
    private Set<Key> failOverWithoutLoads(String... names) {
        nodes.lost = sent -> sent.message() instanceof PatchedWrite;
        Stream.of(names).forEach(name -> apply(name, RENEW));
        List<Key> renewed = Stream.of(names).map(ThreeLanes::key).toList();
        Set<Key> asked = new HashSet<>();
        nodes.lost = sent -> {
            ReplicationMessage message = sent.message() instanceof HashedRead hashed ? hashed.read() : sent.message();
            if (message instanceof ReadReplica read && renewed.contains(read.key())) {
                asked.add(read.key());
                return true;
            }
            return false;
        };
        nodes.kill(0);
        return asked;
    }

    /** Rule N2. */
    @Test
    void aTermBeginsBeforeItsRenewedValuesAreLoaded() {
        fill(BYTES, "a");
        Set<Key> asked = failOverWithoutLoads("a");
        nodes.run(500);
        int shard =
                ThreeLanes.ring(BUCKET, 1, 0).ring().shardOf(ThreeLanes.key("a").slot());
        assertThat(asked).containsExactly(ThreeLanes.key("a"));
        assertThat(IntStream.of(1, 2)).anyMatch(node -> nodes.leaders(node).serves(shard));
    }

    /** Rule N2. */
    @Test
    void newLeadersLoadOnlyAFewRenewedValuesAtATime() {
        String[] names = IntStream.range(0, 30).mapToObj(n -> "key" + n).toArray(String[]::new);
        fill(BYTES, names);
        Set<Key> asked = failOverWithoutLoads(names);
        nodes.run(500);
        assertThat(asked).hasSizeBetween(1, 6);
        nodes.lost = _ -> false;
        nodes.run(3_000);
        assertRenewed(1, value(BYTES, 1), names);
        assertRenewed(2, value(BYTES, 1), names);
    }

    /** Rule N2. */
    @Test
    void aListingDoesNotGoByTheFormerExpiry() {
        nodes = new ThreeLanes(
                BUCKET, Feature.RENEWALS, Feature.LISTING_ACROSS_SLOTS, Feature.LARGE_VALUES, Feature.CLEARING);
        put("b", value(BYTES, 1), new Expiry.After(3_000));
        fill(0);
        failOverWithoutLoads("b");
        nodes.run(3_000);
        Operation count = ThreeLanes.command("DBSIZE");
        long early = nodes.submit(2, ThreeLanes.KEY, ThreeLanes.program(List.of(new Step(ThreeLanes.KEY, count))));
        nodes.run(20_000);
        assertThat(nodes.reply(early).failure()).isNotNull();
        nodes.lost = _ -> false;
        nodes.run(10_000);
        assertThat(nodes.exec(2, List.of(count))).containsExactly(Answer.ONE);
    }

    @Test
    void aRenewalWaitsForMemoryBeyondItsTimeout() {
        fill(BYTES, "a");
        long freeAtMs =
                nodes.nowMs() + ThreeLanes.request(ThreeLanes.KEY, RENEW).timeoutMs() + 500;
        nodes.machine(0).chargeTo(new NodeMemory() {
            @Override
            public boolean grow(long fromBytes, long toBytes) {
                return nodes.nowMs() >= freeAtMs;
            }

            @Override
            public boolean takeOverdraft() {
                return false;
            }
        });
        apply("a", RENEW);
        assertThat(nodes.nowMs()).isGreaterThanOrEqualTo(freeAtMs);
    }

    @Test
    void aNewLeaderCommitsAWithheldString() {
        fill(BYTES, "a", "b");
        nodes.fails = TransactionMessage.Commit.class::isInstance;
        apply("a", ThreeLanes.program(renewals("a", "b")));
        nodes.kill(0);
        nodes.fails = _ -> false;
        nodes.run(8_000);
        assertRenewed(2, value(BYTES, 1), "a", "b");
    }

    /** Rule N1. */
    @Test
    void aValueThatHasExpiredIsNoBaseForTheSameValue() {
        put("a", value(BYTES, 1), new Expiry.After(500));
        fill(0);
        put("a", value(BYTES, 1), Expiry.NEVER);
        assertThat(nodes.disks.get(1).noteBytes).isGreaterThan(BYTES);
    }

    /** Rule N4. */
    @Test
    void aStringThatExpiresBeforeItsVoteIsNotRenewed() {
        put("b", value(BYTES, 1), new Expiry.After(400));
        nodes.withholds = TransactionMessage.Prepare.class::isInstance;
        long request = nodes.submit(2, ThreeLanes.key("a"), ThreeLanes.program(renewals("a", "b")));
        nodes.run(600);
        nodes.withholds = _ -> false;
        nodes.withheld.forEach(Runnable::run);
        assertThat(((ClientReply.Ran) nodes.reply(request)).steps().getLast())
                .isInstanceOf(ClientReply.ConditionFailed.class);
    }

    /** Rule N4. */
    @Test
    void noSweepRemovesTheValueOfAnIntent() {
        nodes.sweeping();
        put("b", value(BYTES, 1), new Expiry.After(2_000));
        nodes.fails = message -> message instanceof TransactionMessage.Commit;
        apply("a", ThreeLanes.program(renewals("a", "b")));
        nodes.run((int) (3 * RepairLimits.STANDARD.removeAfterMs()));
        nodes.fails = _ -> false;
        nodes.run(3_000);
        assertRenewed(1, value(BYTES, 1), "b");
    }
}
