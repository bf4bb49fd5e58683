package dev.kvorum.sim.group;

import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.engine.Cuts;
import dev.kvorum.sim.engine.Dice;

/**
 * Injects combinations of faults that random ones seldom produce. Each is aimed at a leader of a Raft group, at a
 * moment at which a bug would show.
 */
final class Adversary {

    private static final int MAX_HAND_OVERS = 20;

    private final GroupWorld world;
    private final Steward steward;
    private final GroupClients clients;
    private final Dice dice;
    private final Blows blows;
    private final Cuts cuts;

    Adversary(GroupWorld world, Steward steward, GroupClients clients, Dice dice) {
        this.world = world;
        this.steward = steward;
        this.clients = clients;
        this.dice = dice;
        blows = new Blows(world.schedule(), dice);
        cuts = new Cuts(world.network(), world.schedule(), world.nodes().size(), dice.split());
    }

    /**
     * Makes clients read from a leader that has been replaced without knowing it. The leader is paused and cut off
     * until another node can have taken over. When the leader resumes, it first gets the reads, and then answers that
     * other nodes had sent while it still led. It must not take these answers for a confirmation that it still leads.
     */
    void readFromStale() {
        if (world.leaders().isEmpty()) {
            return;
        }
        GroupNode leader = dice.pick(world.leaders());
        world.mail().hold(leader.index());
        blows.after(dice.between(20, 400), () -> {
            leader.pause();
            cuts.apart(only(leader));
        });
        blows.after(dice.between(1_000, 5_000), () -> {
            if (leader.isPaused()) {
                clients.readAllFrom(leader);
                leader.resume();
            }
            world.mail().release(leader.index());
        });
    }

    private boolean[] only(GroupNode node) {
        boolean[] side = new boolean[world.nodes().size()];
        side[node.index()] = true;
        return side;
    }

    /**
     * Cuts a leader off, together with too few other nodes to commit anything. After another node has replaced the
     * leader, the leader is made to win an election again. What other nodes acknowledged in its first term must not
     * count in the new one.
     */
    void reelect() {
        if (world.leaders().isEmpty()) {
            return;
        }
        GroupNode leader = dice.pick(world.leaders());
        boolean[] side = only(leader);
        for (int others = (side.length - 1) / 2 - 1; others > 0; others--) {
            side[dice.below(side.length)] = true;
        }
        cuts.apart(side);
        handOverTo(leader, MAX_HAND_OVERS);
    }

    private void handOverTo(GroupNode wanted, int tries) {
        blows.after(dice.between(200, 1_000), () -> {
            if (tries == 0 || (tries < MAX_HAND_OVERS && wanted.leads())) {
                return;
            }
            ReplicaId to = wanted.id();
            world.leaders().stream().filter(other -> other != wanted).forEach(other -> steward.handOver(other, to));
            handOverTo(wanted, tries - 1);
        });
    }

    void stop() {
        blows.end();
        cuts.healAll();
        world.mail().releaseAll();
    }
}
