package dev.kvorum.server.door;

import dev.kvorum.core.node.scan.Recheck;
import dev.kvorum.core.node.scan.RecheckEffect;
import dev.kvorum.core.node.scan.RecheckInput;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Runs a {@link Recheck} on the event loop of the client whose page it is for. */
public final class RecheckShell {

    private final Recheck machine;
    private final Requests requests;
    private final Function<Failed, ? extends RuntimeException> refusal;
    private final Promise<Set<Key>> dropped = Promise.promise();

    private RecheckShell(Recheck machine, Requests requests, Function<Failed, ? extends RuntimeException> refusal) {
        this.machine = machine;
        this.requests = requests;
        this.refusal = refusal;
    }

    /**
     * Gives the keys that leave the page.
     *
     * @param refusal makes the exception with which the future fails if a read does
     */
    public static Future<Set<Key>> run(
            Recheck machine, Requests requests, Function<Failed, ? extends RuntimeException> refusal) {
        RecheckShell shell = new RecheckShell(machine, requests, refusal);
        shell.step(new RecheckInput.Begin());
        return shell.dropped.future();
    }

    /** The effects wait until the step has ended, because a read may be answered within {@code submit}. */
    private void step(RecheckInput input) {
        List<RecheckEffect> effects = new ArrayList<>();
        machine.step(Clock.nowMs(), input, effects::add);
        effects.forEach(this::perform);
    }

    private void perform(RecheckEffect effect) {
        switch (effect) {
            case RecheckEffect.Read(ClientRequest read) ->
                requests.submit(read, reply -> step(new RecheckInput.Answered(read.key(), reply)));
            case RecheckEffect.Done(Set<Key> keys) -> dropped.complete(keys);
            case RecheckEffect.Fail(Failed failed) -> dropped.fail(refusal.apply(failed));
        }
    }
}
