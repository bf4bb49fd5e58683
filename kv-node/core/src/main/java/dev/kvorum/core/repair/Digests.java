package dev.kvorum.core.repair;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationMessage.TreeDigest;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Spares equal replicas the {@link Descent}, which begins with a hash for each shard. The node with the lower id sends
 * one digest of all these hashes along with a probe, and the other answers with its own. Only a recent match puts the
 * descent off, so a lost digest or a different ring hides nothing.
 */
final class Digests {

    /** Less than the time between the turns of a lane, so that each turn has a digest. */
    private static final int MIN_GAP_MS = 700;

    private static final int BELIEVED_MS = 1_000;

    /** Own hashes that are being read, to answer or check {@code theirs}, or else to ask. */
    private record Reading(
            NodeId peer, List<SlotRange> ranges, @Nullable TreeDigest theirs) {}

    private record Match(List<SlotRange> ranges, long atMs) {}

    private final LaneState here;
    private final Consumer<NodeId> onMatch;
    private final LongMap<Reading> readings = new LongMap<>();
    private final Map<NodeId, Match> matches = new TreeMap<>();
    private SortedMap<NodeId, List<SlotRange>> shared = new TreeMap<>();
    private long nextMs = Long.MIN_VALUE;

    Digests(LaneState here, Consumer<NodeId> onMatch) {
        this.here = here;
        this.onMatch = onMatch;
    }

    /** Takes the shards that this lane shares with each peer. */
    void onPlanned(SortedMap<NodeId, List<SlotRange>> round) {
        shared = new TreeMap<>(round);
        matches.values().removeIf(match -> here.nowMs() - match.atMs > BELIEVED_MS);
    }

    boolean haveMatched(NodeId peer, List<SlotRange> ranges) {
        Match match = matches.get(peer);
        return match != null && match.ranges.equals(ranges);
    }

    void onTick() {
        if (here.links.hasTurn() && here.nowMs() >= nextMs && here.has(Feature.QUIET_LINKS)) {
            nextMs = here.nowMs() + MIN_GAP_MS;
            shared.tailMap(here.self).forEach((peer, ranges) -> read(new Reading(peer, ranges, null)));
        }
    }

    void onDigest(NodeId from, TreeDigest theirs) {
        List<SlotRange> ranges = shared.get(from);
        if (ranges != null) {
            read(new Reading(from, ranges, theirs));
        }
    }

    private void read(Reading reading) {
        long id = here.nextId();
        readings.put(id, reading);
        here.emit(new ReplicationEffect.ReadHashes(id, reading.ranges));
    }

    void onHashesRead(HashesRead read) {
        Reading reading = readings.remove(read.id());
        if (reading == null) {
            return;
        }
        long own = HashTree.digestOf(reading.ranges, read.hashes());
        TreeDigest theirs = reading.theirs;
        if (theirs == null) {
            here.send(reading.peer, new TreeDigest(read.id(), own, false));
            return;
        }
        if (!theirs.isAnswer()) {
            here.send(reading.peer, new TreeDigest(theirs.id(), own, true));
        }
        if (theirs.digest() == own) {
            matches.put(reading.peer, new Match(reading.ranges, here.nowMs()));
            onMatch.accept(reading.peer);
        } else {
            matches.remove(reading.peer);
        }
    }
}
