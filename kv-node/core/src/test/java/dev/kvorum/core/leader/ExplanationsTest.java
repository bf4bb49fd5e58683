package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.leader.transaction.TransactionCounts;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Explanation;
import dev.kvorum.core.request.Explanation.Asked;
import dev.kvorum.core.request.Explanation.Locking;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.wire.Encoded;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExplanationsTest {

    private static final Operation READ = new Operation.Read();
    private static final Operation INCREMENT = new Operation.Add(1);
    private static final Operation ON_THREE_SLOTS = ThreeLanes.program(Stream.of("key", "a", "b")
            .map(name -> new Step(ThreeLanes.key(name), INCREMENT))
            .toList());
    static final BucketSettings CROSSING =
            ThreeLanes.LED.with(BucketTraits.STANDARD.with(CrossSlot.ORDER_BY_CONNECTION));

    @Test
    void aReadShowsTheVersionsThatDifferedAndTheRepair() {
        var nodes = new ThreeLanes(ThreeLanes.QUORUM);
        nodes.lost = sent -> sent.to() == 2;
        ClientReply written = nodes.reply(nodes.submit(0, ThreeLanes.KEY, INCREMENT));
        assertThat(written.explanation()).isNull();
        nodes.lost = sent -> false;
        String version = ((ClientReply.Written) written).context().toString();
        Explanation read = explain(nodes, 2, READ);
        assertThat(lines(read))
                .startsWith("n2 READ ANSWERED", "n0 READ ANSWERED")
                .endsWith("n2 REPAIR ANSWERED");
        assertThat(read.asked())
                .extracting(Asked::version)
                .startsWith("absent", version)
                .endsWith(version);
        assertThat(read.repaired()).containsExactly("n2");
        assertThat(explain(nodes, 2, READ).asked()).extracting(Asked::version).containsExactly(version, version);
    }

    @Test
    void aForwardedWriteShowsItsPathAndWhoHadNotAnswered() {
        var nodes = new ThreeLanes(ThreeLanes.QUORUM);
        nodes.lost = sent -> sent.to() == 2;
        Explanation write = explain(nodes, 1, INCREMENT);
        assertThat(write.path()).containsExactly("n1", "n0");
        assertThat(lines(write)).endsWith("n0 WRITE ANSWERED", "n1 WRITE ANSWERED", "n2 WRITE PENDING");
    }

    @Test
    void aLeaderShowsItsFirstReadItsRoundAndItsConfirmation() {
        var nodes = new ThreeLanes(ThreeLanes.LED);
        nodes.lost = sent -> sent.to() == 2;
        assertThat(lines(explain(nodes, 1, INCREMENT)))
                .containsExactly(
                        "n0 READ ANSWERED",
                        "n1 READ ANSWERED",
                        "n2 READ PENDING",
                        "n0 PROPOSE ANSWERED",
                        "n1 PROPOSE ANSWERED",
                        "n2 PROPOSE PENDING");
        assertThat(lines(explain(nodes, 1, READ)))
                .contains("n0 CONFIRM ANSWERED", "n1 CONFIRM ANSWERED")
                .noneMatch(line -> line.contains("PROPOSE"));
    }

    @Test
    void aTimeoutIsExplainedToo() {
        var nodes = new ThreeLanes(ThreeLanes.LED);
        nodes.lost = sent -> sent.message() instanceof LeaderMessage.Accepted;
        Explanation failed = explain(nodes, 1, INCREMENT);
        assertThat(lines(failed)).endsWith("n0 PROPOSE ANSWERED", "n1 PROPOSE PENDING", "n2 PROPOSE PENDING");
        assertThat(failed.times().networkUs())
                .isEqualTo(failed.times().totalUs())
                .isBetween(2_000_000L, 2_020_000L);
    }

    @Test
    void transactionsAcrossSlotsShowTheirConvoyAndAreCounted() {
        var nodes = new ThreeLanes(CROSSING);
        assertThat(explain(nodes, 1, INCREMENT).fields()).doesNotContainKeys("lockWaitUs", "slots");
        nodes.submit(0, ThreeLanes.KEY, ON_THREE_SLOTS);
        nodes.submit(1, ThreeLanes.KEY, ON_THREE_SLOTS);
        assertThat(explain(nodes, 1, ON_THREE_SLOTS).fields())
                .containsEntry("slots", 3L)
                .containsEntry("attempts", 1L)
                .containsEntry("convoy", 2L);
        assertThat(nodes.leaders(0).transactionCounts())
                .returns(4L, TransactionCounts::requests)
                .returns(3L, TransactionCounts::crossing)
                .returns(2L, TransactionCounts::convoys)
                .returns(0L, TransactionCounts::restarts);
    }

    @Test
    void aReadOfALockedKeyShowsItsWait() {
        var nodes = new ThreeLanes(CROSSING);
        TransactionCounts counts = nodes.leaders(0).transactionCounts();
        nodes.lost = sent -> sent.message() instanceof LeaderMessage.Accepted;
        nodes.submit(0, ThreeLanes.KEY, ON_THREE_SLOTS);
        nodes.run(10);
        long read =
                nodes.submit(1, ThreeLanes.request(ThreeLanes.key("a"), READ).explained());
        nodes.run(100);
        assertThat(counts.intents()).isEqualTo(2);
        nodes.lost = sent -> false;

        Explanation waited = Objects.requireNonNull(nodes.reply(read).explanation());
        assertThat(waited.locking().waitUs()).isBetween(100_000L, waited.times().totalUs());
        assertThat(waited.fields())
                .containsEntry("lockWaitUs", counts.lockWaitMs() * 1_000)
                .doesNotContainKey("slots");
        assertThat(counts).returns(1L, TransactionCounts::lockWaits).returns(0L, TransactionCounts::intents);
    }

    @Test
    void withoutLocksTheBinaryFormIsThatOfEarlierReleases() {
        var times = new Explanation.Times(1, 2, 3, 4);
        var plain = new Explanation(List.of("n"), 16_383, Explanation.Source.DISK, List.of(), times, Locking.NONE);
        ClientReply reply = ClientReply.Failed.notApplied(ErrorCode.OVERLOADED, "busy");
        WireWriter former = new WireWriter().putByte(8).putVar(1).putText("n").putVar(16_383);
        former.putByte(2).putVar(0).putVar(1).putVar(2).putVar(3).putVar(4);
        RequestCodec.write(reply, former);
        byte[] now = Encoded.bytes(out -> RequestCodec.write(reply.explainedBy(plain), out));
        assertThat(now).isEqualTo(former.toBytes());
        assertThat(RequestCodec.readReply(new WireReader(former.toBytes())).explanation())
                .isEqualTo(plain);
    }

    private static Explanation explain(ThreeLanes nodes, int node, Operation operation) {
        long request =
                nodes.submit(node, ThreeLanes.request(ThreeLanes.KEY, operation).explained());
        if (!nodes.isAnswered(request)) {
            nodes.run(2_100);
        }
        Explanation explanation = Objects.requireNonNull(nodes.reply(request).explanation());
        assertThat(MemoryRedis.sent(nodes.reply(request)).explanation()).isEqualTo(explanation);
        assertThat(nodes.recordsNothing()).isTrue();
        return explanation;
    }

    private static List<String> lines(Explanation explanation) {
        return explanation.asked().stream()
                .map(one -> one.node() + " " + one.purpose() + " " + one.state())
                .toList();
    }
}
