package dev.kvorum.server.resp.order;

import dev.kvorum.core.node.connection.Store;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Step;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs a program that need not be atomic. If its values prove too large for one, which only the home can know, it runs
 * as several, one after the other.
 */
public final class Portions {

    private final Store store;
    private final ClientRequest whole;
    private final List<Step> steps;
    private final Consumer<ClientReply> each;
    private final Consumer<ClientReply> ended;
    private int mostSteps;
    private int done;

    private Portions(Store store, ClientRequest whole, Consumer<ClientReply> each, Consumer<ClientReply> ended) {
        this.store = store;
        this.whole = whole;
        this.steps = ((Operation.Program) whole.operation()).steps();
        this.each = each;
        this.ended = ended;
        this.mostSteps = steps.size();
    }

    /**
     * A store for programs without an id. A request's sink gets the reply to its last portion.
     *
     * @param each gets the reply to each step that has run, in their order
     */
    public static Store of(Store store, Consumer<ClientReply> each) {
        return (request, sink) -> new Portions(store, request, each, sink).submitNext();
    }

    private void submitNext() {
        List<Step> next = steps.subList(done, Math.min(steps.size(), done + mostSteps));
        var program = new Operation.Program(next, List.of(), Operation.Program.OnUnmet.GO_ON);
        store.submit(
                new ClientRequest(next.getFirst().key(), program, whole.levels(), null, 0, whole.timeoutMs())
                        .from(whole.connection()),
                this::onReply);
    }

    private void onReply(ClientReply reply) {
        boolean goesOn;
        if (reply instanceof ClientReply.Ran ran) {
            ran.steps().forEach(each);
            done += ran.steps().size();
            goesOn = done < steps.size();
        } else {
            goesOn = mostSteps > 1 && isTooLarge(reply);
            mostSteps = Math.max(1, mostSteps / 4);
        }
        if (goesOn) {
            submitNext();
        } else {
            ended.accept(reply);
        }
    }

    public static boolean isTooLarge(ClientReply reply) {
        return reply instanceof ClientReply.Failed failed
                && failed.code() == ErrorCode.VALUE_TOO_LARGE
                && failed.outcome() == Outcome.NOT_APPLIED;
    }
}
