package dev.kvorum.server.control;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.AuthorityMessage;
import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.Enrolment;
import dev.kvorum.core.node.EnrolmentEffect;
import dev.kvorum.core.node.EnrolmentInput;
import dev.kvorum.core.node.ForcedRecovery;
import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.node.Leftovers;
import dev.kvorum.core.node.NodeInput;
import dev.kvorum.core.node.NodeStanding.State;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.node.link.InquiryMessage;
import dev.kvorum.core.node.link.LoadMessage;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.server.door.ClusterControl;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.net.PeerTls;
import dev.kvorum.server.peer.ControlLinks;
import dev.kvorum.server.scan.ScanShell;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Enrolment} machine, which decides whether this process may serve as a cluster member, must wait, or
 * must restart. This class feeds it the answers of the authority and the greetings of other nodes, and carries out its
 * decisions. Runs on the control loop.
 */
public final class EnrolmentShell implements ControlLinks.Listener, AuthorityShell.Node {

    private static final Logger LOG = LoggerFactory.getLogger(EnrolmentShell.class);
    private static final int POLICY_LOOK_MS = 250;

    /** The reasons for which this node can reject another node's greeting. Each has a counter in the metrics. */
    private static final List<RefusalCode> REFUSALS = List.of(
            RefusalCode.FOREIGN_CLUSTER,
            RefusalCode.FOREIGN_GENERATION,
            RefusalCode.CLUSTER_CONFLICT,
            RefusalCode.IDENTITY_TAKEN,
            RefusalCode.OLD_COPY,
            RefusalCode.VOLUME_LOST);

    /**
     * Callbacks that make the rest of the node join its cluster, switch to a new ring, change its state, or leave the
     * cluster.
     */
    public interface Node extends NodeView {
        /** The node may now serve as a cluster member: it starts membership and the lanes with this ring and state. */
        void join(SharedGreetings greetings, CurrentRing founded);

        /** Makes the node serve requests with this newer ring and state from now on. */
        void adopt(CurrentRing founded);

        /**
         * Reports an event that may change the node's lifecycle state, such as starting or ready, which the admin API
         * and the health probes show. An example is that the node must wait for the cluster to register it.
         */
        void take(NodeInput input);

        /** The node is retired: it finishes the requests in flight, and stops talking to other nodes. */
        void fallSilent();

        /** Passes on a message about scans, because the roll call before a discard uses them too. */
        void onScan(NodeId from, ScanMessage message);
    }

    final ScanShell scan;
    final ShardLoads loads;
    BiConsumer<NodeId, InquiryMessage> inquiries = (_, _) -> {};
    private final Context context;
    private final AuthorityStart start;
    private final Node node;
    private final ProcessEnd processEnd;
    private final SharedGreetings greetings;
    private final ControlLinks links;
    private final AuthorityShell shell;
    private final Enrolment machine;
    private final Leftovers.Past past;
    private final Start process;
    private Future<?> raising = Future.succeededFuture();
    private volatile boolean retired;

    EnrolmentShell(
            Context context, AuthorityStart start, AuthorityShell.Parts parts, Node node, ProcessEnd processEnd) {
        this.context = context;
        this.start = start;
        this.node = node;
        this.processEnd = processEnd;
        this.process = start.arrival().start();
        this.past = parts.past();
        this.machine = new Enrolment(
                start.id(),
                start.volumeId(),
                start.keepsContent() ? Enrolment.Volume.KEPT : Enrolment.Volume.ANEW,
                start.generation());
        this.greetings = new SharedGreetings(start, input -> context.runOnContext(here -> step(input)));
        this.links = new ControlLinks(
                context.owner(),
                new PeerTls(start.config().doors().keyring()),
                node.addresses(),
                start.config().node().bindHost(),
                this);
        this.shell = new AuthorityShell(context, parts, links, this);
        this.scan = new ScanShell(context, node, links, start.store());
        this.loads = new ShardLoads(
                (ms, task) -> context.owner().setTimer(ms, timer -> task.run()),
                (to, load) -> links.send(to, new ControlMessage.Load(load)));
    }

