package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.AuthorityMessage;
import dev.kvorum.core.authority.command.Cause;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.sim.engine.Dice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the operators and administrators that send commands to the authority. Half of the commands are given to a
 * node, which forwards them to the leader. A client sends the other half itself, to one node after another under the
 * same command id, until a node answers.
 */
final class AuthorityClients {

    private static final int MAX_TRIES = 12;
    private static final int SERVED = 3;
    private static final int FLOOD = 1_100;
    private static final int FLOOD_AT_ONCE = 20;

    private final AuthorityWorld world;
    private final Dice dice;
    private final Wishes wishes;
    private final NodeId self = new NodeId(1, 1, AuthorityWorld.FIRST_CLIENT);
    private final Map<CommandId, Errand> errands = new HashMap<>();
    private long lastTicket;
    private int sinceHealed;
    private boolean stopped;

    AuthorityClients(AuthorityWorld world, Dice dice) {
        this.world = world;
        this.dice = dice;
        wishes = new Wishes(world, dice.split());
    }

    void begin() {
        for (int client = 0; client < world.settings().clients(); client++) {
            think();
        }
    }

    private void think() {
        world.schedule().after(dice.between(10_000L, 600_000L), () -> {
            if (!stopped) {
                if (dice.chance(500)) {
                    submit(dice.pick(world.nodes()), wishes.draw());
                } else {
                    new Errand(wishes.session(), wishes.draw()).go();
                }
                think();
            }
        });
    }

    void stop() {
        stopped = true;
    }

    void countFromNow() {
        sinceHealed = 0;
    }

    boolean areServed() {
        return sinceHealed >= SERVED;
    }

    /** Gives a command to this node, if the node is up. */
    void submit(AuthorityNode node, Command command) {
        if (node.isUp()) {
            long ticket = ++lastTicket;
            world.checker().onBegin(ticket);
            boolean isWord = command instanceof Command.DeclareLost;
            node.shell.submit(ticket, isWord ? 0 : wishes.session(), command);
        }
    }

    /** Sends this node an administrator's command that declares a volume lost for good. */
    void sayLost(AuthorityNode node, Volume volume) {
        submit(node, new Command.DeclareLost(volume.node, volume.id, Cause.PERSON));
    }

    void onAnswered(long ticket, long index, CommandResult answer) {
        if (world.checker().onAnswered(ticket, index, answer)) {
            sinceHealed++;
            wishes.onAnswer(answer);
        }
    }

    void receive(AuthorityMessage message) {
        switch (message) {
            case AuthorityMessage.Reply(CommandId id, long index, CommandResult answer) -> {
                Errand errand = errands.get(id);
                if (errand != null) {
                    errand.isAnswered = true;
                    onAnswered(errand.ticket, index, answer);
                }
            }
            case AuthorityMessage.NotLeader(CommandId id, NodeId leader) -> {
                Errand errand = errands.get(id);
                if (errand != null) {
                    errand.hint = leader;
                }
            }
            case AuthorityMessage.Forward ignored -> {}
            case AuthorityMessage.WhoAreYou ignored -> {}
            case AuthorityMessage.IAm ignored -> {}
        }
    }

    /**
     * Sends so many commands that the authority drops the answers that it keeps for the first ones. Then retries those
     * first commands, which must not take effect twice.
     */
    void flood() {
        List<Errand> first = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            first.add(new Errand(0, new Command.OpenSession("flooder-" + i)));
        }
        first.forEach(Errand::go);
        flood(first, 0);
    }

    private void flood(List<Errand> first, int sent) {
        world.schedule().after(30_000, () -> {
            boolean isEnough = world.checker().remembered() > FLOOD || sent > 4 * FLOOD;
            if (stopped || isEnough) {
                first.forEach(Errand::ask);
                return;
            }
            for (int i = 0; i < FLOOD_AT_ONCE; i++) {
                new Errand(0, wishes.setting()).askLeader();
            }
            flood(first, sent + FLOOD_AT_ONCE);
        });
    }

    /**
     * An administrative command for the authority, such as declaring a bucket. A simulated client sends it to one node
     * after another, until a node answers or the tries are used up.
     */
    private final class Errand {

        private final long ticket = ++lastTicket;
        private final Submission submission;
        private @Nullable NodeId hint;
        private boolean isAnswered;
        private int tries;

        Errand(long session, Command command) {
            CommandId id = new CommandId(dice.any(), dice.any());
            submission = new Submission(id, world.checker().highestAnswered(), session, command);
            errands.put(id, this);
            world.checker().onBegin(ticket);
        }

        /**
         * Sends the command until it is answered. Sometimes it is sent once more after that, as by a network that
         * repeats messages.
         */
        void go() {
            if (++tries > MAX_TRIES || (isAnswered && !dice.chance(300))) {
                return;
            }
            ask();
            world.schedule().after(dice.between(100_000L, 900_000L), this::go);
        }

        void ask() {
            NodeId known = hint;
            hint = null;
            NodeId to = known != null && dice.chance(700)
                    ? known
                    : dice.pick(world.nodes()).volume().node;
            world.sendFromOutside(self, to, new AuthorityMessage.Forward(submission));
        }

        void askLeader() {
            for (AuthorityNode node : world.nodes()) {
                if (node.shell.leads()) {
                    world.sendFromOutside(self, node.volume().node, new AuthorityMessage.Forward(submission));
                }
            }
        }
    }
}
