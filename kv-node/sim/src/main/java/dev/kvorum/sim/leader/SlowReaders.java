package dev.kvorum.sim.leader;

import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.lane.OwedReplies;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Clients that drain a list in a transaction, and read its streamed reply slowly, while leaders stop in order and
 * shards move and split. Each must receive all elements, unless its own node goes (L15).
 */
public final class SlowReaders {
    private static final int CLIENTS = 12;
    private static final int ELEMENTS = 40;

    private final World world;
    private final Dice dice;
    private final LeaderRequests requests;
    private final List<Reader> readers = new ArrayList<>();
    private int lists;
    private boolean isStopped;

    public SlowReaders(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.requests = new LeaderRequests(
                new Key(world.leaderBucket(), new byte[1]), world.settings().factor(), Exchanges.TIMEOUT_MS);
    }

    public void begin() {
        readers.removeIf(reader -> reader.isDone || reader.hasLostNode());
        if (!isStopped) {
            if (readers.size() < CLIENTS) {
                readers.add(new Reader(dice.pick(world.nodes()), "drained-" + lists++));
                readers.getLast().fill();
            }
            world.schedule().after(300_000, this::begin);
        }
    }

    public void finish() {
        isStopped = true;
        new Patience(world.schedule(), 300_000_000, () -> {})
                .until(
                        "slow clients have their replies (L15)",
                        100_000,
                        () -> readers.stream().allMatch(reader -> reader.isDone || reader.hasLostNode()));
    }

    /** One connection, with the part of its node that keeps its reply. */
    private final class Reader implements OwedReplies.Shell {
        private final Node node;
        private final int life;
        private final String list;
        private final OwedReplies owed = new OwedReplies(this);
        private final boolean isDiskFull = dice.chance(600);
        private final long fileUs = dice.of(100, 500_000);
        private final List<Answer> pushed = new ArrayList<>();
        private final List<Answer> received = new ArrayList<>();
        private boolean isDone;

        Reader(Node node, String list) {
            this.node = node;
            this.life = node.life();
            this.list = list;
        }

        boolean hasLostNode() {
            return node.life() != life || !node.isServing() || node.shown().state() == NodeStanding.State.RETIRED;
        }

        void fill() {
            List<String> words = new ArrayList<>(List.of("RPUSH", list));
            while (pushed.size() < ELEMENTS) {
                words.add(pushed.size() + " ".repeat(1_000));
                pushed.add(Answer.bulk(words.getLast()));
            }
            send(requests.of(List.of(Words.of(words.toArray(String[]::new))), List.of()), _ -> drain());
        }

        /** Only a long program spills its answer. */
        private void drain() {
            List<String> many = new ArrayList<>(List.of("EXISTS"));
            many.addAll(Collections.nCopies(5_000, list));
            ClientRequest request = requests.of(
                    List.of(
                            Words.of("LRANGE", list, "0", "-1"),
                            Words.of("DEL", list),
                            Words.of(many.toArray(String[]::new))),
                    List.of());
            send(request, reply -> {
                if (LeaderRequests.answers(reply).getFirst() instanceof Answer.Streamed answer) {
                    owed.keep(node.nowMs(), OwedReplies.streamedIn(request, reply), () -> !isDone);
                    tick();
                    node.later(dice.chance(3) ? 70_000_000 : dice.between(0L, 5_000_000L), () -> take(answer, 0));
                } else {
                    isDone = true;
                }
            });
        }

        private void send(ClientRequest request, Consumer<ClientReply> then) {
            node.submit(request, reply -> {
                if (reply == null || reply.failure() != null || hasLostNode()) {
                    isDone = true;
                } else {
                    then.accept(reply);
                }
            });
        }

        private void tick() {
            owed.onTick(node.nowMs());
            if (!owed.isIdle()) {
                node.later(OwedReplies.TICK_MS * 1_000L, this::tick);
            }
        }

        private void take(Answer.Streamed answer, int number) {
            Key key = new Key(answer.bucket(), answer.parts().get(number));
            Consumer<ClientReply> onPart = reply -> {
                Sibling part = reply instanceof ClientReply.Value value
                        ? value.object().newest(0)
                        : null;
                received.addAll(part == null ? List.of() : SpilledAnswer.elements(part.value()));
                isDone = part == null || number + 1 == answer.parts().size();
                if (isDone) {
                    Violation.unless(
                            received.equals(pushed) || hasLostNode(),
                            "L15: a client of %s has received %d of the %d elements of %s",
                            node,
                            received.size(),
                            ELEMENTS,
                            list);
                } else {
                    node.later(dice.between(0L, 100_000L), () -> take(answer, number + 1));
                }
            };
            if (!owed.read(key, onPart)) {
                read(key, onPart);
            }
        }

        @Override
        public void read(Key key, Consumer<ClientReply> then) {
            node.submit(requests.of(key, new Operation.Read()), reply -> {
                if (reply != null) {
                    node.run(life, () -> then.accept(reply));
                }
            });
        }

        @Override
        public Scratch newFile() {
            return node.newScratch();
        }

        @Override
        public <T> void onFile(Supplier<T> work, Consumer<@Nullable T> then) {
            node.later(dice.between(1L, fileUs), () -> then.accept(isDiskFull || isDone ? null : work.get()));
        }
    }
}
