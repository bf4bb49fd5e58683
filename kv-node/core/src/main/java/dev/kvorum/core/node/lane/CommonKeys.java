package dev.kvorum.core.node.lane;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Routes a client's write across slots to the key that it has in common with other recent writes. That key's leader
 * then coordinates them all, and lets them share their locks and their commit. With a coordinator each, they would hold
 * the key's lock in turn, each for a whole commit. Any choice is safe (rule T20), so the loops need not agree.
 */
final class CommonKeys {

    private final KeyScores scores = new KeyScores();
    private final ScriptKeys scripts = new ScriptKeys();

    /** Empty while the cluster has older nodes. They would keep the first key, and look for a receipt at another. */
    private List<BucketSettings> buckets = List.of();

    void onRingChanged(RingChanged change) {
        buckets = change.features().contains(Feature.COMMON_KEYS) ? change.buckets() : List.of();
    }

    /** Must be called only once for a write, before it gets its ticket. */
    ClientRequest route(ClientRequest write) {
        if (!concerns(write)) {
            return write;
        }
        Key first = write.key();
        List<Key> expected = scripts.expectedOf(write);
        if (expected == null && !Programs.leaves(first.slot(), write.operation())) {
            return write;
        }
        Collection<Key> named = Programs.named(first, write.operation());
        // A script without keys has a convoy with all others of its kind. And a request that names keys of another
        // bucket is refused anyway.
        if (!named.contains(first) || !areBeside(named, first)) {
            return write;
        }
        Key common = scores.choose(expected == null ? named : union(named, expected), write.connection());
        if (common == null) {
            return write;
        }
        // A single command runs in the database of its request's key. A name has the same slot in all of them.
        return write.routedTo(
                write.operation() instanceof Operation.Call ? common.inDatabase(first.database()) : common);
    }

    void onReply(ClientRequest write, ClientReply reply) {
        if (concerns(write)) {
            scripts.onReply(write, reply);
        }
    }

    /** A larger request would keep the event loop too long, and fills a convoy by itself. */
    private boolean concerns(ClientRequest write) {
        int bucket = write.key().baseBucket();
        return bucket >= 0
                && bucket < buckets.size()
                && buckets.get(bucket).crossSlot()
                && Programs.isProgram(write.operation())
                && write.operation().weight() <= Bounds.BRIEF.steps();
    }

    private static boolean areBeside(Collection<Key> keys, Key first) {
        return keys.stream().allMatch(key -> !key.isHidden() && key.baseBucket() == first.baseBucket());
    }

    private static Set<Key> union(Collection<Key> named, List<Key> expected) {
        Set<Key> all = new LinkedHashSet<>(named);
        all.addAll(expected);
        return all;
    }
}
