package dev.kvorum.server.control;

import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.Role;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.Invitation;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.door.ClusterControl.Founding;
import dev.kvorum.server.door.ClusterControl.Recovery;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.MoveCost;
import dev.kvorum.server.door.Peers;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.door.RestoreControl;
import dev.kvorum.server.restore.Loader;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Contexts;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ties this node to its cluster, and gives the admin API access to the authority. An administrator or the operator
 * sends an empty node either a bootstrap document, to found a new cluster, or an invitation, to join a running one.
 * Once the node has accepted either, it belongs to that cluster for good. Methods may be called on any thread, unless
 * their comments say otherwise.
 */
public final class OwnCluster implements AuthorityControl {

    private static final String NOT_OPEN = "this node has not opened its store yet; ask again in a moment";
    private static final String NO_CLUSTER = "this node belongs to no cluster yet: it waits for the bootstrap document";

    private static final AuthorityView NOTHING =
            new AuthorityView(AuthorityState.EMPTY, null, Role.FOLLOWER, 0, 0, 0, List.of());

    private final Vertx vertx;
    private final ServerConfig config;
    private final Context context;
    private final ControlLoop control;
    private final EnrolmentShell.Node node;
    private final ProcessEnd processEnd;
    private final ShardSizes sizes;
    private final MoveTimes times;
    private final InquiryLinks inquiries;
    private final AtomicBoolean enrolling = new AtomicBoolean();
    private final AtomicBoolean hasCompany = new AtomicBoolean();
    private volatile @Nullable NodeStorage store;
    private volatile @Nullable FoundingDocument document;
    private volatile @Nullable EnrolmentShell enrolment;
    private volatile Supplier<List<Long>> ownRequests = List::of;

    /** Null if the node belonged to a cluster when its store was opened. */
    private volatile @Nullable Loader loader;

    /**
     * Prepares to track which cluster this node belongs to. That stays unknown until {@link #load} has read the store.
     *
     * @param context the event loop on which this node's member of the authority is to run
     */
    public OwnCluster(
            ServerConfig config,
            Context context,
            ControlLoop control,
            EnrolmentShell.Node node,
            ProcessEnd processEnd) {
        this.vertx = context.owner();
        this.config = config;
        this.context = context;
        this.control = control;
        this.node = node;
        this.processEnd = processEnd;
        this.sizes = new ShardSizes(vertx, () -> store);
        this.inquiries = new InquiryLinks(context, node, control);
        this.times = new MoveTimes(sizes::estimate);
    }

    /**
     * Checks whether the store holds a bootstrap document, which means that this node already belongs to a cluster. If
     * so, starts this node's member of the authority and completes with true.
     */
    public Future<Boolean> load(NodeStorage opened) {
        FoundingDocument kept = new FoundingDocument(opened);
        store = opened;
        return Workers.call(vertx, () -> Optional.ofNullable(kept.load()))
                // This lets the node accept admin requests to join a cluster. Before the store was read, such a request
                // could overwrite the record of the cluster to which the node already belongs.
                .compose(found -> {
                    FoundingDocument.Kept accepted = found.orElse(null);
                    loader =
                            accepted == null ? new Loader(opened, config.doors().keyring()) : null;
                    document = kept;
                    return accepted == null
                            ? Future.succeededFuture(false)
                            : enrol(opened, accepted).map(true);
                });
    }

    /**
     * Starts this node's member of the authority, unless it is running already. The node serves clients only after that
     * member has supplied a ring.
     */
    private Future<Void> enrol(NodeStorage opened, FoundingDocument.Kept kept) {
        if (!enrolling.compareAndSet(false, true)) {
            return Future.succeededFuture();
        }
        return Workers.call(vertx, () -> {
                    node.addresses().load(config.node().dataDir());
                    return AuthorityStart.of(config, opened, kept);
                })
                .compose(start -> Workers.call(vertx, start::read)
                        .compose(parts -> Contexts.run(context, () -> begin(start, parts))));
    }

