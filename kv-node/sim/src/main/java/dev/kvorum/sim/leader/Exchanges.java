package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.command.Upload;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats each request of the scenario {@code queue} under its id until it is answered. Attempts may overtake each
 * other.
 */
final class Exchanges {

    static final int TIMEOUT_MS = 1_000;

    /** The slot of all keys. */
    private static final String TAG = "{q}";

    private static final List<String> COORDINATORS = List.of("via-0", "via-1", "via-2");

    private final World world;
    private final Key first;
    private final LeaderRequests requests;
    private final ToLongFunction<Key> excusedUntilUs;
    private final Dice dice;
    private int asked;
    private int answered;
    private boolean isStopped;

    Exchanges(World world, ToLongFunction<Key> excusedUntilUs, Dice dice) {
        this(world, new Key(world.leaderBucket(), TAG.getBytes(UTF_8)), excusedUntilUs, dice);
    }

    /** For requests in the bucket and slot of this key. */
    Exchanges(World world, Key first, ToLongFunction<Key> excusedUntilUs, Dice dice) {
        this.first = first;
        this.requests = new LeaderRequests(first, world.settings().factor(), TIMEOUT_MS);
        this.world = world;
        this.excusedUntilUs = excusedUntilUs;
        this.dice = dice;
    }

    int asked() {
        return asked;
    }

    int answered() {
        return answered;
    }

    boolean areAllAnswered() {
        return answered == asked;
    }

    /** Runs a client's next step after the delay, unless the load has ended by then. */
    void later(long delayUs, Action step) {
        world.schedule().after(delayUs, () -> {
            if (!isStopped) {
                step.run();
            }
        });
    }

    /** Ends the load. Requests that were sent are still repeated. */
    void stop() {
        isStopped = true;
    }

    Key key() {
        return first;
    }

    /** Nothing is promised across an accepted loss. */
    boolean isExcused() {
        return excusedUntilUs.applyAsLong(key()) > 0
                || (world.isCrossSlot()
                        && COORDINATORS.stream().anyMatch(name -> excusedUntilUs.applyAsLong(requests.key(name)) > 0));
    }

    /** Runs one command alone, or several as a transaction. */
    void send(List<Words> commands, Consumer<List<Answer>> then) {
        List<Words> lead = world.isCrossSlot() && dice.chance(400) ? List.of(elsewhere(commands)) : List.of();
        ClientRequest request =
                request(Stream.concat(lead.stream(), commands.stream()).toList());
        new Exchange(
                request, commands.getFirst().name() + " " + commands.getFirst().text(1)) {
            @Override
            void onReply(ClientReply reply) {
                if (reply.failure() == null) {
                    fetch(
                            answers(reply).stream().skip(lead.size()).toList(),
                            reply.revision(),
                            answers -> end(() -> then.accept(answers)));
                }
            }
        }.attempt();
    }

    /** A first command that makes another slot coordinate the others. */
    private Words elsewhere(List<Words> commands) {
        boolean reads = request(commands).operation().onlyReads() || dice.chance(500);
        return Words.of(reads ? "EXISTS" : "INCR", dice.pick(COORDINATORS));
    }

    /** Applies a plain write, as the server does for {@code EXPIRE}, and tells whether its condition was met. */
    void write(Key key, Operation.Write write, Consumer<Boolean> then) {
        List<Step> steps = new ArrayList<>(List.of(new Step(key, write)));
        if (world.isCrossSlot() && dice.chance(700)) {
            var other = new Step(requests.key(dice.pick(COORDINATORS)), new Operation.Add(1));
            steps.add(dice.below(2), other);
        }
        int place = steps.getFirst().key().equals(key) ? 0 : 1;
        var program = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        new Exchange(requests.of(steps.getFirst().key(), program), "write " + key) {
            @Override
            void onReply(ClientReply reply) {
                if (reply instanceof ClientReply.Ran ran) {
                    end(() -> then.accept(ran.steps().get(place) instanceof ClientReply.Written));
                }
            }
        }.attempt();
    }

