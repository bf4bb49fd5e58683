package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.log.LogReplay;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.lane.log.LogOrder;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of the change log that need rarer coincidences than simulated runs bring about. */
class LateRecordsTest {

    private static final long HORIZON_MS = 100;

    /** For {@code CoreChecksTest}. */
    @SuppressWarnings("JUnitMethodInvoked") // the class loader of a mutant has no test runner
    static boolean findsABug() {
        try {
            new LateRecordsTest().afterADropALeaderReportsOnlyWhenTheReplicasHaveWhatItHadRecorded();
            new LateRecordsTest().aLateRecordOfASweptKeyIsIgnored();
            return false;
        } catch (AssertionError _) {
            return true;
        }
    }

    @Test
    void afterADropALeaderReportsOnlyWhenTheReplicasHaveWhatItHadRecorded() {
        var nodes = new ThreeLanes(ThreeLanes.LED);
        List<SlotRange> complete = new ArrayList<>();
        nodes.others = (node, effect) -> {
            if (effect instanceof ReplicationEffect.Logged(LogNews.Obeyed obeyed)) {
                complete.addAll(obeyed.complete());
            }
        };
        order(nodes, new LogOrder(1, 1, 1, 0, 1_000));
        nodes.lost = ThreeLanes.Sent::isWrite;
        ClientReply reply = nodes.reply(nodes.submit(0, ThreeLanes.KEY, ThreeLanes.put(10)));
        assertThat(reply.failure()).isNull();

        order(nodes, new LogOrder(2, 2, 1, 0, 1_000));
        order(nodes, new LogOrder(3, 2, 2, 500, 1_000));
        assertThat(complete).hasSize(7).noneMatch(slots -> slots.contains(ThreeLanes.KEY.slot()));

        complete.clear();
        nodes.lost = _ -> false;
        nodes.run(3_000);
        order(nodes, new LogOrder(4, 2, 3, 500, 1_000));
        assertThat(complete).hasSize(8);
    }

    @Test
    void aLateRecordOfASweptKeyIsIgnored() {
        assertThat(replayed(value(HORIZON_MS - 1))).isEqualTo(KvObject.ABSENT);
        assertThat(replayed(value(HORIZON_MS))).isEqualTo(value(HORIZON_MS));
    }

    private static void order(ThreeLanes nodes, LogOrder order) {
        nodes.tell(0, new ReplicationInput.LogOrdered(order));
        nodes.run(600);
    }

    private static KvObject replayed(KvObject logged) {
        return new LogReplay(1_000).objectOf(ThreeLanes.KEY, KvObject.ABSENT, HORIZON_MS, logged);
    }

    private static KvObject value(long atMs) {
        long revision = Hlc.plus(0, atMs);
        return KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(0, revision), Kind.BYTES, "", 0, revision, new byte[0], new byte[1]));
    }
}