    private void begin(AuthorityStart start, AuthorityShell.Parts parts) {
        EnrolmentShell begun = new EnrolmentShell(context, start, parts, node, processEnd);
        begun.loads.countBy(ownRequests);
        inquiries.begin(begun);
        enrolment = begun;
        control.enrol(begun);
        begun.begin(parts.found());
    }

    public Future<Founding> found(Bootstrap sent) {
        FoundingDocument accepting = document;
        NodeStorage opened = store;
        if (accepting == null || opened == null) {
            return Future.succeededFuture(new Founding.Refused(NOT_OPEN));
        }
        return Workers.call(vertx, () -> accepting.accept(sent, config.node().zone(), loader))
                .compose(answer -> {
                    FoundingDocument.Kept accepted = accepting.kept();
                    return answer instanceof Founding.Accepted && accepted != null
                            ? enrol(opened, accepted).map(answer)
                            : Future.succeededFuture(answer);
                });
    }

    @Override
    public @Nullable RestoreControl restoring() {
        return Optional.ofNullable(loader).filter(Loader::isOpen).orElse(null);
    }

    /** The notes that were found when the store was opened, and the horizons of a restore since then. */
    public List<Note> withRestored(List<Note> found) {
        List<Note> all = new ArrayList<>(found);
        Optional.ofNullable(loader).map(Loader::horizons).ifPresent(all::addAll);
        return all;
    }

    /** The backup from which the cluster was bootstrapped; null if it began empty. */
    public Bootstrap.@Nullable Origin origin() {
        return Optional.ofNullable(enrolment)
                .map(begun -> begun.document().origin())
                .orElse(null);
    }

    @Override
    public @Nullable Invitation invitation() {
        EnrolmentShell begun = enrolment;
        return begun == null ? null : begun.invitation();
    }

    @Override
    public Future<Joining> join(Invitation invitation) {
        FoundingDocument accepting = document;
        NodeStorage opened = store;
        if (accepting == null || opened == null) {
            return Future.failedFuture(NOT_OPEN);
        }
        if (retired().isComplete()) {
            return Future.succeededFuture(new Joining.Conflict("this node is retired; restart it first"));
        }
        return Workers.call(vertx, () -> accepting.join(invitation, loader))
                .compose(answer -> answer instanceof Joining.Accepted
                        ? enrol(opened, Objects.requireNonNull(accepting.kept()))
                                .onSuccess(begun -> introduce(invitation))
                                .map(answer)
                        : Future.succeededFuture(answer));
    }

    /**
     * Passes the node addresses in an invitation to this node's member of the authority. This helps a node that was
     * down for so long that it knows none of the cluster's present nodes: a new invitation lets it find them.
     */
    private void introduce(Invitation invitation) {
        EnrolmentShell begun = enrolment;
        if (begun != null) {
            context.runOnContext(here -> begun.onNeighbours(invitation.nodes()));
        }
    }

    @Override
    public Future<MoveCost> moveCost() {
        return times.cost(authority().state());
    }

    /** Sets the source of this node's recent requests by shard. Must be called before {@link #load}. */
    public void countRequestsBy(Supplier<List<Long>> requests) {
        ownRequests = requests;
    }

    @Override
    public Future<long[]> requestsByShard(AuthorityState state) {
        EnrolmentShell begun = enrolment;
        NodeStorage opened = store;
        if (begun == null || opened == null) {
            return Future.failedFuture(NO_CLUSTER);
        }
        List<NodeId> others = state.nodes().keySet().stream()
                .filter(id -> !id.equals(opened.identity().nodeId())
                        && !state.isRetired(id)
                        && control.view().isAlive(id))
                .toList();
        return Contexts.on(context, () -> begun.loads.collect(state.shards().size(), others));
    }

    /** The users of this state; null if this process cannot rely on them yet. */
    public @Nullable Users usersIn(AuthorityState state) {
        EnrolmentShell begun = enrolment;
        return begun == null ? null : begun.usersIn(state);
    }

