package dev.kvorum.server.resp.connection;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.connection.ConnectionLimits;
import dev.kvorum.core.node.connection.Input;
import dev.kvorum.core.node.connection.Shell;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.access.Verdict;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.DoorBugs;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.net.Presences;
import dev.kvorum.server.resp.order.LibraryFetch;
import dev.kvorum.server.resp.wire.RespClient;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import java.util.Objects;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives one {@link Connection} its event loop and its node. An exception in any of its steps closes only it. */
final class LoopShell implements Shell {
    private static final Logger LOG = LoggerFactory.getLogger(LoopShell.class);
    private static final Failed REVOKED = Failed.notApplied(
            ErrorCode.BAD_REQUEST,
            "this command was not run, because the connection's credentials are no longer valid");

    final Connection machine;
    final RespOutput output;
    final RespLoop loop;
    final RespClient client;
    final Choices choices;
    final Runnable onReady;
    private final Presence presence;
    private final Runnable onLoopTurnEnded;
    private final Requests store;

    LoopShell(RespLoop loop, NetSocketInternal socket, RespClient client, Choices choices, Input input) {
        this.loop = loop;
        this.client = client;
        this.choices = choices;
        this.presence = Presences.of(socket.channelHandlerContext().channel(), Presences.stallsOf(loop.context()));
        this.onReady = guarded(Connection::onReady);
        this.onLoopTurnEnded = guarded(Connection::onLoopTurnEnded);
        this.output = new RespOutput(socket, client, loop, loop.onLoop(onReady), guarded(Connection::breakOff));
        this.machine = new Connection(this, input, output, new BudgetShare(loop));
        this.store = loop.requests().admitted().ofConnection(machine);
    }

    Runnable guarded(Consumer<Connection> event) {
        return () -> {
            try {
                event.accept(machine);
            } catch (Throwable bug) {
                onBug(bug);
            }
        };
    }

    @Override
    public void submit(ClientRequest asked, Consumer<ClientReply> sink) {
        ClientRequest request = asked.of(presence);
        ReplySink told = reply -> {
            try {
                sink.accept(reply);
            } catch (Throwable bug) {
                onBug(bug);
            }
        };
        ConnectionAuth visitor = choices.visitor();
        if (visitor.verdict() != Verdict.ADMITTED && visitor.isRevoked()) {
            told.reply(REVOKED);
        } else if (Programs.isProgram(request.operation())
                && LibraryFetch.isNeeded(bucketOf(request.key()), request.operation())) {
            CurrentRing.Bucket bucket = founded().bucket(bucketOf(request.key()).name());
            (bucket == null ? store : new LibraryFetch(bucket, loop.budget().clients(), store)).submit(request, told);
        } else {
            store.submit(request, told);
        }
    }

    @Override
    public long nowNs() {
        return System.nanoTime();
    }

    @Override
    public Runnable after(long delayMs, Runnable task) {
        Vertx vertx = loop.context().owner();
        long timer = vertx.setTimer(delayMs, _ -> guarded(_ -> task.run()).run());
        return () -> vertx.cancelTimer(timer);
    }

    @Override
    public void awaitEndOfLoopTurn() {
        loop.atEndOfTurn(onLoopTurnEnded);
    }

    @Override
    public ConnectionLimits limits() {
        return loop.config();
    }

    /** The callers that share a connection never pause together, and do not rely on each other's writes. */
    @Override
    public int pipelinePauseMs() {
        return choices.isShared() ? 0 : loop.config().respPipelinePauseMs();
    }

    @Override
    public Gate gate() {
        return loop.requests().gate();
    }

    @Override
    public Presence presence() {
        return presence;
    }

    @Override
    public int sender() {
        return System.identityHashCode(this);
    }

    @Override
    public BucketSettings bucketOf(Key key) {
        return founded().buckets().get(key.baseBucket());
    }

    @Override
    public int replicationFactor() {
        return founded().ring().factor();
    }

    @Override
    public void onFinished(Operation operation, ClientReply reply, long startNs, long endNs) {
        loop.meter().finished(operation, reply, startNs, endNs);
    }

    @Override
    public void onStalled(long stalledMs) {
        LOG.warn(
                "closed the RESP connection of {}: it has read no reply for {} ms, and the node is short of memory;"
                        + " send shorter pipelines, or raise clientMemoryBytes",
                client.address(),
                stalledMs);
    }

    @Override
    public void onBug(Throwable bug) {
        if (!machine.isClosed()) {
            DoorBugs.log("the RESP client " + client.address(), bug);
        }
        machine.abort();
    }

    private CurrentRing founded() {
        return Objects.requireNonNull(choices.founded());
    }
}
