package dev.kvorum.sim.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.connection.ConnectionLimits;
import dev.kvorum.core.node.connection.Input;
import dev.kvorum.core.node.connection.PendingReply;
import dev.kvorum.core.node.connection.Pipeline;
import dev.kvorum.core.node.connection.Shell;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.overload.GateConfig;
import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.strings.Options;
import dev.kvorum.core.redis.strings.PlainCommand;
import dev.kvorum.core.redis.strings.Translation;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.ScriptWords;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A Redis client beside its node, which sends one pipeline after another. It makes of each command the request that
 * the server would, and hands it to a real {@link Connection}, which joins those of a pipeline.
 */
final class Client implements Shell, Input {

    private static final int TIMEOUT_MS = 5_000;

    private final World world;
    private final Node node;
    private final int number;
    private final BucketSettings bucket;
    private final LeaderRequests requests;
    private final Presence presence = new Presence(new LoopStalls(), 0, () -> false);
    private final Gate gate;
    private final FastReader reader = new FastReader();
    private final Connection connection;
    private final Queue<List<Words>> unsent;
    private final Queue<Words> input = new ArrayDeque<>();
    private int unanswered;
    private long sentUs;
    private long waitedUs;

    /** @param unsent the pipelines, which several clients may share */
    Client(World world, Node node, Workload.Bucket kind, int number, Queue<List<Words>> unsent) {
        this.world = world;
        this.node = node;
        this.number = number;
        this.unsent = unsent;
        List<BucketSettings> buckets = world.document().buckets();
        int index = buckets.stream().map(BucketSettings::name).toList().indexOf(kind.nameInCluster);
        this.bucket = buckets.get(index);
        this.requests =
                new LeaderRequests(new Key(bucket.keyNumber(index), new byte[0]), replicationFactor(), TIMEOUT_MS);
        this.gate = new Gate(new GateConfig(256, 32 << 20), node.nowMs());
        this.connection = new Connection(this, this, reader, reader);
    }

    static List<byte[]> keysOf(Words command) {
        return specOf(command).keys(command);
    }

    private static Spec specOf(Words command) {
        return Objects.requireNonNull(Specs.named(command.name()));
    }

    boolean isDone() {
        return unanswered == 0 && unsent.isEmpty();
    }

    /** The sum of the latencies of its pipelines. */
    long waitedUs() {
        return waitedUs;
    }

    void sendNext() {
        List<Words> pipeline = unsent.poll();
        if (pipeline != null) {
            unanswered = pipeline.size();
            sentUs = world.schedule().nowUs();
            node.later(50, () -> connection.onBytes(() -> input.addAll(pipeline)));
        }
    }

    private void onAnswered() {
        if (--unanswered == 0) {
            waitedUs += world.schedule().nowUs() - sentUs;
            sendNext();
        }
    }

    @Override
    public Attempt runNext() {
        Words command = input.remove();
        ClientRequest request = requestOf(command);
        Pipeline pipeline = connection.pipeline();
        Violation.unless(pipeline.admit(bucket, request.operation()), "costs: the gate refuses %s", command.name());
        List<Key> keys = keysOf(command).stream().map(requests.anyKey()::beside).toList();
        var reply = new Reply(command);
        if (keys.size() == 1 || (bucket.oneSlot() && request.operation() instanceof Operation.Call)) {
            pipeline.submitJoined(request, reply);
        } else {
            pipeline.submitProgram(Pipeline.Kind.COMMAND, request, keys, this, reply);
        }
        return Attempt.PROGRESSED;
    }

    private ClientRequest requestOf(Words command) {
        if (!(specOf(command).body() instanceof PlainCommand plain)) {
            return requests.of(List.of(command.is(0, "EVAL") ? withSha(command) : command), List.of());
        }
        Options arguments = Options.of(command, node.wallMs());
        Translation translation = plain.translate(arguments);
        List<Step> steps = IntStream.range(0, translation.keys(arguments))
                .mapToObj(at -> new Step(
                        requests.anyKey().beside(command.get(translation.place(at))),
                        translation.operation(arguments, at)))
                .toList();
        return requests.of(
                steps.getFirst().key(),
                steps.size() == 1
                        ? steps.getFirst().operation()
                        : new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON));
    }

    private static Words withSha(Words eval) {
        List<byte[]> all = new ArrayList<>(eval.all());
        all.set(1, ScriptTexts.sha(eval.get(1)).getBytes(UTF_8));
        return ScriptWords.of(new Words(all, eval.protocol()), eval.get(1));
    }

    @Override
    public void submit(ClientRequest request, Consumer<ClientReply> sink) {
        node.submit(request.of(presence), reply -> sink.accept(Objects.requireNonNull(reply)));
    }

    @Override
    public long nowNs() {
        return node.nowMs() * 1_000_000;
    }

    @Override
    public Runnable after(long delayMs, Runnable task) {
        List<Runnable> due = new ArrayList<>(List.of(task));
        node.later(delayMs * 1_000, () -> List.copyOf(due).forEach(Runnable::run));
        return due::clear;
    }

    @Override
    public void awaitEndOfLoopTurn() {
        node.later(0, connection::onLoopTurnEnded);
    }

    @Override
    public ConnectionLimits limits() {
        return reader;
    }

    @Override
    public int pipelinePauseMs() {
        return 0;
    }

    @Override
    public Presence presence() {
        return presence;
    }

    @Override
    public Gate gate() {
        return gate;
    }

    @Override
    public int sender() {
        return number;
    }

    @Override
    public BucketSettings bucketOf(Key key) {
        return bucket;
    }

    @Override
    public int replicationFactor() {
        return world.settings().factor();
    }

    @Override
    public void onFinished(Operation operation, ClientReply reply, long startNs, long endNs) {}

    @Override
    public void onStalled(long stalledMs) {}

    @Override
    public void onBug(Throwable bug) {
        throw bug instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(bug);
    }

    @Override
    public boolean isEmpty() {
        return input.isEmpty();
    }

    @Override
    public boolean isInCommand() {
        return false;
    }

    @Override
    public boolean hasUndelivered() {
        return false;
    }

    @Override
    public boolean isDelayed() {
        return false;
    }

    @Override
    public boolean awaitsLoopTurn() {
        return false;
    }

    @Override
    public void keepRest() {}

    @Override
    public void discard() {
        input.clear();
    }

    @Override
    public void pause() {}

    @Override
    public void resume() {}

    /** Fails the run unless its command succeeds, because a refusal would look cheap. */
    private final class Reply extends PendingReply implements Consumer<ClientReply> {
        private final Words command;
        private @Nullable ClientReply content;

        Reply(Words command) {
            this.command = command;
            connection.replies().add(this);
        }

        @Override
        public void accept(ClientReply reply) {
            Violation.unless(isSuccess(reply), "costs: %s is answered with %s", command.name(), reply);
            content = reply;
        }

        private static boolean isSuccess(ClientReply reply) {
            return switch (reply) {
                case ClientReply.Value value -> !value.object().isAbsent();
                case ClientReply.Written _ -> true;
                case ClientReply.Answered answered -> answered.answer() instanceof Answer.Int(long n) && n > 0;
                case ClientReply.Ran ran ->
                    ran.failure() == null && ran.steps().stream().allMatch(Reply::isSuccess);
                default -> false;
            };
        }

        @Override
        protected boolean isDone() {
            return content != null;
        }

        @Override
        protected boolean write() {
            onAnswered();
            return true;
        }
    }
}
