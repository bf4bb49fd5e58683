package dev.kvorum.core.leader;

import dev.kvorum.core.command.StoredKeys;
import dev.kvorum.core.lane.ReplicationMessage.HintsDropped;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.redis.CursorKeys;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A leader's part in the programs that list keys (rule 26). A listing cannot ask the other voters for each key that it
 * might lack, so it waits until rule 7 has ended for its slot. It holds no lock meanwhile.
 */
final class Listings {

    private static final int PROBE_EVERY_MS = 100;
    private static final int MAX_WAIT_MS = 10_000;

    /** Replicas withhold their agreement for a second after a failover, even if nothing is missing. */
    private static final int REPAIR_AFTER_MS = 1_500;

    private static final int REPAIR_EVERY_MS = 5_000;

    /** Loading any key compares the hashes of its slot. A client's key might be in memory all the time. */
    private static final byte[] PROBE = "listing".getBytes(StandardCharsets.US_ASCII);

    /** Replaced, and never changed, because workers copy it. */
    CursorKeys cursors = new CursorKeys();

    private final Leader leader;
    private final LaneState here;
    private final List<LeaderRequest> waiting = new ArrayList<>(0);
    private final Map<Key, Held> probes = new LinkedHashMap<>(0);
    private long probesAtMs;
    private long repairsAtMs;

    Listings(Leader leader) {
        this.leader = leader;
        this.here = leader.here;
    }

    void awaitCatchUp(LeaderRequest job) {
        if (waiting.isEmpty()) {
            repairsAtMs = Math.max(repairsAtMs, here.nowMs() + REPAIR_AFTER_MS);
        }
        job.call.releaseMemory();
        job.call.prolong(LongRuns.LEAST_LEFT_MS);
        waiting.add(job);
    }

    /** A round stores the shard's time, so that no leader with a slower clock shows the expired keys again (rule 9). */
    void onListed(LeaderRequest job, StoredKeys listed) {
        cursors = listed.cursors();
        if (listed.hasSkippedExpired()) {
            job.round = leader.rounds.want();
        }
    }

    void onTick() {
        if (waiting.isEmpty() && probes.isEmpty()) {
            return;
        }
        for (Held probe : List.copyOf(probes.values())) {
            if (probe.load == null) {
                probes.remove(probe.key);
                leader.keys.unpin(probe);
            }
        }
        waiting.forEach(this::goOn);
        waiting.removeIf(LeaderRequest::isAnswered);
        if (!waiting.isEmpty() && here.nowMs() >= probesAtMs) {
            probesAtMs = here.nowMs() + PROBE_EVERY_MS;
            waiting.forEach(job ->
                    probes.computeIfAbsent(job.call.request().key().hidden(PROBE), key -> leader.keys.pin(key, null)));
        }
        if (!waiting.isEmpty() && here.nowMs() >= repairsAtMs) {
            repairsAtMs = here.nowMs() + REPAIR_EVERY_MS;
            repair();
        }
    }

    private void goOn(LeaderRequest job) {
        if (job.isAnswered()) {
            return;
        }
        if (leader.keys.isCaughtUp(job.call.request().key().slot())) {
            leader.longRuns.add(job);
        } else if (job.call.prolongedMs() < MAX_WAIT_MS) {
            job.call.prolong(LongRuns.LEAST_LEFT_MS);
        } else {
            job.call.answer(Failed.notApplied(
                    ErrorCode.OVERLOADED,
                    "the leader of shard " + leader.shard + " must catch up before it can list keys"));
        }
    }

    /** Regular anti-entropy takes ten seconds to notice a difference in a busy slot. Either side may be behind. */
    private void repair() {
        leader.shared.catchUp.accept(leader.shard);
        for (NodeId voter : leader.row.voters()) {
            if (!voter.equals(here.self)) {
                here.send(voter, new HintsDropped(here.nextId(), leader.shard));
            }
        }
    }

    void end() {
        waiting.stream().filter(job -> !job.isAnswered()).forEach(job -> job.call.routeAnew());
    }
}
