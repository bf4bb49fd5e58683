package dev.kvorum.server.resp.tools.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.door.BrokerShell;
import dev.kvorum.server.resp.connection.ClientLine;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.connection.RespLoop;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.SharedRounds;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.thread.TurnBudget;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Finds a user's connections on all event loops of this node, and asks the other nodes for theirs. */
final class Clients {

    /** A longer answer could fill the link, which would then drop the authority's messages. */
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    /** Lists are made at no more than 16 MB a second. */
    private static final int BYTES_PER_MS = 16_384;

    private static final int SLICE_CONNECTIONS = 256;

    private final Inquiries inquiries;
    private final List<RespLoop> loops;
    private final BrokerShell broker;
    private final SharedRounds<ClientFilter, byte[]> ofNode;
    private final SharedRounds<ClientFilter, byte[]> ofCluster;

    Clients(Inquiries inquiries, List<RespLoop> loops, BrokerShell broker) {
        this.inquiries = inquiries;
        this.loops = loops;
        this.broker = broker;
        this.ofNode = new SharedRounds<>(inquiries, this::listHere, lines -> lines.length / BYTES_PER_MS);
        this.ofCluster = new SharedRounds<>(inquiries, this::listEverywhere, lines -> lines.length / BYTES_PER_MS);
        inquiries.serve(Topic.LIST, in -> ofNode.next(ClientFilter.read(in)).map(Clients::listAnswer));
        inquiries.serve(Topic.KILL, in -> killHere(ClientFilter.read(in)).map(Clients::countAnswer));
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
        Future<Long> here = asked.failed() ? Future.succeededFuture(0L) : killHere(filter);
        return asked.compose(answers -> here.map(own -> own + sum(answers.values())));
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
        return visit(filter, connection -> lines.append(ClientLine.of(connection)))
                .map(_ -> lines.toString().getBytes(UTF_8));
    }

    private Future<Long> killHere(ClientFilter filter) {
        long[] killed = {0};
        return visit(filter, connection -> {
                    connection.abort();
                    killed[0]++;
                })
                .map(_ -> killed[0]);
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
        for (RespLoop loop : loops) {
            visited = visited.compose(_ -> {
                Promise<Void> done = Promise.promise();
                Inquiries.execute(
                        loop.context(),
                        () -> inSlices(() -> visit(List.copyOf(loop.connections()), filter, action, done)));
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

    private void inSlices(Runnable slice) {
        TurnBudget budget = TurnBudget.current();
        if (budget.hasTime()) {
            slice.run();
        } else {
            budget.later(TurnBudget.Part.CONNECTIONS, "client", this, slice);
        }
    }
}
