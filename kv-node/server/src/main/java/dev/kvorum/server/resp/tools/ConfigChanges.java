package dev.kvorum.server.resp.tools;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.server.door.AuthorityControl.Decision;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.tools.tracking.TrackingCommands;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Stores what clients choose with {@code CONFIG SET} in the authority. A node submits one change at a time, so that
 * clients cannot crowd out the cluster's own commands. Runs on the loop of the {@link Inquiries}.
 */
public final class ConfigChanges {

    private static final int MAX_WAITING = 1_024;
    private static final int PAUSE_MS = 20;
    private static final int TICK_MS = 1_000;
    private static final int LOOK_MS = 5;
    private static final int MAX_LOOKS = 400;

    private record Change(Command.Configure command, Promise<Void> done) {}

    private final NodeView node;
    private final Inquiries inquiries;
    private final TrackingCommands tracking;

    /** The first is under way. */
    private final ArrayDeque<Change> changes = new ArrayDeque<>();

    ConfigChanges(NodeView node, Inquiries inquiries, TrackingCommands tracking) {
        this.node = node;
        this.inquiries = inquiries;
        this.tracking = tracking;
        inquiries.serve(Topic.CONFIGURED, in -> adopted(in.getVar()).map(_ -> new byte[] {1}));
        inquiries.execute(() -> inquiries.after(TICK_MS, this::onTick));
    }

    /** Replies when the values are stored, and the nodes that answer use them. Called on the connection's loop. */
    public void set(RespConnection connection, int bucket, SortedMap<RedisSetting, String> values) {
        inquiries.answer(connection, () -> enqueue(new Command.Configure(bucket, values, false)), _ -> Reply.OK);
    }

    /** All instances of an application set the same values when they start, and those that wait share a change. */
    private Future<Void> enqueue(Command.Configure command) {
        Optional<Change> same = changes.stream()
                .skip(1)
                .filter(waiting -> waiting.command.equals(command))
                .findFirst();
        if (same.isPresent()) {
            return same.get().done.future();
        }
        if (changes.size() >= MAX_WAITING) {
            throw new Refusal("BUSY overloaded too many changes of settings wait");
        }
        var change = new Change(command, Promise.promise());
        changes.add(change);
        if (changes.size() == 1) {
            submitNext();
        }
        return change.done.future();
    }

    private void submitNext() {
        Change next = changes.peek();
        if (next != null) {
            inquiries.here(node.decide(next.command)).onComplete(decided -> {
                if (decided.result() instanceof Decision.Answered(long index, CommandResult answer)) {
                    onAnswer(next, index, answer);
                } else {
                    onSilence();
                }
            });
        }
    }

    private void onAnswer(Change change, long index, CommandResult answer) {
        if (answer instanceof CommandResult.Refused refused) {
            change.done.fail(new Refusal("ERR " + refused.code().word() + " " + refused.detail()));
            goOn();
        } else {
            Future<?> others =
                    inquiries.ask(inquiries.others(Scope.CLUSTER), Topic.CONFIGURED, out -> out.putVar(index));
            Future.join(adopted(index), others).onComplete(_ -> {
                change.done.complete();
                goOn();
            });
        }
    }

    /** Each of the others would wait as long again. */
    private void onSilence() {
        var silence = new Refusal("TIMEOUT timeout the metadata leader (authority) has not answered, so the setting"
                + " may or may not be stored; send it again");
        while (!changes.isEmpty()) {
            changes.remove().done.fail(silence);
        }
    }

    private void goOn() {
        inquiries.after(PAUSE_MS, () -> {
            changes.remove();
            submitNext();
        });
    }

    private Future<Void> adopted(long index) {
        Promise<Void> done = Promise.promise();
        look(index, MAX_LOOKS, done);
        return done.future();
    }

    private void look(long index, int looks, Promise<Void> done) {
        if (looks == 0 || node.usesBucketsOf(index)) {
            done.complete();
        } else {
            inquiries.after(LOOK_MS, () -> look(index, looks - 1, done));
        }
    }

    /** Below the feature level, nodes have spread these settings only in memory. */
    private void onTick() {
        inquiries.after(TICK_MS, this::onTick);
        CurrentRing founded = node.founded();
        if (founded == null || !founded.has(Feature.STORED_CONFIG) || !changes.isEmpty()) {
            return;
        }
        SortedMap<Integer, SortedMap<RedisSetting, String>> unstored =
                node.broker().unstoredSettings();
        tracking.unstoredLimits(founded)
                .forEach((bucket, keys) -> unstored.computeIfAbsent(bucket, _ -> new TreeMap<>())
                        .put(RedisSetting.TRACKED_KEYS, keys.toString()));
        unstored.headMap(founded.buckets().size()).entrySet().stream()
                .filter(each -> !founded.buckets().get(each.getKey()).isDeleted())
                .limit(MAX_WAITING / 16)
                .forEach(each -> {
                    var _ = enqueue(new Command.Configure(each.getKey(), each.getValue(), true));
                });
    }
}
