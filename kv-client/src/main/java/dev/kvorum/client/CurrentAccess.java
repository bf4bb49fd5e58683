package dev.kvorum.client;

import dev.kvorum.client.wire.Access;
import io.vertx.core.Vertx;

/**
 * Combines what the URI or the binding says with what the application has given. Either may change while the client
 * runs; a change that is unusable leaves everything as it was. Any thread may use it.
 */
final class CurrentAccess {

    private static final System.Logger LOG = System.getLogger(KvorumClient.class.getName());

    private final Vertx vertx;
    private Access base = Access.OPEN;
    private volatile Access given = Access.OPEN;
    private volatile Access combined = Access.OPEN;
    private volatile String lastProblem = "";

    CurrentAccess(Vertx vertx, Access base, ClientSecurity security) {
        this.vertx = vertx;
        become(base, security.parts());
    }

    Access get() {
        return combined;
    }

    synchronized void update(ClientSecurity security) {
        become(base, security.parts().over(given));
    }

    /** Blocks while it reads the files. Warns once of each problem. */
    void reread(Binding binding) {
        try {
            rebase(binding.access(given));
            lastProblem = "";
        } catch (IllegalArgumentException unusable) {
            String problem = "the binding is invalid, so the client keeps the previous one: " + unusable.getMessage();
            if (!problem.equals(lastProblem)) {
                LOG.log(System.Logger.Level.WARNING, problem);
            }
            lastProblem = problem;
        }
    }

    private synchronized void rebase(Access read) {
        become(read, given);
    }

    private void become(Access nextBase, Access nextGiven) {
        Access next = nextGiven.over(nextBase);
        if (!next.equals(combined)) {
            next.check(vertx);
            combined = next;
        }
        base = nextBase;
        given = nextGiven;
    }
}
