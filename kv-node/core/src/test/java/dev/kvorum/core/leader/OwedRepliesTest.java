package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.HeapScratch;
import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.node.lane.OwedReplies;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client is on node 1, and node 0 is the first leader. */
class OwedRepliesTest implements OwedReplies.Shell {
    private static final int SPILL_BYTES = 30_000;
    private static final int STRING_BYTES = 4_500_000;

    private final ThreeLanes nodes =
            new ThreeLanes(ThreeLanes.LED.with(new BucketTraits(false, false, 6 << 20, false)));
    private OwedReplies owed = new OwedReplies(this);
    private final Map<Long, Consumer<ClientReply>> asked = new LinkedHashMap<>();
    private final List<Runnable> fileWork = new ArrayList<>();
    private final HeapScratch file = new HeapScratch();
    private int fileCalls;
    private boolean isDiskFull;
    private boolean isConnected = true;

    @Override
    public void read(Key key, Consumer<ClientReply> then) {
        asked.put(nodes.submit(1, key, new Operation.Read()), then);
    }

    @Override
    public Scratch newFile() {
        return file;
    }

    @Override
    public <T> void onFile(Supplier<T> work, Consumer<@Nullable T> then) {
        fileCalls++;
        fileWork.add(() -> then.accept(isDiskFull || !isConnected ? null : work.get()));
    }

    private void run(int ms) {
        for (int passed = 0; passed < ms; passed += OwedReplies.TICK_MS) {
            owed.onTick(nodes.nowMs());
            nodes.run(OwedReplies.TICK_MS);
            nodes.sent.clear();
            asked.keySet().stream()
                    .filter(nodes::isAnswered)
                    .toList()
                    .forEach(id -> Objects.requireNonNull(asked.remove(id)).accept(nodes.reply(id)));
            while (!fileWork.isEmpty()) {
                fileWork.removeFirst().run();
            }
        }
    }

    private List<Answer.Streamed> write(Operation operation) {
        ClientRequest request = ThreeLanes.request(ThreeLanes.KEY, operation);
        ClientReply reply = nodes.reply(nodes.submit(1, request));
        assertThat(reply.failure()).isNull();
        List<Answer.Streamed> answers = OwedReplies.streamedIn(request, reply);
        owed.keep(nodes.nowMs(), answers, () -> isConnected);
        return answers;
    }

    /** Pops a list of one-byte elements in two halves. */
    private List<Answer.Streamed> drain(int half) {
        return runTwice(half, "LPOP key " + half);
    }

    private List<Answer.Streamed> runTwice(int half, String command) {
        nodes.exec(1, List.of(ThreeLanes.command("RPUSH key" + " e".repeat(2 * half))));
        nodes.spillBeyond(SPILL_BYTES);
        List<Step> steps = Stream.of(command, command, "EXISTS" + " key".repeat(5_000))
                .map(line -> new Step(ThreeLanes.KEY, ThreeLanes.command(line)))
                .toList();
        return write(ThreeLanes.program(steps));
    }

    /** The elements or bytes that the client gets. */
    private long receive(Answer.Streamed answer) {
        List<ClientReply> replies = new ArrayList<>();
        answer.parts().forEach(name -> owed.read(new Key(answer.bucket(), name), replies::add));
        run(1_000);
        if (!answer.isString()) {
            owed.read(new Key(answer.bucket(), SpilledAnswer.endOf(answer)), _ -> {});
        }
        return replies.stream()
                .map(reply -> ((ClientReply.Value) reply).object().newest(0))
                .filter(Objects::nonNull)
                .map(Sibling::value)
                .mapToLong(part -> answer.isString()
                        ? ChunkedString.content(part).length
                        : SpilledAnswer.elements(part).size())
                .sum();
    }

