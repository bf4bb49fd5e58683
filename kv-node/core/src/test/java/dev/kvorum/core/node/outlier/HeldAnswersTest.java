package dev.kvorum.core.node.outlier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.node.outlier.OutlierEffect.Send;
import dev.kvorum.core.node.outlier.Slowness.Stage;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Fleet;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares how soon a node with a bad network steps back, with answers that wait for a ping and without. */
class HeldAnswersTest {

    private static final int SEEDS = Integer.getInteger("outlier.seeds", 200);
    private static final int FAULT_AT_MS = 5_000;
    private static final OutlierInput TICK = new OutlierInput.Tick(OutlierInput.Mode.ON, 1, 2, 0, 0);
    private static final List<RingNode> NODES = IntStream.range(0, 3)
            .mapToObj(i -> new RingNode(new NodeId(i, 7, i), "n" + i, "z" + i, 1, "h" + i, Fleet.PORTS))
            .toList();
    private static final AuthorityState STATE = Rules.found(
            Fleet.document("test", 8, 3, NODES, List.of(NODES.getFirst().id())));

    private record Due(long atMs, int node, OutlierInput input) {}

    /** What happens to the packets from and to node 0. */
    private record Fault(int lossPercent, int delayMs) {}

    /** Each tolerance is about twice the standard error of the difference. */
    @ParameterizedTest
    @CsvSource({"10, 0, 190", "30, 0, 65", "0, 100, 12"})
    void heldAnswersDoNotDelaySteppingBack(int lossPercent, int delayMs, int toleranceMs) {
        var fault = new Fault(lossPercent, delayMs);

        assertThat(meanMs(Feature.QUIET_LINKS.level(), fault))
                .isLessThanOrEqualTo(meanMs(Feature.QUIET_LINKS.level() - 1, fault) + toleranceMs);
    }

    private static double meanMs(int featureLevel, Fault fault) {
        return IntStream.range(0, SEEDS)
                .mapToLong(seed -> msUntilSteppedBack(featureLevel, fault, new SplittableRandom(seed)))
                .average()
                .orElseThrow();
    }

    private static long msUntilSteppedBack(int featureLevel, Fault fault, SplittableRandom random) {
        var due = new PriorityQueue<Due>(Comparator.comparingLong(Due::atMs));
        List<OutlierDetector> detectors = NODES.stream()
                .map(node -> new OutlierDetector(node.id(), 0, OutlierDetector.FIRST_WAIT_MS))
                .toList();
        for (int node = 0; node < NODES.size(); node++) {
            due.add(new Due(0, node, new OutlierInput.RingChanged(STATE.ring(), STATE.rows(), featureLevel)));
            due.add(new Due(1 + random.nextInt(Samples.EVERY_MS), node, TICK));
        }
        while (true) {
            Due next = due.remove();
            assertThat(next.atMs).isLessThan(60_000);
            List<OutlierEffect> effects = new ArrayList<>();
            detectors.get(next.node).step(next.atMs, next.input, effects::add);
            if (next.input instanceof OutlierInput.Tick) {
                due.add(new Due(next.atMs + OutlierDetector.TICK_MS, next.node, TICK));
            }
            for (OutlierEffect effect : effects) {
                if (effect instanceof OutlierEffect.Shows shows
                        && shows.slowness().stage() != Stage.NONE) {
                    assertThat(next.node).isZero();
                    return next.atMs - FAULT_AT_MS;
                }
                if (effect instanceof Send send) {
                    int to = NODES.indexOf(send.to());
                    boolean isHit = next.atMs >= FAULT_AT_MS && (next.node == 0 || to == 0);
                    if (!isHit || random.nextInt(100) >= fault.lossPercent) {
                        var received = new OutlierInput.Received(send.transport(), send.packet());
                        due.add(new Due(next.atMs + 1 + (isHit ? fault.delayMs : 0), to, received));
                    }
                }
            }
        }
    }
}
