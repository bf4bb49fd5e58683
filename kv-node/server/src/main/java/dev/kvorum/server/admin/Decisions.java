package dev.kvorum.server.admin;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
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
    private static final int MOST_LOOKS = 300;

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

    Future<AuthorityView> applied(Decision.Answered answered) {
        return applied(answered.index(), MOST_LOOKS);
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
                    "this node lags behind the authority; ask another",
                    Outcome.UNKNOWN,
                    0));
        }
        return vertx.timer(LOOK_MS).compose(later -> applied(index, looks - 1));
    }
}
