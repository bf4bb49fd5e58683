package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Repeats each request of the scenario {@code queue} under its id until it is answered. Attempts may overtake each
 * other.
 */
final class Exchanges {

    private static final int TIMEOUT_MS = 1_000;

    /** The slot of all keys. */
    private static final String TAG = "{q}";

    private final World world;
    private final ToLongFunction<Key> excusedUntilUs;
    private final Dice dice;
    private int asked;
    private int answered;

    Exchanges(World world, ToLongFunction<Key> excusedUntilUs, Dice dice) {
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

    Key key() {
        return new Key(world.leaderBucket(), TAG.getBytes(UTF_8));
    }

    /** Nothing is promised across an accepted loss. */
    boolean isExcused() {
        return excusedUntilUs.applyAsLong(key()) > 0;
    }

    /** Runs one command alone, or several as a transaction. */
    void send(List<Words> commands, Consumer<List<Answer>> then) {
        List<Step> steps = commands.stream().map(this::step).toList();
        Operation operation = steps.size() == 1
                ? steps.getFirst().operation()
                : new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        int majority = world.settings().factor() / 2 + 1;
        var levels = new Levels(majority, majority, Durability.FSYNC, 1);
        new Exchange(
                        new ClientRequest(steps.getFirst().key(), operation, levels, null, 0, TIMEOUT_MS),
                        commands.getFirst(),
                        then)
                .attempt();
    }

    private Step step(Words words) {
        Spec spec = Objects.requireNonNull(Specs.named(words.name()));
        List<Key> keys = spec.keys(words).stream().map(key()::beside).toList();
        return new Step(keys.getFirst(), new Operation.Call(words, keys, spec.onlyReads(), Grant.ALL));
    }

    private final class Exchange {
        private final String id = "queue-" + asked++;
        private final ClientRequest request;
        private final Words first;
        private final Consumer<List<Answer>> then;
        private boolean isOver;

        Exchange(ClientRequest request, Words first, Consumer<List<Answer>> then) {
            this.request =
                    request.operation().onlyReads() ? request : request.withId(RequestId.parse("", id.getBytes(UTF_8)));
            this.first = first;
            this.then = then;
        }

        void attempt() {
            if (!isOver) {
                Node node = dice.pick(world.nodes());
                world.tellClient(() -> id + " " + first.name() + " " + first.text(1) + " to " + node);
                node.submit(request, this::onReply);
                world.schedule().after(dice.of(2_000, 100_000, 300_000, 600_000), this::attempt);
            }
        }

        private void onReply(@Nullable ClientReply reply) {
            if (isOver || reply == null || reply.failure() != null) {
                return;
            }
            List<Answer> answers = (reply instanceof ClientReply.Ran ran ? ran.steps() : List.of(reply))
                    .stream()
                            .map(step -> ((ClientReply.Answered) step).answer())
                            .toList();
            boolean isDamaged = answers.stream()
                    .anyMatch(answer -> answer instanceof Answer.Failure(String line) && line.contains("damaged"));
            Violation.unless(!isDamaged || isExcused(), "L6: %s misses a page", id);
            isOver = true;
            answered++;
            then.accept(answers);
        }
    }
}
