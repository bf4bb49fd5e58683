package dev.kvorum.sim.engine;

import java.util.ArrayList;
import java.util.List;

/** Causes network partitions, which heal by themselves after a random time. */
public final class Cuts {

    private record Way(int from, int to) {}

    private final Network network;
    private final Schedule schedule;
    private final int nodes;
    private final Dice dice;
    private final List<Way> cut = new ArrayList<>();
    private boolean stopped;

    public Cuts(Network network, Schedule schedule, int nodes, Dice dice) {
        this.network = network;
        this.schedule = schedule;
        this.nodes = nodes;
        this.dice = dice;
    }

    public void split() {
        boolean[] side = sides();
        forAWhile(between(side, -1), 15_000);
    }

    public void bridge() {
        forAWhile(between(sides(), dice.below(nodes)), 15_000);
    }

    /** Cuts these nodes off from all others for a while. */
    public void apart(boolean[] side) {
        forAWhile(between(side, -1), 15_000);
    }

    /**
     * Cuts one node off for up to four seconds. Half of the time it still reaches one other node. That node relays
     * gossip, so membership suspects no node.
     */
    public void isolate(int node) {
        boolean[] side = new boolean[nodes];
        side[node] = true;
        int bridge = dice.chance(500) ? (node + 1 + dice.below(nodes - 1)) % nodes : -1;
        forAWhile(between(side, bridge), 4_000);
    }

    /** Cuts one node off from all others, until the returned action runs. */
    public Action cutOff(int node) {
        boolean[] side = new boolean[nodes];
        side[node] = true;
        return cut(between(side, -1));
    }

    /**
     * Cuts one direction between this node and most others for a while: they do not hear the node, or the node does not
     * hear them.
     */
    public void oneWay(int node) {
        List<Way> ways = new ArrayList<>();
        boolean deaf = dice.chance(500);
        for (int other = 0; other < nodes; other++) {
            if (other != node && dice.chance(700)) {
                ways.add(deaf ? new Way(other, node) : new Way(node, other));
            }
        }
        forAWhile(ways, 10_000);
    }

    /** Cuts all links between the two sides until {@link #healAll}. */
    public void separate(List<Integer> oneSide, List<Integer> otherSide) {
        oneSide.forEach(one -> otherSide.forEach(other -> cut(List.of(new Way(one, other), new Way(other, one)))));
    }

    public void clog(int node) {
        int other = dice.below(nodes);
        forAWhile(List.of(new Way(node, other), new Way(other, node)), dice.of(100, 600, 3_000));
    }

    public void flap(int node) {
        int other = dice.below(nodes);
        List<Way> ways = List.of(new Way(node, other), new Way(other, node));
        for (int times = dice.between(2, 8), atMs = 0; times > 0; times--) {
            schedule.after(atMs * 1_000L, () -> forAWhile(ways, 700));
            atMs += 1_000;
        }
    }

    private boolean[] sides() {
        boolean[] side = new boolean[nodes];
        for (int i = 0; i < side.length; i++) {
            side[i] = dice.chance(500);
        }
        return side;
    }

    private static List<Way> between(boolean[] side, int bridge) {
        List<Way> ways = new ArrayList<>();
        for (int from = 0; from < side.length; from++) {
            for (int to = 0; to < side.length; to++) {
                if (side[from] != side[to] && from != bridge && to != bridge) {
                    ways.add(new Way(from, to));
                }
            }
        }
        return ways;
    }

    private void forAWhile(List<Way> ways, int mostMs) {
        if (!stopped) {
            schedule.after(dice.between(10L, mostMs) * 1_000, cut(ways));
        }
    }

    private Action cut(List<Way> ways) {
        for (Way way : ways) {
            network.cut(way.from(), way.to());
            cut.add(way);
        }
        return () -> ways.forEach(this::heal);
    }

    private void heal(Way way) {
        if (cut.remove(way)) {
            network.heal(way.from(), way.to());
        }
    }

    public void healAll() {
        stopped = true;
        List.copyOf(cut).forEach(this::heal);
    }
}
