package dev.kvorum.server.admin;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.rules.RingPlan;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.Weights;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.json.RingChangeJson;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Carries out one admin request that changes the ring, by submitting commands to the authority. Each returned future
 * gives the JSON of the answer. It fails with {@link Refused}, or with {@link IllegalArgumentException} if the
 * request's list of nodes is invalid.
 */
record RingOrder(Vertx vertx, Decisions decisions) {
    Future<byte[]> change(RingChangeJson.Target target) {
        return decisions
                .present()
                .compose(
                        now -> changeTo(now, TargetNodes.of(now.state(), target).ofMembers(), target.supersedes()));
    }

    Future<byte[]> cancel(String id) {
        return decisions.present().compose(now -> {
            RingChange change = now.state().history().changes().reversed().stream()
                    .filter(each -> each.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new Refused(Problem.of(
                            404, "change_unknown", "there is no such change; GET /admin/v1/ring/changes lists them")));
            if (change.state() == RingChange.State.CANCELLED) {
                return Future.succeededFuture(changed(now, change.from(), id));
            }
            if (change.state() != RingChange.State.RUNNING) {
                throw stale("change " + id + " is " + change.state().word());
            }
            if (change.from().equals(change.to())) {
                throw stale("change " + id + " already moves the shards back to the previous nodes");
            }
            return changeTo(now, change.from(), id);
        });
    }

    Future<byte[]> split(int shards) {
        return decisions
                .present()
                .compose(now -> shards == now.state().shards().size()
                        ? Future.succeededFuture(now)
                        : raiseAndDecide(now, new Command.SplitShards(shards)))
                .map(RingOrder::done);
    }

    /**
     * Changes cluster settings, with one command for each. All commands are validated first, so that one invalid value
     * does not leave the request half applied.
     */
    Future<byte[]> set(List<Command> settings) {
        Future<AuthorityView> last = decisions.present().compose(now -> rehearse(now, settings));
        for (Command setting : settings) {
            last = last.compose(before -> decisions.decide(setting));
        }
        return last.map(RingOrder::done);
    }

    Future<byte[]> retire(NodeId node, Optional<VolumeId> volume) {
        return decisions
                .present()
                .compose(now -> {
                    NodeEntry entry = now.state().node(node);
                    VolumeId known = entry == null || entry.registered() == null
                            ? Seat.FOUNDING
                            : entry.registered().volume();
                    // Do not wait until this node has applied the command: a node that retires itself leaves the
                    // authority, and may never receive it.
                    return decisions.submit(new Command.Retire(node, volume.orElse(known)));
                })
                .map(answered -> AuthorityAnswers.document(answered.index(), answered.answer()));
    }

    private Future<byte[]> changeTo(AuthorityView now, Weights nodes, String supersedes) {
        return onWorker(() -> RingPlan.of(now.state(), nodes)).compose(plan -> {
            boolean isThere = now.state().owners().equals(nodes)
                    && (now.state().history().running() != null || plan.steps().isEmpty());
            Future<AuthorityView> begun = isThere
                    ? Future.succeededFuture(now)
                    : withLoad(now, plan)
                            .compose(ordered ->
                                    raiseAndDecide(now, ordered.command(supersedes, System.currentTimeMillis())));
            return begun.map(after -> changed(after, nodes, plan.id()));
        });
    }

    private Future<RingPlan> withLoad(AuthorityView now, RingPlan plan) {
        return now.state().features().contains(Feature.BUSIEST_FIRST)
                ? decisions.authority().requestsByShard(now.state()).map(plan::withLoad)
                : Future.succeededFuture(plan);
    }

    /**
     * Submits a command, after raising the cluster's feature level if it does not allow ring changes yet. Once the
     * level is raised, the nodes cannot be rolled back to an older release. So the command is validated first: an
     * invalid request must not raise the level.
     */
    private Future<AuthorityView> raiseAndDecide(AuthorityView now, Command command) {
        if (now.state().features().contains(Feature.RING_CHANGES)) {
            return decisions.decide(command);
        }
        return rehearse(now, List.of(command))
                .compose(fits -> decisions.decide(new Command.RaiseFeatureLevel(Feature.RING_CHANGES.level())))
                .compose(raised -> decisions.decide(command));
    }

    /**
     * Tries the commands on this node's copy of the authority's state, without committing them. Fails if the authority
     * would reject one of them.
     */
    private Future<AuthorityView> rehearse(AuthorityView now, List<Command> commands) {
        return onWorker(() -> {
            commands.forEach(command -> Decisions.rehearse(now.state(), now.applied(), command));
            return now;
        });
    }

    <T> Future<T> onWorker(Callable<T> task) {
        return Workers.call(vertx, task);
    }

    private static Refused stale(String why) {
        return new Refused(Problem.of(409, RefusalCode.STALE.word(), why + "; ask for a new change instead"));
    }

    /**
     * Builds the JSON answer to a request to begin a ring change to {@code nodes}, or to cancel one. The answer holds
     * the id of the latest change to those nodes, even if an earlier request started it.
     *
     * @param otherwise the id to answer with if there is none: that of the computed plan, or of the cancelled change
     */
    private static byte[] changed(AuthorityView now, Weights nodes, String otherwise) {
        String id = now.state().history().changes().reversed().stream()
                .filter(change -> change.to().equals(nodes))
                .map(RingChange::id)
                .findFirst()
                .orElse(otherwise);
        JsonText json = new JsonText().beginObject().field("id", id);
        return json.field("epoch", now.state().epoch())
                .field("index", now.applied())
                .endObject()
                .toBytes();
    }

    static byte[] done(AuthorityView now) {
        return AuthorityAnswers.document(
                now.applied(), new CommandResult.Done(now.state().epoch()));
    }
}