    @Test
    void listsOutliveTheirLeaderOnceTheyAreCopied() {
        List<Answer.Streamed> answers = drain(9_000);
        nodes.tell(0, new ReplicationInput.StandingChanged(Standing.DRAINING));
        nodes.run(500);
        assertThat(nodes.machine(0).owesReplies()).isTrue();
        run(1_000);
        assertThat(nodes.machine(0).owesReplies()).isFalse();
        nodes.kill(0);
        run(70_000);

        assertThat(answers.stream().map(this::receive)).containsExactly(9_000L, 9_000L);
        run(100);
        assertThat(file.isClosed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readBeforeWritesLearnsWhetherItsCopyIsWhole(boolean crashes) {
        List<Answer.Streamed> answers = runTwice(9_000, "LRANGE key 0 8999");
        assertThat(answers).hasSize(2);
        List<Boolean> told = new ArrayList<>();
        owed = new OwedReplies(this);
        owed.copyFirst(nodes.nowMs(), answers, () -> isConnected, told::add);
        if (crashes) {
            nodes.kill(0);
        }
        run(5_000);

        assertThat(told).containsExactly(!crashes);
        if (!crashes) {
            nodes.kill(0);
            assertThat(answers.stream().map(this::receive)).containsExactly(9_000L, 9_000L);
        }
    }

    @Test
    void listsAreFetchedThroughAReplicaIfTheirHolderIsCutOff() {
        nodes.lost = sent -> sent.from() + sent.to() == 1;
        nodes.run(3_000);
        List<Answer.Streamed> answers = drain(9_000);
        run(1_000);

        assertThat(nodes.disks.getFirst().files).isNotEmpty();
        assertThat(answers.stream().map(this::receive)).containsExactly(9_000L, 9_000L);
    }

    @Test
    void fullDiskIsTriedWithOnePartATick() {
        isDiskFull = true;
        List<Answer.Streamed> answers = drain(9_000);
        for (int more = 0; more < 40; more++) {
            owed.keep(nodes.nowMs(), answers, () -> isConnected);
        }
        run(10_000);
        fileCalls = 0;
        run(20 * OwedReplies.TICK_MS);

        assertThat(fileCalls).isBetween(1, 20);
    }

    @Test
    void listsStayAtTheirHolderWhileTheDiskIsFull() {
        isDiskFull = true;
        List<Answer.Streamed> answers = drain(9_000);
        nodes.tell(0, new ReplicationInput.StandingChanged(Standing.DRAINING));
        run(130_000);

        assertThat(nodes.machine(0).owesReplies()).isTrue();
        assertThat(receive(answers.getFirst())).isEqualTo(9_000);
        isConnected = false;
        run(200);
        assertThat(nodes.disks.getFirst().files).allMatch(HeapScratch::isClosed);
        assertThat(owed.isIdle()).isTrue();
    }

    @Test
    void holderDeletesAShardThatHasLeftItOnlyAfterTheCopy() {
        List<ReplicationEffect> effects = new ArrayList<>();
        nodes.others = (_, effect) -> effects.add(effect);
        isDiskFull = true;
        List<Answer.Streamed> answers = drain(9_000);
        moveAllShardsOffTheLeader();
        run(15_000);
        assertThat(effects).noneMatch(ReplicationEffect.Drop.class::isInstance);

        isDiskFull = false;
        run(4_000);

        assertThat(effects).anyMatch(ReplicationEffect.Drop.class::isInstance);
        assertThat(answers.stream().map(this::receive)).containsExactly(9_000L, 9_000L);
    }

    private void moveAllShardsOffTheLeader() {
        ReplicationInput.RingChanged former = ThreeLanes.ring(ThreeLanes.LED, 1, 0);
        List<RingNode> all = new ArrayList<>(former.ring().nodes());
        all.add(new RingNode(ThreeLanes.id(3), "n3", "z0", 1, "h3", new Ports(1, 2, 3, 4, 5)));
        List<NodeId> replicas = Stream.of(1, 2, 3).map(ThreeLanes::id).toList();
        List<ShardEntry> entries = former.rows().stream()
                .map(row -> new ShardEntry(row.shard(), 2, replicas))
                .toList();
        var move = new Move(ThreeLanes.id(0), ThreeLanes.id(3), Move.Stage.CLEANING, 1);
        var next = new ReplicationInput.RingChanged(
                Ring.at("c", 2, 3, all, entries),
                former.buckets(),
                entries.stream()
                        .map(entry -> new Row(entry, replicas, Loss.NONE, move))
                        .toList(),
                former.unsettled(),
                former.features());
        Stream.of(0, 1, 2).forEach(node -> nodes.tell(node, next));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletedStringWaitsForItsClientThroughACrashOfTheLeader(boolean lacksRoom) {
        isDiskFull = lacksRoom;
        nodes.exec(1, List.of(ThreeLanes.command("SETRANGE key " + (STRING_BYTES - 1) + " x")));
        Answer.Streamed answer = write(new Operation.WithPrevious(new Operation.Delete(Condition.NONE)))
                .getFirst();
        run(70_000);
        nodes.kill(0);
        run(70_000);

        assertThat(receive(answer)).isEqualTo(STRING_BYTES);
        isConnected = false;
        run(35_000);
        assertThat(nodes.strayPages(2)).isEmpty();
    }

    @Test
    void clientLearnsOfAHolderThatHasCrashed() {
        Answer.Streamed answer = drain(9_000).getFirst();
        nodes.kill(0);
        List<ClientReply> replies = new ArrayList<>();
        owed.read(new Key(answer.bucket(), answer.parts().getFirst()), replies::add);
        run(65_000);

        assertThat(((ClientReply.Value) replies.getFirst()).object().isAbsent()).isTrue();
    }

    @Test
    void holderDoesNotWaitLongForANodeThatReadsNothing() {
        drain(9_000);
        nodes.run(11_000);

        assertThat(nodes.machine(0).owesReplies()).isFalse();
    }

    @Test
    void replyOfFourMebibytesStaysInMemoryOnASmallNode() {
        int elements = (4 << 20) / "$1\r\ne\r\n".length() / 10_000 * 10_000;
        for (int pushed = 0; pushed < elements; pushed += 10_000) {
            nodes.exec(1, List.of(ThreeLanes.command("RPUSH key" + " e".repeat(10_000))));
        }
        nodes.limitPrograms(16 << 20);

        assertThat(write(ThreeLanes.command("LPOP key " + elements))).isEmpty();
    }
}
