package dev.kvorum.server.resp.tools.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.node.connection.Settled;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.door.BrokerShell;
import dev.kvorum.server.resp.connection.Acceptor;
import dev.kvorum.server.resp.connection.ClientLine;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.SharedRounds;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.thread.TurnBudget;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds a user's connections on all event loops of this node, and asks the other nodes for theirs. */
final class Clients {

    /** A longer answer could fill the link, which would then drop the authority's messages. */
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    /** Lists are made at no more than 16 MB a second. */
    private static final int BYTES_PER_MS = 16_384;

    private static final int SLICE_CONNECTIONS = 256;

    private static final String IN_DOUBT =
            "TIMEOUT timeout the connections are closed, but the outcome of a write that was in flight is unknown";

    /** What {@code CLIENT KILL} has done. Nodes of release 0.3.0 send and read only the count. */
    private record Killed(long count, boolean isInDoubt) {
        static final Killed NONE = new Killed(0, false);

        static Killed read(WireReader in) {
            return new Killed(in.getVar(), in.remaining() > 0 && in.getByte() != 0);
        }

        byte[] toBytes() {
            return Inquiries.bytes(out -> out.putVar(count).putByte(isInDoubt ? 1 : 0));
        }

        Killed plus(Killed other) {
            return new Killed(count + other.count, isInDoubt || other.isInDoubt);
        }
    }

    private final Inquiries inquiries;
    private final List<Acceptor> loops;
    private final BrokerShell broker;
    private final SharedRounds<ClientFilter, byte[]> ofNode;
    private final SharedRounds<ClientFilter, byte[]> ofCluster;

    Clients(Inquiries inquiries, List<Acceptor> loops, BrokerShell broker) {
        this.inquiries = inquiries;
        this.loops = loops;
        this.broker = broker;
        this.ofNode = new SharedRounds<>(inquiries, this::listHere, lines -> lines.length / BYTES_PER_MS);
        this.ofCluster = new SharedRounds<>(inquiries, this::listEverywhere, lines -> lines.length / BYTES_PER_MS);
        inquiries.serve(Topic.LIST, in -> ofNode.next(ClientFilter.read(in)).map(Clients::listAnswer));
        inquiries.serve(Topic.KILL, in -> killHere(ClientFilter.read(in)).map(Killed::toBytes));
        inquiries.serve(
                Topic.UNBLOCK,
                in -> Future.succeededFuture(countAnswer(unblockHere(in.getVar(), in.getText(), in.getText()))));
    }

    Future<byte[]> list(Scope scope, ClientFilter filter) {
        return (scope == Scope.NODE ? ofNode : ofCluster).next(filter);
    }

    /** Closes and counts the connections. All nodes do so at once, or a client that reconnects could be hit twice. */
    Future<Long> kill(Scope scope, ClientFilter filter) {
        var asked = inquiries.ask(inquiries.others(scope), Topic.KILL, filter::write);
        Future<Killed> here = asked.failed() ? Future.succeededFuture(Killed.NONE) : killHere(filter);
        return asked.compose(answers -> here.map(own -> {
            Killed all = answers.values().stream().map(Killed::read).reduce(own, Killed::plus);
            Refusal.throwIfAny(all.isInDoubt ? IN_DOUBT : null);
            return all.count;
        }));
    }

    /** Ends a blocking command with the error, or as at its timeout if that is empty. Counts 1 if there was one. */
    Future<Long> unblock(Scope scope, long id, String user, String error) {
        return unblockHere(id, user, error) == 1
                ? Future.succeededFuture(1L)
                : inquiries
                        .ask(
                                inquiries.others(scope),
                                Topic.UNBLOCK,
                                out -> out.putVar(id).putText(user).putText(error))
                        .map(answers -> sum(answers.values()));
    }

    private long unblockHere(long id, String user, String error) {
        return broker.unblock(id, user, error.isEmpty() ? Answer.NIL_ARRAY : Answer.error(error)) ? 1 : 0;
    }

