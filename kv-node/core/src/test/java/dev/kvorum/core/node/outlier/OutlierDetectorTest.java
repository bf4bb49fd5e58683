package dev.kvorum.core.node.outlier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.lane.ReplicationInput.Speed;
import dev.kvorum.core.lane.ReplicationInput.SpeedChanged;
import dev.kvorum.core.membership.packet.Transport;
import dev.kvorum.core.node.outlier.OutlierEffect.Send;
import dev.kvorum.core.node.outlier.OutlierPacket.Named;
import dev.kvorum.core.node.outlier.OutlierPacket.Tag;
import dev.kvorum.core.node.outlier.Slowness.Stage;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Fleet;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Node 0 beside two peers whose reports are made up. The simulator's scenario {@code slow} has whole clusters. */
class OutlierDetectorTest {

    private static final Figures HEALTHY = new Figures(1, 2, 0, 0, 200, 1_000);
    private static final List<RingNode> NODES = IntStream.range(0, 3)
            .mapToObj(i -> new RingNode(new NodeId(i, 7, i), "n" + i, "z" + i, 1, "h" + i, new Ports(1, 2, 3, 4, 5)))
            .toList();
    private static final NodeId SELF = NODES.getFirst().id();
    private static final NodeId PEER = NODES.get(1).id();

    private final OutlierDetector detector =
            new OutlierDetector(NODES.getFirst().id(), 0, OutlierDetector.FIRST_WAIT_MS);
    private final List<Stage> stages = new ArrayList<>();
    private final List<OutlierEffect> effects = new ArrayList<>();
    private Predicate<Send> arrives = _ -> true;
    private Figures ofPeers = HEALTHY;
    private long nowMs;
    private long diskMs = 2;
    private long bytesPerMs;
    private long lagMs;
    private long millicores;
    private long cpuMs;
    private int answerMs;

    @Test
    void belowItsFeatureLevelItSendsNothing() {
        begin(Feature.SLOW_NODES.level() - 1);
        diskMs = 5_000;
        pass(10_000);
        assertThat(effects).isEmpty();
    }

    @Test
    void aHungDiskIsNoticedWithoutDatagramsAndClientsAreNotSentAwayForEver() {
        arrives = send -> send.transport() == Transport.TCP;
        begin(Feature.KNOWN_LEVEL);
        diskMs = 5_000;
        pass(300_000);
        assertThat(stages).containsExactly(Stage.SLOW, Stage.UNREADY);
        assertThat(effects).containsOnlyOnce(new OutlierEffect.TellLanes(new SpeedChanged(Speed.STALLED)));
        assertThat(effects)
                .filteredOn(OutlierEffect.DismissClients.class::isInstance)
                .hasSize(4);
    }

    @Test
    void aFaultThatComesAndGoesIsOneFaultAndARelapseDoublesTheWait() {
        begin(Feature.KNOWN_LEVEL);
        for (int turn = 0; turn < 30; turn++) {
            diskMs = turn % 2 == 0 ? 300 : 2;
            pass(10_000);
        }
        pass(21_000);
        assertThat(stages).containsExactly(Stage.SLOW, Stage.RECOVERING, Stage.NONE);

        diskMs = 300;
        pass(3_000);
        diskMs = 2;
        pass(59_000);
        assertThat(stages).endsWith(Stage.RECOVERING);
        pass(2_000);
        assertThat(stages).endsWith(Stage.NONE);
    }

    @Test
    void onePauseOnePartitionAndASaturatedNetworkAreNoSlowness() {
        bytesPerMs = 50_000;
        arrives = send -> send.packet().ping() % 4 != 0;
        begin(Feature.KNOWN_LEVEL);
        arrives = _ -> true;
        pass(10_000);
        bytesPerMs = 0;
        tick(20_000);
        arrives = _ -> false;
        pass(2_000);
        arrives = _ -> true;
        pass(10_000);
        assertThat(stages).isEmpty();
    }

    @Test
    void anIdleDiskIsTestedOnlyWhenAPeerComparesItselfWithIt() {
        begin(Feature.KNOWN_LEVEL);
        assertThat(effects).doesNotContain(new OutlierEffect.TestDisk());
        ofPeers = new Figures(1, 500, 0, 0, 200, 1_000);
        pass(500);
        assertThat(effects).contains(new OutlierEffect.TestDisk());
    }

    @Test
    void aColdProcessThatGetsMoreCpuThanItsPeersIsLeftToTheSlowStart() {
        millicores = 300;
        lagMs = 200;
        begin(Feature.KNOWN_LEVEL);
        pass(85_000);
        assertThat(stages).isEmpty();
        pass(15_000);
        assertThat(stages).startsWith(Stage.SLOW);
    }

    @Test
    void aColdProcessThatIsStarvedStepsBack() {
        millicores = 100;
        lagMs = 200;
        begin(Feature.KNOWN_LEVEL);
        assertThat(stages).startsWith(Stage.SLOW);
    }

    @Test
    void aBusyControlLoopIsNoSlowNetwork() {
        begin(Feature.KNOWN_LEVEL);
        answerMs = 80;
        pass(10_000);
        assertThat(stages).isEmpty();
    }

    @Test
    void aStalledDiskIsTestedAlsoIfTheNodeHasSteppedBackForAnotherCause() {
        lagMs = 200;
        begin(Feature.KNOWN_LEVEL);
        diskMs = 5_000;
        pass(1_000);
        assertThat(effects).contains(new OutlierEffect.TestDisk());
    }

