package dev.kvorum.core.authority.state;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.ring.NodeId;
import java.util.Comparator;

/**
 * One copy of the authority's log: a node with its volume. A node that comes back on a new volume has another seat,
 * because it has forgotten how it voted and what it acknowledged.
 *
 * @param volume the volume id, or {@link #FOUNDING} while one of the cluster's first nodes still uses its original one.
 *     Those nodes must all begin with the same member list, before they know each other's volume ids
 */
public record Seat(NodeId node, VolumeId volume) implements Comparable<Seat> {

    public static final VolumeId FOUNDING = new VolumeId(0, 0);

    private static final Comparator<Seat> ORDER = Comparator.comparing(Seat::node)
            .thenComparing(seat -> seat.volume().high(), Long::compareUnsigned)
            .thenComparing(seat -> seat.volume().low(), Long::compareUnsigned);

    @Override
    public int compareTo(Seat that) {
        return ORDER.compare(this, that);
    }
}