    void begin(GroupWrites.Found found) {
        node.take(new NodeInput.Waits(
                State.STARTING, "waits for the metadata leader (authority) to register its volume"));
        step(new EnrolmentInput.Found(past));
        links.beginSearch();
        shell.begin(found);
        context.owner().setPeriodic(POLICY_LOOK_MS, timer -> raiseIfClosed());
        Invitation invitation = start.kept().invitation();
        if (invitation != null) {
            onNeighbours(invitation.nodes());
        }
    }

    /**
     * The invitation that an empty node needs to join this cluster; null unless this node is itself a registered
     * member. May be called on any thread.
     */
    @Nullable
    Invitation invitation() {
        return retired
                ? null
                : Invitation.by(process, start.kept().document(), shell.view().state());
    }

    /** An older release knows no policy, and would open closed doors. So closing them ends the way back at once. */
    private void raiseIfClosed() {
        if (raising.isComplete()
                && start.config().doors().policy().isClosed()
                && shell.view().state().canEnable(Feature.SECURITY)) {
            raising = shell.decide(0, new Command.RaiseFeatureLevel(Feature.SECURITY.level()));
        }
    }

    /** May be called on any thread. */
    @Nullable
    Users usersIn(AuthorityState state) {
        return state.usersKnownTo(start.id(), process.volume());
    }

    Bootstrap document() {
        return start.kept().document();
    }

    ControlLinks links() {
        return links;
    }

    AuthorityShell shell() {
        return shell;
    }

    List<Reading> readings() {
        List<Reading> readings = new ArrayList<>();
        readings.add(Reading.of(
                "authority_leader_changes_total",
                "Times that this node saw the metadata leader change or disappear.",
                shell.leaderChanges()));
        readings.add(
                Reading.of("authority_links_open", "Open connections for the authority's messages.", links.open()));
        for (RefusalCode code : REFUSALS) {
            readings.add(Reading.of(
                    "greetings_refused_total",
                    "Handshakes of other nodes that this node refused.",
                    "code",
                    code.word(),
                    links.refused(code)));
        }
        return readings;
    }

    Future<Void> close() {
        shell.end();
        return links.close();
    }

    // ---- decisions

    @Override
    public void step(EnrolmentInput input) {
        machine.step(Clock.nowMs(), input, this::perform);
        if (machine.hasEnded()) {
            shell.end();
        }
    }

    private void perform(EnrolmentEffect effect) {
        switch (effect) {
            case EnrolmentEffect.Join(Ring ring, AuthorityState state) -> node.join(greetings, adopted(ring, state));
            case EnrolmentEffect.Adopt(Ring ring, AuthorityState state) -> node.adopt(adopted(ring, state));
            case EnrolmentEffect.ToNode(NodeInput input) -> node.take(input);
            case EnrolmentEffect.Known() -> processEnd.forgetArrival();
            case EnrolmentEffect.ProposeRecovery(long generation) -> proposeRecovery(generation);
            case EnrolmentEffect.Forsake(String why) -> processEnd.forsake(why);
            case EnrolmentEffect.Supersede(long generation) -> processEnd.supersede(generation);
            case EnrolmentEffect.ForgetPast() -> processEnd.write(new FormerGenerations(start)::forget, () -> {});
            case EnrolmentEffect.KeepLeftovers(Leftovers leftovers, String why) ->
                processEnd.endAfter(() -> new FormerGenerations(start).replaceBy(leftovers, past), why);
            case EnrolmentEffect.Rename(NodeId id) -> processEnd.rename(id);
            case EnrolmentEffect.Stay() ->
                LOG.error("this node cannot rejoin the cluster by itself; fix the"
                        + " cause for which it is fenced, and restart it");
            case EnrolmentEffect.FallSilent() -> {
                retired = true;
                links.endSearch();
                node.fallSilent();
            }
            case EnrolmentEffect.KeepRetirement() -> processEnd.retire();
            case EnrolmentEffect.StartOver() -> processEnd.startOver();
        }
    }

