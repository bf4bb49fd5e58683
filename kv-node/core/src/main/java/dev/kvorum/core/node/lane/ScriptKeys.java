package dev.kvorum.core.node.lane;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.UndeclaredKeys;
import dev.kvorum.core.resp.ScriptWords;
import dev.kvorum.core.ring.Key;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which {@link UndeclaredKeys} most calls of a script use. A key gains a point with each reply that tells it,
 * and loses one with each other reply.
 */
final class ScriptKeys {

    static final int MAX_SCRIPTS = 64;

    private static final int MAX_KEYS = 2 * UndeclaredKeys.MAX_KEYS;
    private static final int USUAL_POINTS = 4;
    private static final int MAX_POINTS = 8;

    /**
     * Requests that name only one slot learn apart from the others. A pipeline over several queues tells the keys of
     * each, which must not draw a lone call on one queue into a transaction with another's slot.
     *
     * @param bucket with the database
     */
    private record Script(int bucket, int hash, boolean namesSeveralSlots) {}

    private final LinkedHashMap<Script, Map<Key, Integer>> points = new LinkedHashMap<>(0);

    /**
     * The keys that the request will probably use without naming them, as far as its user may. Null if it has no script
     * that has recently used any.
     */
    @Nullable
    List<Key> expectedOf(ClientRequest request) {
        Operation.Call call = points.isEmpty() ? null : UndeclaredKeys.scriptIn(request.operation());
        Map<Key, Integer> known = call == null ? null : points.get(scriptOf(request, call));
        if (call == null || known == null) {
            return null;
        }
        Grant grant = call.grant();
        return known.entrySet().stream()
                .filter(each -> each.getValue() >= USUAL_POINTS)
                .map(Map.Entry::getKey)
                .filter(key -> grant.mayRead(key.bytes()) || grant.mayWrite(key.bytes()))
                .toList();
    }

    void onReply(ClientRequest request, ClientReply reply) {
        // Calls that no longer need a key must not stay with it while its shard is away. Overload says nothing.
        Failed failed = reply.failure();
        boolean counts = failed == null
                || failed.code() == ErrorCode.QUORUM_UNAVAILABLE
                || failed.code() == ErrorCode.POSSIBLE_LOSS;
        boolean mayTeach = counts && (!points.isEmpty() || UndeclaredKeys.areIn(reply));
        Operation.Call call = mayTeach ? UndeclaredKeys.scriptIn(request.operation()) : null;
        if (call == null) {
            return;
        }
        Script script = scriptOf(request, call);
        Map<Key, Integer> former = points.remove(script);
        if (former == null && !UndeclaredKeys.areIn(reply)) {
            return;
        }
        Map<Key, Integer> known = former == null ? new LinkedHashMap<>() : former;
        score(known, toldIn(request, reply));
        if (!known.isEmpty()) {
            points.put(script, known);
        }
        if (points.size() > MAX_SCRIPTS) {
            points.pollFirstEntry();
        }
    }

    private static List<Key> toldIn(ClientRequest request, ClientReply reply) {
        Collection<Key> named = Programs.named(request.key(), request.operation());
        return UndeclaredKeys.in(request.operation(), reply)
                .filter(key -> UndeclaredKeys.isWorthTelling(key, named))
                .distinct()
                .limit(UndeclaredKeys.MAX_KEYS)
                .toList();
    }

    private static void score(Map<Key, Integer> known, List<Key> told) {
        known.replaceAll((key, had) -> told.contains(key) ? Math.min(MAX_POINTS, had + 1) : had - 1);
        known.values().removeIf(left -> left == 0);
        for (Key key : told) {
            if (known.size() < MAX_KEYS) {
                known.putIfAbsent(key, 1);
            }
        }
    }

    /** Word 1 is the text of a script, or the name of a function. */
    private static Script scriptOf(ClientRequest request, Operation.Call call) {
        byte[] name = call.words().all() instanceof ScriptWords shared
                ? shared.withSha().get(1)
                : call.words().get(1);
        // The request's key may be of another database and slot once it is routed.
        int bucket = call.keys().isEmpty()
                ? request.key().baseBucket()
                : call.keys().getFirst().bucket();
        Key first = request.operation() instanceof Operation.Program program
                ? program.steps().getFirst().key()
                : call.keys().stream().findFirst().orElse(request.key());
        return new Script(bucket, Arrays.hashCode(name), Programs.leaves(first.slot(), request.operation()));
    }
}
