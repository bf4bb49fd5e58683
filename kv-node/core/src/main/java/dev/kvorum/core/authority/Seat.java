package dev.kvorum.core.authority;

import dev.kvorum.core.ring.NodeId;
import java.util.Comparator;

/**
 * A replica of the authority's log: a node together with the volume on which its copy of the log lies. A node that
 * comes back without its content becomes another replica, because it no longer knows how it voted and what it
 * acknowledged. The authority is the Raft group that decides nodes, shards and buckets.
 *
 * @param volume {@link #FOUNDING} as long as a founder uses the volume on which it took the bootstrap document. The
 *     document names no volumes, and all founders must begin with the same members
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