    private CurrentRing adopted(Ring ring, AuthorityState state) {
        greetings.adopt(ring, state);
        node.addresses().follow(ring.nodes().stream().map(Seed::of).toList());
        links.judgeAgain();
        var current = new CurrentRing(state, ring);
        return start.config().alone().showsDefaultAsCluster() ? current.withDefaultAsCluster() : current;
    }

    private void proposeRecovery(long generation) {
        LOG.warn("forced recovery: this node leads generation {} of the cluster", generation);
        shell.decide(0, new Command.Recover(generation, List.of(start.id())))
                .onSuccess(decision -> LOG.info("result of the forced recovery: {}", decision));
    }

    /**
     * Begins a new generation of the authority with this node as its only voter, after most of the voters were lost.
     * May be called on any thread. Completes when the new generation is stored, just before this process exits.
     */
    Future<ClusterControl.Recovery> recover(String clusterId, long generation) {
        Promise<ClusterControl.Recovery> answer = Promise.promise();
        context.runOnContext(here -> {
            String refusal = new ForcedRecovery(clusterId, generation).refusal(process, shell.authority());
            if (refusal != null) {
                answer.complete(new ClusterControl.Recovery.Refused(refusal));
                return;
            }
            long applied = shell.authority().durable().index();
            Workers.resultOf(
                            start.beginGeneration(generation, shell.authority().durable()),
                            Objects.requireNonNull(Vertx.currentContext()))
                    .onFailure(answer::fail)
                    .onSuccess(synced -> {
                        answer.complete(new ClusterControl.Recovery.Begun(generation, applied));
                        context.runOnContext(ended -> step(new EnrolmentInput.Recovered(generation)));
                    });
        });
        return answer.future();
    }

    @Override
    public void onBug() {
        processEnd.halt();
    }

    // ---- what other nodes say

    @Override
    public Greeting greeting(@Nullable NodeId other, @Nullable Greeting shown) {
        return greetings.greeting(other, shown);
    }

    @Override
    public GreetingVerdict judge(Greeting other) {
        return greetings.judge(other);
    }

    @Override
    public GreetingVerdict judgeAgain(Greeting other) {
        return greetings.judgeAgain(other);
    }

    @Override
    public @Nullable RingNode place(NodeId other) {
        return greetings.place(other);
    }

    @Override
    public RingNode self() {
        return process.node();
    }

    @Override
    public boolean exchangesAddresses() {
        CurrentRing ring = node.founded();
        return ring != null && ring.has(Feature.ADDRESSES);
    }

    @Override
    public void onPacket(ConsensusPacket packet) {
        shell.step(new AuthorityGroupInput.PacketReceived(packet));
    }

    @Override
    public void onMessage(NodeId from, AuthorityMessage message) {
        shell.step(new AuthorityGroupInput.MessageReceived(from, message));
    }

    @Override
    public @Nullable ControlMessage newsFor(Greeting other) {
        return greetings.newsFor(other);
    }

    @Override
    public void onRetired(NodeId id) {
        step(new EnrolmentInput.Retired(id));
    }

    @Override
    public void onNeighbours(List<RingNode> nodes) {
        shell.step(greetings.meet(nodes));
    }

    @Override
    public void onLoad(NodeId from, LoadMessage message) {
        loads.onMessage(from, message);
    }

    @Override
    public void onInquiry(NodeId from, InquiryMessage message) {
        inquiries.accept(from, message);
    }

    @Override
    public void onScan(NodeId from, ScanMessage message) {
        scan.onMessage(from, message);
        node.onScan(from, message);
    }
}
