package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a coordinator tells the client's node which keys a request with a script has used without naming them. They
 * travel as the {@linkplain ClientReply.Answered#uses uses} of the request's first script. Client-side caching does not
 * take them for its own, because it reads only the uses of calls that ask for them.
 */
public final class UndeclaredKeys {

    /** A reply tells only so many keys, and no long ones. */
    public static final int MAX_KEYS = 8;

    private static final int MAX_KEY_BYTES = 256;

    private UndeclaredKeys() {}

    /** The first call of a script or function in the operation, if it has one. */
    public static Operation.@Nullable Call scriptIn(Operation operation) {
        if (operation instanceof Operation.Program program) {
            int at = scriptStep(program);
            return at < 0 ? null : (Operation.Call) program.steps().get(at).operation();
        }
        return isScript(operation) ? (Operation.Call) operation : null;
    }

    /** Whether a reply may tell this key. */
    public static boolean isWorthTelling(Key key, Collection<Key> named) {
        return !key.isHidden() && key.bytes().length <= MAX_KEY_BYTES && !named.contains(key);
    }

    /** The reply with these keys, unless it lists its uses anyway, or would no longer fit. */
    public static ClientReply addTo(ClientRequest request, ClientReply reply, Collection<Key> keys) {
        if (keys.isEmpty()) {
            return reply;
        }
        ClientReply.Answered plain = answerOfScript(request.operation(), reply);
        Operation.Call script = scriptIn(request.operation());
        if (plain == null || script == null || script.reportsUses()) {
            return reply;
        }
        List<KeyUse> uses = keys.stream().map(KeyUse::untrackable).toList();
        ClientReply told =
                new ClientReply.Answered(plain.answer(), plain.notices(), plain.revision(), plain.achieved(), uses);
        if (request.operation() instanceof Operation.Program program && reply instanceof ClientReply.Ran ran) {
            List<ClientReply> steps = new ArrayList<>(ran.steps());
            steps.set(scriptStep(program), told);
            told = new ClientReply.Ran(ran.end(), steps, ran.achieved());
        }
        return ReplyLimit.refusal(request, told) == null ? told : reply;
    }

    /** The keys that the reply tells. They include the named ones if the script has asked for its uses. */
    public static Stream<Key> in(Operation operation, ClientReply reply) {
        ClientReply.Answered answer = answerOfScript(operation, reply);
        return answer == null ? Stream.empty() : answer.uses().stream().map(KeyUse::key);
    }

    /** Whether the reply tells any key. This is cheaper than finding the script. */
    public static boolean areIn(ClientReply reply) {
        if (reply instanceof ClientReply.Ran ran) {
            for (ClientReply step : ran.steps()) {
                if (areIn(step)) {
                    return true;
                }
            }
        }
        return reply instanceof ClientReply.Answered answered
                && !answered.uses().isEmpty();
    }

    private static ClientReply.@Nullable Answered answerOfScript(Operation operation, ClientReply reply) {
        if (operation instanceof Operation.Program program
                && reply instanceof ClientReply.Ran ran
                && ran.end() == ClientReply.Ran.End.DONE) {
            int at = scriptStep(program);
            return at >= 0 && ran.steps().get(at) instanceof ClientReply.Answered answered ? answered : null;
        }
        return isScript(operation) && reply instanceof ClientReply.Answered answered ? answered : null;
    }

    private static int scriptStep(Operation.Program program) {
        for (int at = 0; at < program.steps().size(); at++) {
            if (isScript(program.steps().get(at).operation())) {
                return at;
            }
        }
        return -1;
    }

    private static boolean isScript(Operation operation) {
        if (!(operation instanceof Operation.Call call) || call.words().size() < 2) {
            return false;
        }
        String name = call.words().name();
        return name.equals("EVAL") || name.equals("EVALSHA") || name.equals("FCALL");
    }
}
