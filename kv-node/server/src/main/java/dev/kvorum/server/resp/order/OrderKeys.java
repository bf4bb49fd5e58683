package dev.kvorum.server.resp.order;

import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Says on which keys a program waits for the earlier commands of its connection. */
public final class OrderKeys {
    private static final Pattern PUBLISH = Pattern.compile("publish", Pattern.CASE_INSENSITIVE);

    private OrderKeys() {}

    /**
     * Those that it names, and perhaps the key of the bucket's libraries. Calls of functions keep their order with
     * {@code FUNCTION} there, and programs that publish keep the order of their messages.
     */
    public static Set<Key> of(CurrentRing.Bucket bucket, ClientRequest request, Set<Key> named) {
        boolean needsMore = LibraryFetch.isNeeded(bucket.settings(), request.operation())
                || (!bucket.isOneUnit() && mayPublish(request.operation()));
        if (!needsMore) {
            return named;
        }
        Set<Key> keys = new LinkedHashSet<>(named);
        keys.add(request.key());
        keys.add(LibraryFetch.keyOf(bucket, "FUNCTION"));
        return keys;
    }

    /** A script whose text this node does not know may do anything. */
    private static boolean mayPublish(Operation operation) {
        if (operation instanceof Operation.Program program) {
            return program.steps().stream().anyMatch(step -> mayPublish(step.operation()));
        }
        if (!(operation instanceof Operation.Call call)) {
            return false;
        }
        Words words = call.words();
        return words.is(0, "PUBLISH")
                || words.is(0, "EVALSHA")
                || (words.is(0, "EVAL") && PUBLISH.matcher(words.text(1)).find());
    }
}
