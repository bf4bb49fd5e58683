package dev.kvorum.server.resp.tools;

import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.SharedRounds;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import io.netty.channel.ChannelFutureListener;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes the scripts of all nodes look like those of one server. A pool loads a script through another connection than
 * it calls it. Called on a connection's event loop.
 */
public final class ClusterScripts {

    private static final int SHA_CHARACTERS = 40;
    private static final byte[] NO = {};
    private static final byte[] YES = {1};

    /** What follows the text in the answer to {@code SHOW}. Nodes of 0.3.0 leave both out. */
    private static final int IS_LOADED = 1;

    private static final int MAY_BE_LOST = 2;

    private static final String LOST = "NOSCRIPT No matching script. It may have been evicted or be on a node that does"
            + " not answer, so the transaction is discarded. Please use SCRIPT LOAD or EVAL.";

    /** Its place is its code on the link. */
    private enum Verb {
        SHOW,
        EXISTS,
        FLUSH,
        KILL
    }

    private record Question(Verb verb, int bucket, List<String> shas) {

        static Question read(WireReader in) {
            Verb verb = VERBS.get(in.getByte());
            int bucket = (int) in.getVar();
            List<String> shas = new ArrayList<>();
            while (in.remaining() > 0) {
                shas.add(in.getText());
            }
            return new Question(verb, bucket, shas);
        }

        void write(WireWriter out) {
            out.putByte(VERBS.indexOf(verb)).putVar(bucket);
            shas.forEach(out::putText);
        }
    }

    private static final List<Verb> VERBS = List.of(Verb.values());

    private final NodeView node;
    private final Inquiries inquiries;
    private final SharedRounds<Question, List<byte[]>> rounds;
    private final ScriptCopies copies;

    ClusterScripts(NodeView node, Inquiries inquiries) {
        this.node = node;
        this.inquiries = inquiries;
        this.rounds = new SharedRounds<>(inquiries, this::askAll, _ -> 0);
        this.copies = new ScriptCopies(node, inquiries);
        inquiries.serve(Topic.FIND_SCRIPTS, this::serve);
        inquiries.serve(Topic.END_SCRIPTS, this::serve);
    }

    /**
     * Copies a script to this node if another has it, and then carries out the rest of the command. That runs even if a
     * node does not answer, because clients know what to do about {@code NOSCRIPT}. But a transaction must not lose one
     * of its commands through our fault, so it is then discarded.
     *
     * @param keptBytes what the command keeps in memory meanwhile
     */
    public void fetch(RespConnection connection, int bucket, String sha, long keptBytes, Runnable rest) {
        var question = new Question(Verb.SHOW, bucket, List.of(shortened(sha)));
        hold(connection, keptBytes, () -> rounds.next(question), done -> {
            List<byte[]> found = done.succeeded() ? done.result() : List.of(NO, NO, YES);
            String name = ScriptTexts.sha(found.getFirst());
            if (name.equalsIgnoreCase(sha) && found.get(IS_LOADED).length > 0) {
                node.scripts().texts().copy(bucket, name, found.getFirst());
            } else if (name.equalsIgnoreCase(sha)) {
                node.scripts().texts().cache(bucket, name, found.getFirst());
            } else if (found.get(MAY_BE_LOST).length > 0 && connection.session().isQueueing()) {
                connection.pipeline().onRefused(null, Gate.REFUSAL);
                throw new Refusal(LOST);
            } else if (done.failed()) {
                // The script may exist, so its NOSCRIPT is temporary.
                connection.pipeline().onRefused(null, Gate.REFUSAL);
            }
            rest.run();
        });
    }

    /** Sends a script that this node has loaded to all others, and then carries out the rest of the command. */
    public void load(RespConnection connection, int bucket, byte[] text, Runnable rest) {
        hold(connection, text.length, () -> copies.send(bucket, text), _ -> rest.run());
    }

