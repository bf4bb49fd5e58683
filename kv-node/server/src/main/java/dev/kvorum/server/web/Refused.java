package dev.kvorum.server.web;

import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.server.json.Problem;

/** Thrown to answer a request with an error before it is passed to the node. */
public final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Problem problem;
    private final boolean isFailedLogin;

    public Refused(Problem problem) {
        this(problem, false);
    }

    private Refused(Problem problem, boolean isFailedLogin) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
        this.isFailedLogin = isFailedLogin;
    }

    /** A refusal that the server answers only after a delay. */
    static Refused failedLogin(Problem problem) {
        return new Refused(problem, true);
    }

    public static Refused badRequest(String detail) {
        return new Refused(Problem.badRequest(detail));
    }

    public static Refused tooLarge(ErrorCode code, String detail) {
        return new Refused(Problem.of(413, code.word(), detail));
    }

    public Problem problem() {
        return problem;
    }

    boolean isFailedLogin() {
        return isFailedLogin;
    }
}
