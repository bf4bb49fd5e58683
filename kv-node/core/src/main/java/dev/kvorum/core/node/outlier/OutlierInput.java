package dev.kvorum.core.node.outlier;

import dev.kvorum.core.membership.packet.Transport;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.change.Row;
import java.util.List;

/** The inputs of {@link OutlierDetector}. */
public sealed interface OutlierInput {

    /** What the node may do at present. */
    enum Mode {
        ON,
        /** The setting {@code stepBack} is off. The node still tells its figures. */
        OFF,
        /** The node is not ready, or its disk is full, so no peer may rely on it. */
        ABSENT
    }

    /**
     * Comes {@link OutlierDetector#TICK_MS} after the previous one, with the shell's measurements.
     *
     * @param lagMs the longest delay of a data loop since the previous tick
     * @param diskMs how long the last sync took, or the age of a running write or read if that is more. Time in a
     *     queue does not count, because it grows with the load
     * @param cpuMs the CPU time of the process so far
     * @param trafficBytes what the node has sent to other nodes so far, and has received of whole shards
     */
    record Tick(Mode mode, long lagMs, long diskMs, long cpuMs, long trafficBytes) implements OutlierInput {}

    /** A packet has arrived. */
    record Received(Transport transport, OutlierPacket packet) implements OutlierInput {}

    /** The node has adopted a new state of the authority. */
    record RingChanged(Ring ring, List<Row> rows, int featureLevel) implements OutlierInput {}
}
