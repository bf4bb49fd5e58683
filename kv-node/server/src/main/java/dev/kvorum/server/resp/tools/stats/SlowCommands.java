package dev.kvorum.server.resp.tools.stats;

import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.access.SlowLog;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.SharedRounds;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** {@code SLOWLOG}, over the user's entries on this node or on all. */
public final class SlowCommands {

    public static final Needs SLOWLOG = Needs.of(Need.LOGIN).with(Need.LOGIN, "get", "len", "reset");

    private static final int ENTRIES_PER_MS = 16;

    private enum Action {
        GET,
        LEN,
        RESET
    }

    private record Question(String user, Scope scope, Action action, int maxEntries) {}

    private record Found(int count, List<SlowLog.Entry> newestFirst) {}

    private final SlowLog log;
    private final Inquiries inquiries;
    private final SharedRounds<Question, Found> rounds;

    public SlowCommands(SlowLog log, Inquiries inquiries) {
        this.log = log;
        this.inquiries = inquiries;
        this.rounds = new SharedRounds<>(inquiries, this::gather, found -> found.newestFirst.size() / ENTRIES_PER_MS);
        inquiries.serve(Topic.SLOW_COMMANDS, in -> {
            Found found = here(in.getText(), in.getEnum(Action.values()));
            return Future.succeededFuture(Inquiries.bytes(out -> {
                out.putVar(found.count).putVar(found.newestFirst.size());
                found.newestFirst.forEach(entry -> write(entry, out));
            }));
        });
    }

    /** Called on the connection's event loop. */
    public void slowlog(RespConnection connection, Arguments arguments) {
        switch (arguments.word(1) + ' ' + (arguments.count() - 2)) {
            case "get 0" -> get(connection, 10);
            case "get 1" -> get(connection, arguments.number(2));
            case "len 0" -> ask(connection, Action.LEN, found -> Reply.number(found.count));
            case "reset 0" -> ask(connection, Action.RESET, _ -> Reply.OK);
            default -> throw SLOWLOG.refusal(arguments);
        }
    }

    private void get(RespConnection connection, long count) {
        if (count < -1) {
            throw new Refusal("ERR count should be greater than or equal to -1");
        }
        ask(
                connection,
                Action.GET,
                found -> Reply.array(found.newestFirst.stream()
                        .limit(count == -1 ? found.count : count)
                        .map(SlowCommands::shown)
                        .toList()));
    }

    private void ask(RespConnection connection, Action action, Function<Found, Reply> shape) {
        String user = connection.admission().userName();
        CurrentRing founded = connection.choices().founded();
        CurrentRing.Bucket bucket =
                founded == null ? null : connection.choices().bucket(founded);
        SlowLog.Limits limits = log.limits(user)
                .under(bucket == null ? RedisConfig.NONE : bucket.settings().config());
        var question = new Question(user, Scope.of(connection), action, limits.entries());
        inquiries.answer(connection, () -> rounds.next(question), shape);
    }

    private Future<Found> gather(Question question) {
        return inquiries
                .ask(
                        inquiries.others(question.scope),
                        Topic.SLOW_COMMANDS,
                        out -> out.putText(question.user).putEnum(question.action))
                .map(answers -> {
                    Found own = here(question.user, question.action);
                    long count = own.count;
                    List<SlowLog.Entry> all = new ArrayList<>(own.newestFirst);
                    for (WireReader answer : answers.values()) {
                        count += answer.getVar();
                        all.addAll(answer.getList(1, in -> read(question.user, in)));
                    }
                    all.sort(Comparator.comparingLong(SlowLog.Entry::atMs).reversed());
                    int kept = (int) Math.min(count, question.maxEntries);
                    return new Found(kept, all.stream().limit(kept).toList());
                });
    }

    private Found here(String user, Action action) {
        if (action == Action.RESET) {
            log.reset(user);
        }
        List<SlowLog.Entry> entries = log.of(user);
        return new Found(entries.size(), action == Action.GET ? entries : List.of());
    }

    private static void write(SlowLog.Entry entry, WireWriter out) {
        SlowLog.Sent sent = entry.sent();
        out.putVar(entry.id()).putVar(entry.atMs()).putVar(entry.tookNs());
        out.putText(sent.address())
                .putText(sent.clientName())
                .putVar(sent.words().size());
        sent.words().forEach(out::putText);
    }

    private static SlowLog.Entry read(String user, WireReader in) {
        return new SlowLog.Entry(
                in.getVar(),
                in.getVar(),
                in.getVar(),
                new SlowLog.Sent(user, in.getText(), in.getText(), in.getList(1, WireReader::getText)));
    }

    private static Reply shown(SlowLog.Entry entry) {
        SlowLog.Sent sent = entry.sent();
        return Reply.array(List.of(
                Reply.number(entry.id()),
                Reply.number(entry.atMs() / 1_000),
                Reply.number(entry.tookNs() / 1_000),
                Reply.array(sent.words().stream()
                        .map(word -> Reply.bulk(word.getBytes(StandardCharsets.ISO_8859_1)))
                        .toList()),
                Reply.bulk(sent.address()),
                Reply.bulk(sent.clientName())));
    }
}