    private <T> void hold(
            RespConnection connection, long keptBytes, Supplier<Future<T>> work, Consumer<AsyncResult<T>> rest) {
        var holding = new Holding(connection.loop().budget().clients());
        if (!holding.tryResize(keptBytes)) {
            throw new Refusal(ErrorLines.NO_ROOM);
        }
        // A connection that closes may never give the command its turn.
        ChannelFutureListener release = _ -> holding.release();
        connection.channel().closeFuture().addListener(release);
        inquiries.hold(connection, work, done -> {
            connection.channel().closeFuture().removeListener(release);
            holding.release();
            connection.session().resume(() -> rest.accept(done));
        });
    }

    /** Answers {@code SCRIPT EXISTS}. */
    public void exists(RespConnection connection, int bucket, List<String> shas) {
        var question = new Question(
                Verb.EXISTS,
                bucket,
                shas.stream().map(ClusterScripts::shortened).toList());
        inquiries.answer(
                connection,
                () -> rounds.next(question).otherwise(_ -> answer(question)),
                found -> Reply.array(
                        found.stream().map(each -> Reply.number(each.length)).toList()));
    }

    /** Carries out {@code SCRIPT FLUSH}. */
    public void flush(RespConnection connection, int bucket) {
        inquiries.answer(connection, () -> rounds.next(new Question(Verb.FLUSH, bucket, List.of())), _ -> Reply.OK);
    }

    /** Flushes the nodes that answer, and then carries out the rest of the command. */
    public void flush(RespConnection connection, int bucket, Runnable rest) {
        hold(connection, 0, () -> rounds.next(new Question(Verb.FLUSH, bucket, List.of())), _ -> rest.run());
    }

    /** Stops the bucket's long scripts on all nodes. */
    public void kill(RespConnection connection, int bucket) {
        inquiries.answer(
                connection,
                () -> rounds.next(new Question(Verb.KILL, bucket, List.of())),
                found -> found.getFirst().length > 0 ? Reply.OK : Reply.of(Scripts.NOT_BUSY));
    }

    private static String shortened(String sha) {
        return sha.length() == SHA_CHARACTERS ? sha.toLowerCase(Locale.ROOT) : "";
    }

    /** For each element of the answer, that of any node which has one. */
    private Future<List<byte[]>> askAll(Question question) {
        List<byte[]> found = new ArrayList<>(answer(question));
        boolean finds = !question.shas.isEmpty();
        if (finds && found.stream().limit(question.shas.size()).allMatch(each -> each.length > 0)) {
            return Future.succeededFuture(found);
        }
        List<NodeId> others = inquiries.others(Scope.CLUSTER);
        return inquiries
                .ask(others, finds ? Topic.FIND_SCRIPTS : Topic.END_SCRIPTS, question::write)
                .map(answers -> {
                    boolean isComplete = answers.size() == others.size();
                    for (WireReader in : answers.values()) {
                        isComplete &= merge(in, found);
                    }
                    if (question.verb == Verb.SHOW && !isComplete) {
                        found.set(MAY_BE_LOST, YES);
                    }
                    return found;
                });
    }

    /** Returns whether the answer has all elements. */
    private static boolean merge(WireReader answer, List<byte[]> found) {
        int at = 0;
        for (; at < found.size() && answer.remaining() > 0; at++) {
            byte[] told = answer.getBytes();
            if (found.get(at).length == 0) {
                found.set(at, told);
            }
        }
        return at == found.size();
    }

    private Future<byte[]> serve(WireReader in) {
        return Future.succeededFuture(
                Inquiries.bytes(out -> answer(Question.read(in)).forEach(out::putBytes)));
    }

    private List<byte[]> answer(Question question) {
        ScriptTexts texts = node.scripts().texts(question.bucket);
        return switch (question.verb) {
            case SHOW ->
                List.of(
                        Objects.requireNonNullElse(texts.get(question.shas.getFirst()), NO),
                        node.scripts().texts().isLoaded(question.bucket, question.shas.getFirst()) ? YES : NO,
                        node.scripts().texts().hasEvicted(question.bucket) ? YES : NO);
            case EXISTS ->
                question.shas.stream()
                        .map(sha -> texts.get(sha) == null ? NO : YES)
                        .toList();
            case FLUSH -> {
                texts.clear();
                copies.onFlushed();
                yield List.of(YES);
            }
            case KILL -> List.of(node.scripts().kill(question.bucket) ? YES : NO);
        };
    }
}
