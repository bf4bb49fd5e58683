package dev.kvorum.core.node.outlier;

import dev.kvorum.core.node.outlier.OutlierInput.Tick;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Turns the shell's measurements into two sets of figures. A node judges itself by the present ones, and tells its
 * peers the worse ones of the last three seconds. So nodes that are all slow in bursts find no better peer.
 */
final class Samples {

    static final int EVERY_MS = 2 * OutlierDetector.TICK_MS;

    /** Longer waits count as equal. A disk that reaches this has stalled. */
    static final int MAX_MS = 4_000;

    private static final int KEPT = 15;

    /** A network that carries 10 MB a second is saturated rather than broken, and the next home's would be too. */
    private static final int BUSY_BYTES_PER_MS = 10_000;

    private final Figures[] kept = new Figures[KEPT];
    private long count;
    private @Nullable Tick last;
    private long lastMs;
    private long tickedMs;
    private int lagMs;
    private int controlLagMs;
    private Figures present = Figures.NONE;
    private Figures told = Figures.NONE;

    Samples() {
        Arrays.fill(kept, Figures.NONE);
    }

    Figures present() {
        return present;
    }

    Figures told() {
        return told;
    }

    /** Returns for how many intervals the new sample stands, or 0 if none is due. */
    long onTick(long nowMs, Tick tick, Peers peers) {
        Tick former = last;
        long passedMs = nowMs - lastMs;
        lagMs = Math.clamp(tick.lagMs(), lagMs, MAX_MS);
        if (former != null) {
            controlLagMs = Math.clamp(nowMs - tickedMs - OutlierDetector.TICK_MS, controlLagMs, MAX_MS);
        }
        tickedMs = nowMs;
        if (former != null && passedMs < EVERY_MS) {
            return 0;
        }
        last = tick;
        lastMs = nowMs;
        if (former == null) {
            return 0;
        }
        int used = Math.clamp((tick.cpuMs() - former.cpuMs()) * 1_000 / passedMs, 0, 1 << 20);
        int millicores = (present.millicores() + used) / 2;
        int peak = Math.max(present.peakMillicores(), millicores);
        int diskMs = Math.clamp(tick.diskMs(), 0, MAX_MS);
        var raw = new Figures(lagMs, diskMs, peers.best(Pings::lost), peers.best(Pings::delayMs), millicores, peak);
        kept[(int) (count++ % KEPT)] = raw;
        told = new Figures(
                recent(Symptom.CPU, raw, KEPT / 2),
                recent(Symptom.DISK, raw, KEPT * 3 / 4),
                peers.best(Pings::usuallyLost),
                recent(Symptom.LATENCY, raw, KEPT * 3 / 4),
                millicores,
                peak);
        boolean isBusy = tick.trafficBytes() - former.trafficBytes() > BUSY_BYTES_PER_MS * passedMs;
        // What delays the event loops, such as a garbage collection, also seems to delay the disk and the network.
        present = new Figures(
                lagMs,
                Math.clamp(tick.diskMs() - lagMs, 0, MAX_MS),
                isBusy ? 0 : raw.lostPings(),
                isBusy ? 0 : Math.max(0, raw.delayMs() - Math.max(told.lagMs(), controlLagMs)),
                millicores,
                peak);
        lagMs = 0;
        controlLagMs = 0;
        return passedMs / EVERY_MS;
    }

    private int recent(Symptom symptom, Figures latest, int rank) {
        int[] sorted = new int[KEPT];
        for (int at = 0; at < KEPT; at++) {
            sorted[at] = kept[at].of(symptom);
        }
        Arrays.sort(sorted);
        return Math.max(latest.of(symptom), sorted[rank]);
    }
}