    private Future<byte[]> listEverywhere(ClientFilter filter) {
        Future<byte[]> here = ofNode.next(filter);
        return inquiries
                .ask(inquiries.others(Scope.CLUSTER), Topic.LIST, filter::write)
                .compose(answers -> here.map(own -> joined(own, answers.values())));
    }

    private static byte[] listAnswer(byte[] lines) {
        return lines.length > MAX_ANSWER_BYTES
                ? new byte[] {0}
                : Inquiries.bytes(out -> out.putByte(1).putRaw(lines));
    }

    private static byte[] joined(byte[] own, Collection<WireReader> answers) {
        WireWriter all = new WireWriter().putRaw(own);
        for (WireReader answer : answers) {
            if (answer.getByte() == 0) {
                throw new Refusal("ERR value_too_large the connections of one node make a list above "
                        + MAX_ANSWER_BYTES + " bytes; use TYPE or ID, or ask each node on its own port");
            }
            all.putRaw(answer.getRaw(answer.remaining()));
        }
        return all.toBytes();
    }

    private Future<byte[]> listHere(ClientFilter filter) {
        StringBuilder lines = new StringBuilder();
        return visit(filter, connection -> lines.append(isConnected(connection) ? ClientLine.of(connection) : ""))
                .map(_ -> lines.toString().getBytes(UTF_8));
    }

    /** Ends when nothing is in flight, also of matching connections that had closed already, which are not counted. */
    private Future<Killed> killHere(ClientFilter filter) {
        List<Future<Killed>> each = new ArrayList<>();
        return visit(filter, connection -> {
                    int count = isConnected(connection) ? 1 : 0;
                    Promise<Killed> settled = Promise.promise();
                    each.add(settled.future());
                    connection.abort();
                    connection
                            .machine()
                            .whenSettled(how -> settled.complete(new Killed(count, how == Settled.IN_DOUBT)));
                })
                .compose(_ -> inquiries.here(Future.all(each)))
                .map(_ -> each.stream().map(Future::result).reduce(Killed.NONE, Killed::plus));
    }

    private static boolean isConnected(RespConnection connection) {
        return connection.channel().isActive() && !connection.machine().isClosed();
    }

    private static byte[] countAnswer(long count) {
        return Inquiries.bytes(out -> out.putVar(count));
    }

    private static long sum(Collection<WireReader> answers) {
        return answers.stream().mapToLong(WireReader::getVar).sum();
    }

    /** Runs the action for each matching connection on its own event loop. The loops take turns. */
    private Future<Void> visit(ClientFilter filter, Consumer<RespConnection> action) {
        Future<Void> visited = Future.succeededFuture();
        for (Acceptor acceptor : loops) {
            visited = visited.compose(_ -> {
                Promise<Void> done = Promise.promise();
                Inquiries.execute(
                        acceptor.loop().context(),
                        () -> inSlices(() -> visit(withUnsettled(acceptor), filter, action, done)));
                return done.future();
            });
        }
        return inquiries.here(visited);
    }

    private void visit(
            List<RespConnection> left, ClientFilter filter, Consumer<RespConnection> action, Promise<Void> done) {
        int count = Math.min(left.size(), SLICE_CONNECTIONS);
        try {
            left.subList(0, count).stream().filter(filter::matches).forEach(action);
        } catch (RuntimeException bug) {
            done.fail(bug);
            return;
        }
        if (count == left.size()) {
            done.complete();
        } else {
            inSlices(() -> visit(left.subList(count, left.size()), filter, action, done));
        }
    }

    private static List<RespConnection> withUnsettled(Acceptor acceptor) {
        return Stream.concat(acceptor.connections().stream(), acceptor.unsettled().stream())
                .toList();
    }

    private void inSlices(Runnable slice) {
        TurnBudget budget = TurnBudget.current();
        if (budget.hasTime()) {
            slice.run();
        } else {
            budget.later(TurnBudget.Part.CONNECTIONS, "client", this, slice);
        }
    }
}
