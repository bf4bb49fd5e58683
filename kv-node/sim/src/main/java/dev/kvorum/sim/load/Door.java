package dev.kvorum.sim.load;

import dev.kvorum.core.overload.Caller;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.overload.GateConfig;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.sim.engine.Schedule;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.WorldSettings;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Gate} of one simulated node, which refuses client requests under overload. This class also checks it: it
 * counts the waiting requests itself, and compares each admission and refusal with that count.
 */
final class Door {

    private static final int NARROW_EVERY_SEEDS = 11;

    private final GateConfig config;
    private final Schedule schedule;
    private final Gate gate;
    private int waiting;
    private long waitingBytes;
    private long mayRefuseUntilMs = -Gate.WARY_MS;

    Door(GateConfig config, Schedule schedule) {
        this.config = config;
        this.schedule = schedule;
        this.gate = new Gate(config, schedule.nowMs());
    }

    /**
     * Chooses the gate's limits for a run. Some runs get limits so low that a burst of requests overloads a node. Runs
     * in which requests must succeed never do, nor runs in which refusals could hide a planted bug.
     */
    static GateConfig configOf(long seed, LoadSettings load, WorldSettings.Flaws flaws) {
        boolean narrow = flaws.equals(WorldSettings.Flaws.NONE)
                ? seed % NARROW_EVERY_SEEDS == 0
                : flaws.area() == WorldSettings.Area.GATE;
        return narrow && load.again() == LoadSettings.Again.AT_ONCE
                ? new GateConfig(4 + Math.floorMod(seed, 9), 5L * Gate.REQUEST_BYTES)
                : new GateConfig(256, 32 << 20);
    }

    long refused() {
        return gate.refused();
    }

    /**
     * Passes a client's request through the node's gate. Returns null if the request is refused. Otherwise returns a
     * callback that must be given the answer, so that the request no longer counts as waiting.
     */
    @Nullable
    Consumer<ClientReply> enter(ClientRequest request) {
        Caller caller = new Caller(gate);
        if (!admit(caller)) {
            return null;
        }
        int bytes = Gate.bytesOf(request.key().bytes(), request.operation());
        caller.begin(bytes);
        waiting++;
        waitingBytes += bytes;
        return reply -> {
            caller.answered(schedule.nowMs(), bytes, reply);
            waiting--;
            waitingBytes -= bytes;
        };
    }

    private boolean admit(Caller caller) {
        long nowMs = schedule.nowMs();
        boolean many = waiting >= config.clients();
        boolean relapse = nowMs < mayRefuseUntilMs + Gate.WARY_MS && 4 * waiting >= config.clients();
        mayRefuseUntilMs = many || relapse ? nowMs + Gate.SHEDDING_MS : mayRefuseUntilMs;
        boolean admitted = caller.admit(nowMs);
        if (admitted && many && waitingBytes >= config.queueBytes()) {
            throw new Violation("overload: admitted to a full queue of " + waitingBytes + " bytes");
        }
        if (gate.isShedding(Math.max(nowMs, mayRefuseUntilMs))) {
            throw new Violation("overload: shedding lasts beyond " + mayRefuseUntilMs + " ms");
        }
        if (!admitted && (waiting == 0 || nowMs >= mayRefuseUntilMs)) {
            throw new Violation("overload: refused without a recent overload, while " + waiting + " clients wait");
        }
        return admitted;
    }
}
