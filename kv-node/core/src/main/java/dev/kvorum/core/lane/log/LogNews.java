package dev.kvorum.core.lane.log;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a lane tells its node about the change log. The shell must keep the order of each lane's news. */
public sealed interface LogNews {

    /**
     * Recorded objects, which the lane no longer touches.
     *
     * @param interval to which they belong; 0 for copies
     * @param sender null for the node's own records. Otherwise these are copies of what that node has sent
     * @param hasLedCopies whether any of the copies is of a leader bucket
     * @param bytes about the size of the keys and the encoded objects
     */
    record Batch(
            long session,
            long interval,
            @Nullable NodeId sender,
            boolean hasLedCopies,
            Map<Key, KvObject> objects,
            long bytes,
            List<Deletions> deletions)
            implements LogNews {}

    /**
     * The lane follows this order, and has handed over all that it has recorded so far.
     *
     * @param complete the slots of which a leader of this lane has recorded all up to the end of the closed interval
     */
    record Obeyed(long serial, int lane, List<SlotRange> complete) implements LogNews {}
}
