package dev.kvorum.server.resp.tools;

import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.redis.Scripts;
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
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Makes the scripts of all nodes look like those of one server. With {@code crossSlot}, no node sees all scripts of a
 * bucket, and a pool loads one through another connection than it calls it. Called on a connection's event loop.
 */
public final class ClusterScripts {

    private static final int SHA_CHARACTERS = 40;
    private static final byte[] NO = {};
    private static final byte[] YES = {1};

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

    ClusterScripts(NodeView node, Inquiries inquiries) {
        this.node = node;
        this.inquiries = inquiries;
        this.rounds = new SharedRounds<>(inquiries, this::askAll, _ -> 0);
        inquiries.serve(Topic.FIND_SCRIPTS, this::serve);
        inquiries.serve(Topic.END_SCRIPTS, this::serve);
    }

    /**
     * Copies a script to this node if another has it, and then carries out the rest of the command. That runs even if a
     * node does not answer, because clients know what to do about {@code NOSCRIPT}.
     *
     * @param keptBytes what the command keeps in memory meanwhile
     */
    public void fetch(RespConnection connection, int bucket, String sha, long keptBytes, Runnable rest) {
        var holding = new Holding(connection.loop().budget().clients());
        if (!holding.tryResize(keptBytes)) {
            throw new Refusal(ErrorLines.NO_ROOM);
        }
        // A connection that closes may never give the command its turn.
        ChannelFutureListener release = _ -> holding.release();
        connection.channel().closeFuture().addListener(release);
        var question = new Question(Verb.SHOW, bucket, List.of(shortened(sha)));
        inquiries.hold(connection, () -> rounds.next(question), done -> {
            connection.channel().closeFuture().removeListener(release);
            holding.release();
            byte[] text = done.succeeded() ? done.result().getFirst() : NO;
            if (ScriptTexts.sha(text).equalsIgnoreCase(sha)) {
                node.scripts().texts(bucket).add(text);
            }
            connection.session().resume(rest);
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

    /** Stops the bucket's long scripts on all nodes. */
    public void kill(RespConnection connection, int bucket) {
        inquiries.answer(
                connection,
                () -> rounds.next(new Question(Verb.KILL, bucket, List.of())),
                found -> found.getFirst().length > 0 ? Reply.OK : Reply.of(Scripts.NOT_BUSY));
    }

    private static String shortened(String sha) {
        return sha.length() == SHA_CHARACTERS ? sha : "";
    }

    /** For each element of the answer, that of any node which has one. */
    private Future<List<byte[]>> askAll(Question question) {
        List<byte[]> found = new ArrayList<>(answer(question));
        boolean finds = !question.shas.isEmpty();
        if (finds && found.stream().allMatch(each -> each.length > 0)) {
            return Future.succeededFuture(found);
        }
        return inquiries
                .ask(inquiries.others(Scope.CLUSTER), finds ? Topic.FIND_SCRIPTS : Topic.END_SCRIPTS, question::write)
                .map(answers -> {
                    for (WireReader in : answers.values()) {
                        found.replaceAll(known -> {
                            byte[] told = in.getBytes();
                            return known.length > 0 ? known : told;
                        });
                    }
                    return found;
                });
    }

    private Future<byte[]> serve(WireReader in) {
        return Future.succeededFuture(
                Inquiries.bytes(out -> answer(Question.read(in)).forEach(out::putBytes)));
    }

    private List<byte[]> answer(Question question) {
        ScriptTexts texts = node.scripts().texts(question.bucket);
        return switch (question.verb) {
            case SHOW -> List.of(Objects.requireNonNullElse(texts.get(question.shas.getFirst()), NO));
            case EXISTS ->
                question.shas.stream()
                        .map(sha -> texts.get(sha) == null ? NO : YES)
                        .toList();
            case FLUSH -> {
                texts.clear();
                yield List.of(YES);
            }
            case KILL -> List.of(node.scripts().kill(question.bucket) ? YES : NO);
        };
    }
}
