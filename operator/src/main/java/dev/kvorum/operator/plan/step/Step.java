package dev.kvorum.operator.plan.step;

import java.util.List;

/** One named step of a pass, such as "make objects" or "restart nodes", and whether it can be taken now. */
public record Step(String name, Verdict verdict) {

    public static Step done(String name) {
        return new Step(name, new Verdict.Done());
    }

    public static Step proceed(String name, List<? extends Action> actions) {
        return new Step(name, actions.isEmpty() ? new Verdict.Done() : new Verdict.Proceed(List.copyOf(actions)));
    }

    public static Step waiting(String name, Reason reason, String message) {
        return new Step(name, new Verdict.Wait(new Finding(ConditionType.PROGRESSING, reason, message)));
    }

    public static Step blocked(String name, Reason reason, String message) {
        return new Step(name, new Verdict.Blocked(new Finding(ConditionType.DEGRADED, reason, message)));
    }

    /** Whether a step can be taken now. */
    public sealed interface Verdict {

        /** The step has nothing to do. */
        record Done() implements Verdict {}

        /** The step can be taken: these actions are to be carried out now. */
        record Proceed(List<Action> actions) implements Verdict {}

        /**
         * The step has to wait for something that will happen by itself, such as the start of a node. Later steps do
         * not run.
         */
        record Wait(Finding finding) implements Verdict {}

        /** The step cannot be taken until a person has decided something. Later steps do not run. */
        record Blocked(Finding finding) implements Verdict {}
    }
}
