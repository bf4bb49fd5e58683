package dev.kvorum.sim.engine;

import java.util.stream.IntStream;

/**
 * The network between nodes: delays, losses, and which directions are cut. Cuts are counted. So if two partitions cut
 * the same direction, it works again only after both have ended.
 */
public final class Network {

    private static final int RETRANSMIT_LEAST_US = 200_000;
    private static final int MAX_RETRANSMIT_US = 1_200_000;

    private NetworkSettings settings;
    private final Dice dice;
    private final int[][] cuts;
    private boolean calm;

    public Network(NetworkSettings settings, int nodes, Dice dice) {
        this.settings = settings;
        this.dice = dice;
        this.cuts = new int[nodes][nodes];
    }

    /**
     * Cuts the network in the direction from one node to another. Each cut has to be ended by one call of {@link
     * #heal}.
     */
    public void cut(int from, int to) {
        cuts[from][to]++;
    }

    /** Ends one cut of the network in this direction. */
    public void heal(int from, int to) {
        cuts[from][to]--;
    }

    public boolean isOpen(int from, int to) {
        return cuts[from][to] == 0;
    }

    public boolean isOpenBothWays(int one, int other) {
        return isOpen(one, other) && isOpen(other, one);
    }

    /** Whether the node reaches any other. */
    public boolean isConnected(int node) {
        return IntStream.range(0, cuts.length).anyMatch(other -> other != node && isOpenBothWays(node, other));
    }

    /**
     * From now on no packet is randomly lost, late or delivered twice. Network partitions stay until they are healed.
     */
    public void becomeCalm() {
        calm = true;
    }

    /** Undoes {@link #becomeCalm}. */
    public void becomeRough() {
        calm = false;
    }

    public boolean losesDatagram() {
        return !calm && dice.chance(settings.lossPerMille());
    }

    public boolean doubles() {
        return !calm && dice.chance(settings.doublePerMille());
    }

    /** Draws how many copies of a datagram arrive. */
    public int copies() {
        return losesDatagram() ? 0 : doubles() ? 2 : 1;
    }

    public long delayUs() {
        long usual = dice.between((long) settings.leastUs(), settings.mostUs());
        return !calm && dice.chance(settings.latePerMille())
                ? usual + dice.between(0L, settings.lateMostMs() * 1_000L)
                : usual;
    }

    /** The delay of a frame on a connection. A lost frame is sent again, and all frames behind it wait for it. */
    public long streamDelayUs() {
        return !calm && dice.chance(settings.lossPerMille())
                ? delayUs() + dice.between((long) RETRANSMIT_LEAST_US, MAX_RETRANSMIT_US)
                : delayUs();
    }

    /** From now on the network loses no messages, but delays some by up to 100 ms, as on a busy host. */
    public void becomeBusy() {
        settings = new NetworkSettings(50, 2_000, 30, 100, 0, 0);
    }
}
