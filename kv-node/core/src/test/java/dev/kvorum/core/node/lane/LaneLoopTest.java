package dev.kvorum.core.node.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Tests what an event loop does with a client request that waited in its socket while the process was paused, and
 * with a write that was dropped on its way. The cluster has one node with one event loop.
 */
class LaneLoopTest {

    private static final int TICK_MS = 10;
    private static final int TIMEOUT_MS = 2_000;
    private static final NodeId NODE = new NodeId(0, 0, 1);
    private static final ClientRequest INCREMENT = SampleRequests.of(
                    new Key(0, new byte[] {1}), new Operation.Add(1), 1, 1)
            .withTimeoutMs(TIMEOUT_MS);

    private final Shell shell = new Shell();
    private final LaneLoop loop = new LaneLoop(
            0,
            new Lanes(1, 1),
            lane -> new LaneMachine(NODE, ReplicationConfig.standard(), Lane.WHOLE, new SplittableRandom(1)),
            shell);
    private long nowMs = 1_000;

    LaneLoopTest() {
        var node = new RingNode(NODE, "n", "z", 1, "h", new Ports(8080, 6379, 7600, 7601, 9600));
        Ring ring = Ring.at("c", 1, 1, List.of(node), List.of(new ShardEntry(0, 1, List.of(NODE))));
        loop.take(nowMs, new ReplicationInput.RingChanged(ring, List.of(BucketSettings.named("default"))));
        loop.take(nowMs, new ReplicationInput.StandingChanged(Standing.VOTING));
        tick(300);
    }

    /**
     * A write that waited out its timeout in the socket, while the process was paused, must not be applied. Its client
     * has given up and may have written a newer value through another node, which the old write would overwrite.
     */
    @Test
    void writeThatIsReadAfterAPauseBeyondItsTimeoutIsNotApplied() {
        nowMs += 30_000;
        loop.ask(nowMs, 1, INCREMENT);
        tick(300);

        assertThat(shell.stores).isZero();
        assertThat(shell.replies)
                .singleElement()
                .isInstanceOfSatisfying(
                        ClientReply.Failed.class,
                        failed -> assertThat(failed.code()).isEqualTo(ErrorCode.TIMEOUT));
    }

    @Test
    void writeThatArrivesOnceTheBacklogIsReadIsApplied() {
        nowMs += 30_000;
        tick(Backlog.TICKS + 1);
        loop.ask(nowMs, 1, INCREMENT);
        tick(300);

        assertThat(shell.stores).isOne();
        assertThat(shell.replies).singleElement().isInstanceOf(ClientReply.Written.class);
    }

    @Test
    void loopIsCatchingUpForAsLongAsItShortensDeadlines() {
        assertThat(loop.isCatchingUp(nowMs)).isFalse();
        nowMs += 30_000;
        assertThat(loop.isCatchingUp(nowMs)).isTrue();
        tick(Backlog.TICKS);
        assertThat(loop.isCatchingUp(nowMs)).isTrue();
        tick(1);
        assertThat(loop.isCatchingUp(nowMs)).isFalse();
    }

    @Test
    void partOfAWritesReplyIsReadInTheLaneOfItsFileAndNotOfItsSlot() {
        var ofFile = new LaneLoop(
                1,
                new Lanes(2, 2),
                lane -> new LaneMachine(NODE, ReplicationConfig.standard(), new Lane(lane, 2), new SplittableRandom(1)),
                shell);
        WireWriter name = new WireWriter().putLong(1).putRaw(new byte[3]);
        NODE.write(name);

        ofFile.ask(nowMs, 1, SampleRequests.of(INCREMENT.key().hidden(name.toBytes()), new Operation.Read(), 1, 1));

        assertThat(shell.replies).as("answered without the other loop").hasSize(1);
    }

    @Test
    void droppedReplicaWriteIsRefusedSoThatItsHomeSendsItAgain() {
        var home = new NodeId(1, 0, 1);
        loop.take(nowMs, new LoopInput.DroppedWrite(home, 7));

        assertThat(shell.sent)
                .containsExactly(new ReplicationEffect.Send(home, new Refused(7, Refused.Reason.OVERLOADED, null)));
    }

    @Test
    void writeWaitsForMemoryForItsReplyOrIsRefusedWithoutAnEffect() {
        long[] freeBytes = {0};
        loop.chargeTo(new NodeMemory() {
            @Override
            public long replyCreditBytes() {
                return 0;
            }

            @Override
            public boolean takeForReply(long bytes) {
                boolean fits = bytes <= freeBytes[0];
                freeBytes[0] -= fits ? bytes : 0;
                return fits;
            }

            @Override
            public void releaseReply(long bytes) {
                freeBytes[0] += bytes;
            }
        });
        shell.stored = KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(1, 1), Kind.BYTES, "", 0, 1, new byte[0], new byte[9_000]));
        ClientRequest take = INCREMENT.withOperation(new Operation.WithPrevious(new Operation.Delete(Condition.NONE)));
        loop.ask(nowMs, 1, take);
        tick(60);
        loop.ask(nowMs, 2, take);
        tick(60);
        assertThat(shell.replies).containsExactly(ReplyLimit.NO_ROOM);
        assertThat(shell.stores).isZero();

        freeBytes[0] = 20_000;
        tick(1);
        assertThat(shell.replies.getLast().heapBytes()).isEqualTo(9_000);
        assertThat(shell.stores).isOne();
        assertThat(freeBytes[0]).isEqualTo(20_000);
    }

    @Test
    void writeWhoseFirstTryTookMostOfALongTimeoutGetsItsSecond() {
        List<ClientRequest> tries = new ArrayList<>();
        var room = new ReplyRoom((_, request) -> tries.add(request), shell, 1, (_, _) -> {});
        room.ask(0, 1, INCREMENT.withTimeoutMs(10_000));
        room.onReply(8_500, 1, new ClientReply.Failed(ErrorCode.OVERLOADED, Outcome.NOT_APPLIED, "", 0, null, 1 << 20));
        assertThat(tries).hasSize(2);
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            nowMs += TICK_MS;
            loop.take(nowMs, new ReplicationInput.Tick(nowMs));
        }
    }

    /**
     * Fakes the event loop's surroundings: a disk that answers at once, and a list of the replies to clients.
     */
    private final class Shell implements LaneLoop.Shell {

        final List<ClientReply> replies = new ArrayList<>();
        final List<ReplicationEffect.Send> sent = new ArrayList<>();
        KvObject stored = KvObject.ABSENT;
        int stores;

        @Override
        public void perform(ReplicationEffect effect) {
            if (effect instanceof ReplicationEffect.Load load) {
                loop.take(nowMs, new ReplicationInput.Loaded(load.loadId(), stored));
            } else if (effect instanceof ReplicationEffect.Store store) {
                stores++;
                loop.take(nowMs, new ReplicationInput.Stored(store.storeId()));
            } else if (effect instanceof ReplicationEffect.Send send) {
                sent.add(send);
            }
        }

        @Override
        public void answer(long requestId, ClientReply reply) {
            replies.add(reply);
        }

        @Override
        public void hand(int other, LoopInput input) {
            throw new AssertionError("there is no loop " + other);
        }
    }
}
