package dev.kvorum.core.membership.packet;

/** How a packet of the membership protocol travels. */
public enum Transport {
    /** One datagram, at most {@code packetBytes} long. It may be lost, duplicated or reordered. */
    UDP,
    /**
     * One frame on a TCP connection. Used to exchange whole member lists, and for probes where UDP does not get
     * through.
     */
    TCP
}