    public void onAdopted(AuthorityState state) {
        times.onAdopted(Clock.nowMs(), state);
        if (state.nodes().size() > 1 && hasCompany.compareAndSet(false, true)) {
            var _ = Workers.call(vertx, new StandaloneMark(config.node().dataDir())::remove);
        }
    }

    public Future<Recovery> recover(String clusterId, long generation) {
        EnrolmentShell begun = enrolment;
        return begun == null
                ? Future.succeededFuture(new Recovery.Refused(NO_CLUSTER))
                : begun.recover(clusterId, generation);
    }

    @Override
    public AuthorityView authority() {
        EnrolmentShell begun = enrolment;
        return begun == null ? NOTHING : begun.shell().view();
    }

    /** Sets the one watcher of the durable state. Called on the control loop, once the node has a ring. */
    public void watchAuthority(Runnable onNewState) {
        Objects.requireNonNull(enrolment, NO_CLUSTER).shell().watch(onNewState);
    }

    @Override
    public Future<Decision> decide(long session, Command command) {
        EnrolmentShell begun = enrolment;
        return begun == null ? Future.failedFuture(NO_CLUSTER) : begun.shell().decide(session, command);
    }

    /** Completes when this node learns that it is retired. */
    public Future<Void> retired() {
        return processEnd.retired();
    }

    public Peers peers() {
        return inquiries;
    }

    public ClusterKeys clusterKeys() {
        return Objects.requireNonNull(enrolment, NO_CLUSTER).scan;
    }

    /** Called on the control loop, and only when the node has a ring or has been sent a message. */
    public void send(NodeId to, ScanMessage message) {
        Objects.requireNonNull(enrolment, NO_CLUSTER).links().send(to, new ControlMessage.Scan(message));
    }

    /** The members of the authority's Raft group. Called on the control loop, once the node has a ring. */
    public Configuration members() {
        return Objects.requireNonNull(enrolment, NO_CLUSTER).shell().members();
    }

    public List<Reading> readings() {
        EnrolmentShell begun = enrolment;
        List<Reading> readings = new ArrayList<>(begun == null ? List.of() : begun.readings());
        readings.addAll(transitionReadings(authority().state()));
        return readings;
    }

    /**
     * Metrics of the shard moves that a running ring change causes. Every node reports the figures of the whole
     * cluster, so they must not be summed over nodes.
     */
    private List<Reading> transitionReadings(AuthorityState state) {
        List<Row> rows = state.rows();
        int left = state.history().target().movesFrom(rows);
        if (left > 0) {
            // Refresh the estimated shard size in the background, for the next metrics scrape to show.
            var _ = sizes.estimate(state);
        }
        List<Reading> readings = new ArrayList<>();
        readings.add(Reading.of(
                "transition_moves_remaining", "Replicas that have yet to move, in the whole cluster.", left));
        readings.add(Reading.of(
                "transition_bytes_remaining",
                "Estimated size of the replicas that have yet to move, in the whole cluster.",
                left * sizes.latest(state)));
        for (Move.Stage stage : Move.Stage.values()) {
            long moves = rows.stream()
                    .filter(row -> row.move() != null && row.move().stage() == stage)
                    .count();
            readings.add(Reading.of(
                    "transition_moves", "Moves under way in the whole cluster.", "stage", stage.word(), moves));
        }
        return readings;
    }

    /** Passes an input to the authority's machine, if the node belongs to a cluster. Called on the control loop. */
    public void tellAuthority(AuthorityGroupInput input) {
        if (input instanceof AuthorityGroupInput.BackgroundShare(int perMille)) {
            times.onBackgroundShare(perMille);
        }
        EnrolmentShell begun = enrolment;
        if (begun != null) {
            begun.shell().step(input);
        }
    }

    /**
     * Stops this node's member of the authority and closes its links. The other members are not told; they just stop
     * hearing from it. Called on the control loop.
     */
    public Future<Void> close() {
        Optional.ofNullable(loader).ifPresent(Loader::cancel);
        EnrolmentShell begun = enrolment;
        return begun == null ? Future.succeededFuture() : begun.close();
    }
}
