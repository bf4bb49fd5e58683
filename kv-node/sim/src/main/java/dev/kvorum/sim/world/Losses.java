package dev.kvorum.sim.world;

import dev.kvorum.sim.engine.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Records which nodes have lost unsynced data, and when. The checkers need this to know which guarantees still hold.
 */
public final class Losses {

    private record Loss(long atUs, int node) {}

    private final Schedule schedule;
    private final List<Loss> losses = new ArrayList<>();
    private long volumeLostUs;

    Losses(Schedule schedule) {
        this.schedule = schedule;
    }

    void onPowerLost(int node) {
        losses.add(new Loss(schedule.nowUs(), node));
    }

    /** How many different nodes have lost unsynced data at or after this virtual time. */
    public int nodesSince(long atUs) {
        TreeSet<Integer> nodes = new TreeSet<>();
        for (Loss loss : losses) {
            if (loss.atUs() >= atUs) {
                nodes.add(loss.node());
            }
        }
        return nodes.size();
    }

    void onVolumeLost() {
        volumeLostUs = schedule.nowUs();
    }

    /** The virtual time at which a volume was last replaced by an empty one; 0 if none was. */
    public long volumeLostUs() {
        return volumeLostUs;
    }
}
