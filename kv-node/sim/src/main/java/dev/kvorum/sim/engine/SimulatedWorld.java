package dev.kvorum.sim.engine;

import java.util.function.Supplier;

/** What every simulated world has: virtual time, the network between its nodes, and the record of the run. */
public abstract class SimulatedWorld {

    protected final Schedule schedule = new Schedule();
    protected final Network network;
    protected final Trail trail;

    protected SimulatedWorld(Network network, Trail trail) {
        this.network = network;
        this.trail = trail;
    }

    public final Schedule schedule() {
        return schedule;
    }

    public final Network network() {
        return network;
    }

    public final Trail trail() {
        return trail;
    }

    /** Runs the action when a datagram arrives: once, twice, or never if it is lost. Ignores network partitions. */
    public final void sendDatagram(Action arrival) {
        for (int copies = network.copies(); copies > 0; copies--) {
            schedule.after(network.delayUs(), arrival);
        }
    }

    /** Adds a line to the log of the run, if a log is kept. */
    public final void tell(String line) {
        if (trail.tells()) {
            trail.tell(schedule.nowUs(), line);
        }
    }

    /** Adds a line about a node or client. It is built only if a log is kept. */
    public final void tell(Object who, Supplier<String> line) {
        if (trail.tells()) {
            tell(who + "  " + line.get());
        }
    }
}
