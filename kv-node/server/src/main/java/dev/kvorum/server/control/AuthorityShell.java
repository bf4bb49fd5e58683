package dev.kvorum.server.control;

import dev.kvorum.core.authority.Authority;
import dev.kvorum.core.authority.AuthorityEffect;
import dev.kvorum.core.authority.AuthorityInput;
import dev.kvorum.core.authority.AuthorityMessage;
import dev.kvorum.core.authority.AuthorityTrace;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.node.AuthorityGroupEffect;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.core.node.EnrolmentInput;
import dev.kvorum.core.node.Leftovers;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.server.door.AuthorityControl.Decision;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.peer.ControlLinks;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.OwnThread;
import dev.kvorum.storage.GroupRecords;
import dev.kvorum.storage.GroupRecords.Order;
import dev.kvorum.storage.commit.CommitListener;
import dev.kvorum.storage.commit.Submitted;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's member of the authority. It feeds the machine ticks, packets and completed disk writes, and carries
 * out its effects. Runs on the control loop; only {@link #view()} and {@link #decide} may be called from other threads.
 */
final class AuthorityShell implements CommitListener {

    private static final Logger LOG = LoggerFactory.getLogger(AuthorityShell.class);
    private static final long NOBODY_WAITS = -1;

    /**
     * Callbacks through which the rest of the node learns what the authority has decided, and of failures in this
     * node's member of it.
     */
    interface Node {
        /** Passes news of the authority to this process's enrolment. */
        void step(EnrolmentInput input);

        /**
         * The authority's machine on this node has hit a bug, or a write of its records has failed. Its state can no
         * longer be trusted, so the process must exit.
         */
        void onBug();
    }

    /**
     * Everything needed to run this node's member of the authority: the machine, access to its records on disk, and
     * their content at startup.
     */
    record Parts(
            AuthorityGroup group,
            GroupRecords records,
            GroupWrites.Found found,
            VolumeFormat format,
            Leftovers.Past past) {}

    private final Vertx vertx;
    private final Context context;
    private final Node node;
    private final ControlLinks links;
    private final AuthorityGroup group;
    private final GroupRecords records;
    private final VolumeFormat format;
    private final Map<Long, Promise<Decision>> waiting = new HashMap<>();
    private final ArrayDeque<AuthorityGroupInput> next = new ArrayDeque<>();
    private final OwnThread thread;
    private boolean stepping;
    private long lastTicket;
    private long leaderChanges;
    private Role role = Role.FOLLOWER;
    private volatile AuthorityView view;
    private Runnable watcher = () -> {};
    private boolean ended;

    AuthorityShell(Context context, Parts parts, ControlLinks links, Node node) {
        this.vertx = context.owner();
        this.context = context;
        this.node = node;
        this.thread = new OwnThread(bug -> node.onBug());
        this.links = links;
        this.group = parts.group();
        this.records = parts.records();
        this.format = parts.format();
        this.view = look();
    }

    /** Starts the machine with the log and state that were on disk at startup. */
    void begin(GroupWrites.Found found) {
        if (!thread.isThis()) {
            return;
        }
        Damage damage = found.damage();
        stepping = true;
        group.begin(Clock.nowMs(), found.saved(), damage == null ? new Damage.None() : damage, this::perform);
        stepping = false;
        vertx.setPeriodic(AuthorityGroup.TICK_MS, timer -> step(new AuthorityGroupInput.Tick()));
        step(new AuthorityGroupInput.Tick());
    }

    /** Only for the control loop. */
    Authority authority() {
        return group.authority();
    }

    /** Only for the control loop. */
    Configuration members() {
        return group.log().configuration();
    }

    AuthorityView view() {
        return view;
    }

    /** The watcher runs within a step, whenever the view has a new state. */
    void watch(Runnable onNewState) {
        watcher = onNewState;
    }

    /** How often this node has seen the authority's leader change or vanish since the process started. */
    long leaderChanges() {
        return leaderChanges;
    }

    /** Submits a command to the authority, from any thread. The future completes on the control loop. */
    Future<Decision> decide(long session, Command command) {
        Promise<Decision> decision = Promise.promise();
        context.runOnContext(here -> {
            if (ended) {
                decision.fail("it is retired, fenced or stopping");
                return;
            }
            long ticket = ++lastTicket;
            waiting.put(ticket, decision);
            step(new AuthorityGroupInput.Submit(new AuthorityInput.Submit(ticket, session, command)));
        });
        return decision.future();
    }

    void onMembers(SortedSet<NodeId> alive) {
        step(new AuthorityGroupInput.MembersChanged(new AuthorityInput.MembersChanged(alive)));
    }

    /** Stops the machine. Commands that still wait for an answer are answered with an unknown outcome. */
    void end() {
        ended = true;
        waiting.values()
                .forEach(decision -> decision.tryComplete(
                        new Decision.Unanswered(AuthorityEffect.Trouble.TIMEOUT, Outcome.UNKNOWN)));
        waiting.clear();
    }

    // ---- the machine

    /**
     * Passes one input to the machine, and carries out its effects. The machine is not reentrant, so an input that an
     * effect causes is queued until the current one is handled.
     */
    void step(AuthorityGroupInput input) {
        if (ended || !thread.isThis()) {
            return;
        }
        if (stepping) {
            next.add(input);
            return;
        }
        stepping = true;
        try {
            group.step(Clock.nowMs(), input, this::perform);
            while (!next.isEmpty()) {
                group.step(Clock.nowMs(), next.remove(), this::perform);
            }
            long before = view.applied();
            view = look();
            if (view.applied() != before) {
                watcher.run();
            }
        } catch (RuntimeException bug) {
            LOG.error("internal error in the metadata group (authority) at {}: exiting to restart", input, bug);
            ended = true;
            node.onBug();
        } finally {
            stepping = false;
        }
    }

    private AuthorityView look() {
        var log = group.log();
        var durable = group.authority().durable();
        return new AuthorityView(
                durable.state(),
                group.authority().leader(),
                log.role(),
                log.term(),
                durable.index(),
                log.commitIndex(),
                log.configuration().voters().stream().map(ReplicaId::node).toList());
    }

    private void perform(AuthorityGroupEffect effect) {
        switch (effect) {
            case AuthorityGroupEffect.SendPacket(ConsensusPacket packet) ->
                links.send(packet.to().node(), new ControlMessage.LogPacket(packet));
            case AuthorityGroupEffect.Store(long opId, AuthorityGroupWrite write) -> {
                format.before(write, group.authority().state());
                require(GroupWrites.submit(records, new Order(opId, this), write));
            }
            case AuthorityGroupEffect.Compact(long through) ->
                require(records.compact(new Order(NOBODY_WAITS, this), through));
            case AuthorityGroupEffect.Decided(AuthorityEffect decided) -> perform(decided);
            case AuthorityGroupEffect.RoleChanged(Role now, long term) -> onRole(now, term);
            case AuthorityGroupEffect.LogLost(String what) -> node.step(new EnrolmentInput.Forgotten(what));
            case AuthorityGroupEffect.HandsOver(var successor, var unreachable) ->
                LOG.warn(
                        "no answer from {}, which are alive: asking {} to lead the metadata group (authority)",
                        unreachable.stream().map(this::nameOf).toList(),
                        nameOf(successor.node()));
            case AuthorityGroupEffect.LogTrace(var event) -> LOG.debug("{}", event);
        }
    }

    /**
     * Stops the machine if the store has refused one of its writes. That happens only when the store is closing or has
     * failed, so the process is about to exit. To other nodes, this member seems to have crashed already.
     */
    private void require(Submitted submitted) {
        if (submitted != Submitted.ACCEPTED) {
            LOG.warn("the local store refused a write of cluster metadata (authority): {}", submitted);
            ended = true;
        }
    }

    private void onRole(Role now, long term) {
        leaderChanges++;
        if (now != role) {
            LOG.info("{} of the metadata group (authority) in term {}", now, term);
        }
        role = now;
        if (now == Role.LEADER) {
            node.step(new EnrolmentInput.Leads(authority().durable().state()));
        }
    }

    private String nameOf(NodeId id) {
        NodeEntry entry = authority().state().node(id);
        return entry == null ? id.shortName() : entry.node().name();
    }

    private void perform(AuthorityEffect effect) {
        switch (effect) {
            case AuthorityEffect.Send(NodeId to, AuthorityMessage message) ->
                links.send(to, new ControlMessage.Command(message));
            case AuthorityEffect.Call(String host, var ports, AuthorityMessage message) ->
                links.call(host, ports.membership(), new ControlMessage.Command(message));
            case AuthorityEffect.RingChanged(Ring ring, AuthorityState state) -> {
                format.before(state.features());
                node.step(new EnrolmentInput.Decided(ring, state));
            }
            case AuthorityEffect.Registered(CommandResult.Registered answer) -> onRegistered(answer);
            case AuthorityEffect.RegistrationRefused(RefusalCode code, String detail) ->
                node.step(new EnrolmentInput.Refused(code, detail));
            case AuthorityEffect.RegistrationWaits(RefusalCode code, String reason) -> onWaits(code, reason);
            case AuthorityEffect.Answered(long ticket, long index, CommandResult answer) ->
                answer(ticket, new Decision.Answered(index, answer));
            case AuthorityEffect.Unanswered(long ticket, var trouble, var outcome) ->
                answer(ticket, new Decision.Unanswered(trouble, outcome));
            case AuthorityEffect.Trace(AuthorityTrace event) -> LOG.debug("{}", event);
            case AuthorityEffect.Propose inside -> throw inside(inside);
            case AuthorityEffect.ChangeMembers inside -> throw inside(inside);
            case AuthorityEffect.Installed inside -> throw inside(inside);
            case AuthorityEffect.Store inside -> throw inside(inside);
        }
    }

    private void onRegistered(CommandResult.Registered answer) {
        LOG.info("registered: {}", answer);
        node.step(new EnrolmentInput.Registered(answer));
    }

    private void onWaits(RefusalCode code, String reason) {
        if (code == RefusalCode.NOT_FOUNDED) {
            LOG.info("not registered yet: {}", reason);
        } else {
            LOG.warn("not registered yet, {}: {}", code.word(), reason);
        }
        node.step(new EnrolmentInput.Waits(code, reason));
    }

    private static RuntimeException inside(AuthorityEffect effect) {
        return new IllegalStateException(effect + " is between the log and the authority");
    }

    private void answer(long ticket, Decision decision) {
        Promise<Decision> waits = waiting.remove(ticket);
        if (waits != null) {
            waits.complete(decision);
        }
    }

    // ---- the committer's answers, on the committer's thread

    @Override
    public void committed(long[] opIds, int count) {
        context.runOnContext(here -> {
            for (int i = 0; i < count; i++) {
                step(new AuthorityGroupInput.Stored(opIds[i]));
            }
        });
    }

    @Override
    public void failed(long[] opIds, int count, Throwable cause) {
        context.runOnContext(here -> {
            LOG.error(
                    "a write of cluster metadata (authority) may not have reached the disk: exiting to restart", cause);
            ended = true;
            node.onBug();
        });
    }
}