    /** Puts a string whose chunks were sent. It is given up if the leader says that they have expired. */
    void put(Key key, Operation.Put put, Runnable then) {
        new Exchange(requests.of(key, put), "put " + key) {
            @Override
            void onReply(ClientReply reply) {
                if (reply.failure() == null || reply.equals(Upload.LOST)) {
                    end(then);
                }
            }
        }.attempt();
    }

    /** One attempt through any node. The sink gets null if that node crashes. */
    void submit(Key key, Operation operation, Consumer<@Nullable ClientReply> then) {
        dice.pick(world.nodes()).submit(requests.of(key, operation), then);
    }

    /** One attempt through this node. */
    void submit(Node node, List<Words> commands, Consumer<@Nullable ClientReply> then) {
        node.submit(request(commands), then);
    }

    private ClientRequest request(List<Words> commands) {
        return requests.of(commands, List.of());
    }

    private List<Answer> answers(ClientReply reply) {
        List<Answer> answers = LeaderRequests.answers(reply);
        boolean isDamaged = answers.stream()
                .anyMatch(answer -> answer instanceof Answer.Failure(String line) && line.contains("damaged"));
        Violation.unless(!isDamaged || isExcused(), "L6: a command misses a page");
        return answers;
    }

    /**
     * Only the first answer of a read is ever streamed. If a part fails, the sink is not called, and the read is
     * repeated.
     */
    private void fetch(List<Answer> answers, long revision, Consumer<List<Answer>> then) {
        if (answers.getFirst() instanceof Answer.Streamed streamed) {
            new Download(
                            streamed,
                            revision,
                            whole -> then.accept(Stream.concat(
                                            Stream.of(whole), answers.stream().skip(1))
                                    .toList()))
                    .goOn();
        } else {
            then.accept(answers);
        }
    }

    private final class Download {

        private final Answer.Streamed answer;
        private final long revision;
        private final Consumer<Answer> then;
        private final WireWriter bytes = new WireWriter();
        private int parts;

        Download(Answer.Streamed answer, long revision, Consumer<Answer> then) {
            this.revision = revision;
            this.answer = answer;
            this.then = then;
        }

        void goOn() {
            if (parts < answer.parts().size()) {
                submit(new Key(answer.bucket(), answer.parts().get(parts++)), new Operation.Read(), this::onPart);
            } else {
                then.accept(
                        answer.isString()
                                ? Answer.bulk(bytes.toBytes())
                                : Answer.array(SpilledAnswer.elements(bytes.toBytes())));
            }
        }

        /**
         * A list's parts are lost with its leader. A chunk must stay for a minute of the shard's time after its string.
         */
        private void onPart(@Nullable ClientReply reply) {
            if (reply instanceof ClientReply.Value read) {
                Sibling part = read.object().newest(0);
                if (part != null) {
                    bytes.putRaw(answer.isString() ? ChunkedString.content(part.value()) : part.value());
                    goOn();
                } else if (answer.isString() && !isExcused()) {
                    Violation.unless(
                            read.nowHlcMs() - Hlc.millis(revision) >= 60_000,
                            "L10: a chunk is gone while its string is read");
                }
            }
        }
    }

    private abstract class Exchange {

        private final String id = "queue-" + asked++;
        private final ClientRequest request;
        private final String name;
        private boolean isOver;

        Exchange(ClientRequest request, String name) {
            this.request =
                    request.operation().onlyReads() ? request : request.withId(RequestId.parse("", id.getBytes(UTF_8)));
            this.name = name;
        }

        final void attempt() {
            if (!isOver) {
                Node node = dice.pick(world.nodes());
                world.tellClient(() -> id + " " + name + " to " + node);
                node.submit(request, reply -> {
                    if (!isOver && reply != null) {
                        onReply(reply);
                    }
                });
                world.schedule().after(dice.of(2_000, 100_000, 300_000, 600_000), this::attempt);
            }
        }

        abstract void onReply(ClientReply reply);

        final void end(Runnable then) {
            if (!isOver) {
                isOver = true;
                answered++;
                then.run();
            }
        }
    }
}
