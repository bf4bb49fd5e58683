package dev.kvorum.server.data;

import dev.kvorum.core.eviction.CacheUsage;
import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput.CheckAsked;
import dev.kvorum.core.lane.ShardOutlook;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.lane.state.Clocks;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.repair.RepairProgress;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.server.door.RepairControl;
import dev.kvorum.server.door.ShardLeaders;
import dev.kvorum.server.stream.Streams;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Contexts;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lanes on all event loops of a node. Takes a question about a shard, or the news of a stream, to the loop that
 * serves it, and sums figures over all loops. May be used from any thread, which may see slightly old values.
 */
public record NodeLanes(List<Loop> loops, Lanes lanes) implements RepairControl, Streams.Listener {

    /** Empty until the node has joined a cluster. */
    public Stream<LaneMachine> machines() {
        return loops.stream().flatMap(loop -> loop.machines().stream());
    }

    public long sum(ToLongFunction<Loop> figure) {
        return loops.stream().mapToLong(figure).sum();
    }

    public NodeId home(int shard, Ring ring) {
        ShardOutlook outlook = of(shard);
        NodeId home = outlook == null ? null : outlook.home(shard);
        return home != null ? home : ring.entry(shard).replicas().getFirst();
    }

    /**
     * How many replicas of the shard can serve requests. Returns 0 while one of this node's event loops works off its
     * backlog after a pause. The node may then refuse even new requests, because it cannot tell them from stale ones
     * that waited through the pause. Returning 0 keeps {@code CLUSTER INFO} from reporting a healthy cluster, which
     * would make clients retry too early.
     */
    public int liveReplicas(int shard) {
        ShardOutlook outlook = of(shard);
        return outlook == null || loops.stream().anyMatch(Loop::isCatchingUp) ? 0 : outlook.liveReplicas(shard);
    }

    /** Takes each question to the event loop of its shard. */
    public ShardLeaders leaders(Supplier<Ring> ring) {
        return (question, sink) -> {
            int lane = lanes.of(ring.get().shardOf(question.slots().first()));
            loops.get(lanes.loopOf(lane)).askLeader(lane, question, sink);
        };
    }

    public long homeRequests(int shard) {
        ShardOutlook outlook = of(shard);
        return outlook == null ? 0 : outlook.homeRequests(shard);
    }

    /** The sum over all lanes. */
    public CacheUsage cacheUsage(int bucket) {
        return machines()
                .flatMap(machine -> machine.cacheUsage().stream())
                .filter(usage -> usage.bucket() == bucket)
                .reduce(CacheUsage.none(bucket), CacheUsage::plus);
    }

    /** Whether all event loops that serve data are steady. */
    public boolean areSteady() {
        return loops.stream().allMatch(Loop::isSteady);
    }

    /** The cluster's time. All lanes hear the same clocks, so the first one speaks for the node. */
    public long clusterMs() {
        Clocks clocks = clocks();
        return clocks == null || !clocks.hasTicked() ? Clock.wallMs() : clocks.clusterMs(Clock.nowMs());
    }

    public boolean doubtsTime() {
        Clocks clocks = clocks();
        return clocks != null && clocks.isInDoubt(Clock.nowMs());
    }

    private @Nullable Clocks clocks() {
        List<LaneMachine> machines = loops.getFirst().machines();
        return machines.isEmpty() ? null : machines.getFirst().clocks();
    }

    private @Nullable ShardOutlook of(int shard) {
        return loops.get(lanes.loopOf(lanes.of(shard))).outlook(lanes.of(shard));
    }

    @Override
    public RepairProgress progress() {
        return machines().map(LaneMachine::repairProgress).reduce(RepairProgress.NONE, RepairProgress::plus);
    }

    @Override
    public long repairedKeys() {
        return sum(loop -> loop.count(Event.KEY_FETCHED));
    }

    @Override
    public Future<Void> check() {
        return Future.join(loops.stream().map(NodeLanes::check).toList()).mapEmpty();
    }

    private static Future<Void> check(Loop loop) {
        return Contexts.run(loop.context(), () -> loop.take(new CheckAsked()));
    }

    @Override
    public void tell(StreamInput input) {
        Loop loop = loopOf(input.id());
        loop.context().runOnContext(here -> loop.take(input));
    }

    @Override
    public void onChanged(long id, SlotRange slots) {
        Loop loop = loopOf(id);
        loop.context().runOnContext(here -> loop.forget(slots));
    }

    private Loop loopOf(long id) {
        return loops.get(lanes.loopOf(Lane.of(id, lanes.count())));
    }
}
