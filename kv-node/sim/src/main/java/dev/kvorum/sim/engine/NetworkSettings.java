package dev.kvorum.sim.engine;

/**
 * How the network behaves between two nodes that are not cut off from each other.
 *
 * @param leastUs shortest delay from one node to another
 * @param mostUs longest delay, except for late packets
 * @param latePerMille of a thousand frames or datagrams, how many are late, by up to {@code lateMostMs}
 * @param lateMostMs longest additional delay of a late frame or datagram
 * @param lossPerMille of a thousand datagrams, how many never arrive; likewise how many frames on connections have to
 *     be sent again
 * @param doublePerMille of a thousand datagrams, how many arrive twice; likewise how many frames, as if a node had sent
 *     them twice
 */
public record NetworkSettings(
        int leastUs, int mostUs, int latePerMille, int lateMostMs, int lossPerMille, int doublePerMille) {}