    @Test
    void aStalledNodeThatAQuorumNeedsRefusesNothingAndRarelyTestsItsDisk() {
        begin(Feature.KNOWN_LEVEL);
        diskMs = 5_000;
        pass(10_000);
        arrives = send -> send.to().equals(NODES.getLast());
        pass(6_000);
        assertThat(effects)
                .filteredOn(OutlierEffect.TellLanes.class::isInstance)
                .endsWith(
                        new OutlierEffect.TellLanes(new SpeedChanged(Speed.STALLED)),
                        new OutlierEffect.TellLanes(new SpeedChanged(Speed.SLOW)));

        effects.clear();
        pass(60_000);
        assertThat(effects).filteredOn(OutlierEffect.TestDisk.class::isInstance).hasSize(2);
    }

    @Test
    void aDiskThatWasAsSlowAsAllOthersIsTestedAgainNowAndThen() {
        ofPeers = new Figures(1, 1_000, 0, 0, 200, 1_000);
        diskMs = 1_000;
        begin(Feature.KNOWN_LEVEL);

        effects.clear();
        pass(60_000);
        assertThat(effects).filteredOn(OutlierEffect.TestDisk.class::isInstance).hasSize(2);
        assertThat(stages).isEmpty();
    }

    @Test
    void theAnswerToACalmPeerTravelsWithTheNextPing() {
        begin(Feature.KNOWN_LEVEL);
        nowMs += 30;
        assertThat(answersTo(Tag.of(PEER, SELF), 7, HEALTHY)).isEmpty();
        nowMs -= 30;
        tick(0);
        assertThat(answers()).singleElement().satisfies(packet -> {
            assertThat(packet.ping()).isPositive();
            assertThat(packet.answer()).isEqualTo(7);
            assertThat(packet.heldMs()).isEqualTo(OutlierDetector.TICK_MS - 30);
        });
    }

    @Test
    void aPeerThatLosesPingsIsAnsweredAtOnceAndInOrder() {
        begin(Feature.KNOWN_LEVEL);
        answersTo(Tag.of(PEER, SELF), 7, HEALTHY);
        assertThat(answersTo(Tag.of(PEER, SELF), 8, new Figures(1, 2, 2, 0, 200, 1_000)))
                .extracting(OutlierPacket::answer)
                .containsExactly(7L, 8L);
    }

    @Test
    void anOlderReleaseIsAnsweredAtOnceAndByName() {
        begin(Feature.QUIET_LINKS.level() - 1);
        assertThat(answersTo(new Named(PEER, SELF), 7, HEALTHY)).singleElement().satisfies(packet -> {
            assertThat(packet.route()).isEqualTo(new Named(SELF, PEER));
            assertThat(packet.encode()).startsWith('O', 1);
            assertThat(packet.answer()).isEqualTo(7);
        });
    }

    @Test
    void aPingForAnotherNodeIsNotAnswered() {
        begin(Feature.KNOWN_LEVEL);
        answersTo(Tag.of(PEER, NODES.getLast().id()), 7, HEALTHY);
        answersTo(Tag.of(SELF, PEER), 7, HEALTHY);
        tick(0);
        assertThat(answers()).isEmpty();
    }

    private List<OutlierPacket> answersTo(OutlierPacket.Route route, long number, Figures figures) {
        var report = new OutlierPacket.Report(figures, OutlierPacket.Fitness.WELL, null);
        var ping = new OutlierPacket(route, number, OutlierPacket.NONE, 0, report);
        step(new OutlierInput.Received(Transport.UDP, OutlierPacket.decode(ping.encode())));
        return answers();
    }

    private List<OutlierPacket> answers() {
        return effects.stream()
                .filter(Send.class::isInstance)
                .map(effect -> OutlierPacket.decode(((Send) effect).packet().encode()))
                .filter(packet -> packet.answer() != OutlierPacket.NONE)
                .toList();
    }

    private void begin(int featureLevel) {
        AuthorityState first = Rules.found(
                Fleet.document("test", 8, 3, NODES, List.of(NODES.getFirst().id())));
        step(new OutlierInput.RingChanged(first.ring(), first.rows(), featureLevel));
        pass(30_000);
    }

    private void pass(int ms) {
        for (int passedMs = 0; passedMs < ms; passedMs += OutlierDetector.TICK_MS) {
            tick(0);
        }
    }

    private void tick(int lateMs) {
        nowMs += OutlierDetector.TICK_MS + lateMs;
        cpuMs += millicores * OutlierDetector.TICK_MS / 1_000;
        step(new OutlierInput.Tick(OutlierInput.Mode.ON, lateMs + lagMs, diskMs, cpuMs, nowMs * bytesPerMs));
    }

    private void step(OutlierInput input) {
        List<OutlierEffect> out = new ArrayList<>();
        detector.step(nowMs, input, out::add);
        effects.addAll(out);
        for (OutlierEffect effect : out) {
            if (effect instanceof OutlierEffect.Shows shows) {
                stages.add(shows.slowness().stage());
            } else if (effect instanceof Send send && arrives.test(send)) {
                OutlierPacket ping = send.packet();
                var report = new OutlierPacket.Report(ofPeers, OutlierPacket.Fitness.WELL, null);
                var back = Tag.of(send.to().id(), SELF);
                var answer = new OutlierPacket(back, OutlierPacket.NONE, ping.ping(), 0, report);
                nowMs += answerMs;
                step(new OutlierInput.Received(send.transport(), OutlierPacket.decode(answer.encode())));
            }
        }
    }
}
