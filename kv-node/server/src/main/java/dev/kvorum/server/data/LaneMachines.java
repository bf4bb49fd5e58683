package dev.kvorum.server.data;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationConfig.SlowStartLimits;
import dev.kvorum.core.lane.state.Pulse;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.config.Memory;
import dev.kvorum.server.config.RepairConfig;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.script.NodeScripts;
import dev.kvorum.server.thread.Contexts;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.cache.ObjectCache;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Creates and starts the machine of each lane. */
public final class LaneMachines {

    /** Staged writes may take one part in so many of the volume. */
    private static final int STAGED_SHARE = 10;

    /** Where nodes share a process, as in tests, a collection would stall those that already serve. */
    private static final AtomicBoolean IS_FIRST_NODE = new AtomicBoolean(true);

    private LaneMachines() {}

    public static List<LaneMachine> of(
            NodeId self, Lanes lanes, ServerConfig settings, List<Note> horizons, NodeStorage store) {
        RepairConfig repair = settings.repair();
        var slowStart = SlowStartLimits.within(
                settings.node().slowStartMs() - settings.node().maxPrimingMs());
        var limits = new RepairLimits(
                repair.repairBytesPerSecond(),
                repair.hintBytes(),
                repair.hintMs(),
                repair.removeAfterMs(),
                store.metrics().volumeBytes() / STAGED_SHARE);
        long keys = Memory.ofThisProcess().cacheIndexBytes() / 2 / Long.BYTES / lanes.count();
        ReplicationConfig config =
                ReplicationConfig.standard().with(limits).with(slowStart).rememberingAtMost(keys);
        SplittableRandom seeds = new SplittableRandom(new SecureRandom().nextLong());
        List<LaneMachine> machines = new ArrayList<>();
        var pulse = new Pulse(lanes.count());
        for (int lane = 0; lane < lanes.count(); lane++) {
            machines.add(new LaneMachine(self, config, new Lane(lane, lanes.count()), seeds.split()));
            machines.getLast().share(pulse);
            machines.getLast().restore(horizons);
            machines.getLast().explanations().timeBy(() -> System.nanoTime() / 1_000);
        }
        return machines;
    }

    /** Lets the lanes of each event loop share one script engine. */
    public static void runScripts(List<LaneMachine> machines, Lanes lanes, NodeScripts scripts) {
        var engines = Stream.generate(scripts::forLoop).limit(lanes.loops()).toList();
        for (int lane = 0; lane < lanes.count(); lane++) {
            machines.get(lane).runScriptsBy(engines.get(lanes.loopOf(lane)));
        }
    }

    /**
     * Starts each lane on its event loop, and gives it the first ring. Each loop gets an equal part of
     * {@code cacheBytes} for its object cache.
     */
    public static Future<?> begin(
            List<Loop> loops, List<LaneMachine> machines, NodeStorage store, long cacheBytes, CurrentRing first) {
        Lanes lanes = new Lanes(machines.size(), loops.size());
        long indexBytes = Memory.ofThisProcess().cacheIndexBytes() / loops.size();
        var caches = Stream.generate(() -> new ObjectCache(cacheBytes / loops.size(), indexBytes))
                .limit(loops.size())
                .toList();
        collectGarbage();
        List<Future<Void>> begun = new ArrayList<>();
        for (Loop loop : loops) {
            ObjectCache cache = caches.get(begun.size());
            begun.add(Contexts.run(loop.context(), () -> {
                loop.begin(lanes, machines::get, store, cache);
                loop.adopt(first);
            }));
        }
        return Future.join(begun);
    }

    /**
     * Moves the new tables of lanes and caches to the old generation while the node serves nobody. Otherwise its first
     * clients would wait for that, on a busy host for half a second.
     */
    private static void collectGarbage() {
        if (IS_FIRST_NODE.getAndSet(false)) {
            System.gc();
        }
    }
}
