package dev.kvorum.server.admin;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.AuthorityControl.Decision;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** Submits the commands of one admin request. A future fails with {@link Refused} unless its command is carried out. */
record Decisions(Vertx vertx, AuthorityControl authority, long session) {

    private static final int LOOK_MS = 10;
    private static final int MAX_LOOKS = 300;

    /**
     * A no-op command that serves as a read barrier. Once this node has applied it, its copy of the authority's state
     * includes everything that was committed before the admin request arrived.
     */
    private static final Command NOTHING = new Command.RaiseFeatureLevel(0);

    /** The state with everything that was decided before this call. */
    Future<AuthorityView> present() {
        return decide(NOTHING);
    }

    Future<Decision.Answered> submit(Command command) {
        return authority.decide(session, command).map(AuthorityAnswers::accepted);
    }

    /**
     * Submits a command to the authority. Completes only when this node has applied it too, so that the administrator's
     * next read from this node shows the result.
     */
    Future<AuthorityView> decide(Command command) {
        return submit(command).compose(this::applied);
    }

    /** Raises the feature level at once, which ends the way back to an older release. */
    Future<Decision.Answered> raise(Feature feature) {
        return submit(new Command.RaiseFeatureLevel(feature.level())).recover(failure -> {
            if (failure instanceof Refused refused
                    && refused.problem().code().equals(RefusalCode.BUILD_TOO_OLD.word())) {
                throw new Refused(
                        Problem.of(409, "nodes_too_old", refused.problem().detail()));
            }
            return Future.failedFuture(failure);
        });
    }

    /**
     * Raises the feature level if all nodes allow it, and if the name is that of a bucket that may be private only as
     * long as a user has that name. From then on, adding or deleting that user neither closes nor opens the bucket.
     */
    Future<?> settlePrivacyOf(String name, AuthorityState state) {
        boolean isUnsettled = state.canEnable(Feature.PRIVATE_BUCKETS)
                && state.buckets().stream()
                        .anyMatch(bucket -> bucket.name().equals(name) && bucket.isRedis() && !bucket.hasDatabase());
        return isUnsettled ? raise(Feature.PRIVATE_BUCKETS) : Future.succeededFuture();
    }

    /** Throws {@link Refused} if the authority would refuse the command in this state. Commits nothing. */
    static void rehearse(AuthorityState state, long applied, Command command) {
        Submission entry = new Submission(new CommandId(0, 0), applied, 0, command);
        CommandResult answer = Rules.standard().apply(state, applied + 1, entry).answer();
        AuthorityAnswers.accepted(new Decision.Answered(0, answer));
    }

    Future<AuthorityView> applied(Decision.Answered answered) {
        return applied(answered.index(), MAX_LOOKS);
    }

    private Future<AuthorityView> applied(long index, int looks) {
        AuthorityView now = authority.authority();
        if (now.applied() >= index) {
            return Future.succeededFuture(now);
        }
        if (looks == 0) {
            throw new Refused(new Problem(
                    503,
                    ErrorCode.TIMEOUT.word(),
                    "this node's copy of the cluster metadata (authority) is out of date; try another node",
                    Outcome.UNKNOWN,
                    0));
        }
        return vertx.timer(LOOK_MS).compose(later -> applied(index, looks - 1));
    }
}
