package dev.kvorum.sim.connection;

import dev.kvorum.core.backup.restore.Share;
import dev.kvorum.core.node.connection.BlockingCall;
import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.connection.ConnectionLimits;
import dev.kvorum.core.node.connection.Input;
import dev.kvorum.core.node.connection.PendingReply;
import dev.kvorum.core.node.connection.Pipeline;
import dev.kvorum.core.node.connection.ReplyMemory;
import dev.kvorum.core.node.connection.Shell;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.pubsub.BlockedCommand;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.pubsub.WakeCause;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The node's end of one connection: the simulator's shell around the {@link Connection}. */
final class Accepted implements Shell, Input {
    /** What all connections of a run use. */
    record Target(BucketSettings bucket, LeaderRequests requests, int factor, Jobs jobs) {}

    final Port port;
    final Connection machine;
    final ReplyStream output;
    final Departure departure;

    /** The jobs that the store has handed to this connection. */
    final BitSet taken = new BitSet();

    /** Whether the client has read too slowly while memory was short. */
    boolean hasExpelled;

    private final Target target;
    private final int number;
    private final Dice dice;
    private final int refusedPerMille;
    private final boolean closesAtUnknown;
    private final ArrayDeque<List<Command>> socket = new ArrayDeque<>();
    private final ArrayDeque<Command> input = new ArrayDeque<>();
    private boolean isPaused;

    Accepted(Port port, Target target, int number, Dice dice) {
        this.port = port;
        this.target = target;
        this.number = number;
        this.dice = dice;
        this.refusedPerMille = dice.of(0, 0, 20, 150);
        this.closesAtUnknown = dice.chance(500);
        this.departure = new Departure(port, dice.chance(300));
        this.output = new ReplyStream(port, () -> tell(Connection::onReady), () -> tell(Connection::onClosed));
        this.machine = new Connection(this, this, output, port.new Share());
        port.node.later(dice.between(1L, 250_000L), this::tick);
    }

    void tell(Consumer<Connection> event) {
        port.node.run(port.life, () -> event.accept(machine));
    }

    /** A packet arrives. An empty one ends the client's sending side. */
    void receive(List<Command> packet) {
        if (packet.isEmpty()) {
            departure.onClosed();
        }
        socket.add(packet);
        tell(_ -> read());
    }

    private void read() {
        while (!isPaused && !socket.isEmpty() && !machine.isClosed()) {
            List<Command> packet = socket.remove();
            if (packet.isEmpty()) {
                machine.onHalfClosed();
            } else {
                machine.onBytes(() -> input.addAll(packet));
            }
        }
    }

    private void tick() {
        if (!machine.isClosed()) {
            machine.onTick();
            machine.onWake(
                    Topic.of(0, Topic.Kind.LIST, target.requests.key(Jobs.QUEUE).bytes()),
                    dice.pick(List.of(WakeCause.values())));
            port.node.later(250_000, this::tick);
        }
    }

    @Override
    public Attempt runNext() {
        Command command = input.remove();
        Pipeline pipeline = machine.pipeline();
        ClientRequest request = target.requests.of(command.words(), List.of());
        if (command.writes() && dice.chance(refusedPerMille / 8)) {
            // As when the parser has no memory for the command.
            pipeline.onRefused(target.bucket, Gate.REFUSAL);
            new Slot(command).set(Gate.REFUSAL);
        } else if (command.name().equals("BLPOP")) {
            var blocked = new Blocked(command);
            machine.writeAlone(target.bucket, blocked::begin, blocked::fail);
        } else if (!pipeline.admit(target.bucket, request.operation())) {
            new Slot(command).set(Gate.REFUSAL);
        } else if (request.operation() instanceof Operation.Program program) {
            pipeline.submitProgram(Pipeline.Kind.TRANSACTION, request, program.keys(), this, expect(command, program));
        } else {
            pipeline.submitJoined(request, expect(command, request.operation()));
        }
        return Attempt.PROGRESSED;
    }

    private Consumer<ClientReply> expect(Command command, Operation operation) {
        var slot = new Slot(command);
        machine.memory().ask();
        return answer -> {
            int bytes = new Command.Reply(command, answer).sizeBytes();
            machine.memory().arrived(bytes);
            slot.set(machine.memory().mayKeep(bytes, operation) ? answer : ReplyMemory.NO_ROOM);
        };
    }

    @Override
    public void submit(ClientRequest request, Consumer<ClientReply> sink) {
        List<Words> commands = wordsOf(request.operation());
        long pops = commands.stream().filter(Jobs::isPop).count();
        Violation.unless(
                pops == 0 || output.unsentBytes() <= port.limits.outputBufferBytes(),
                "C4: a pop begins while %d bytes are unread",
                output.unsentBytes());
        Violation.unless(commands.isEmpty() || !machine.isClosed(), "C3: a command of a closed connection begins");
        if (dice.chance(refusedPerMille)) {
            var code = dice.pick(List.of(ErrorCode.OVERLOADED, ErrorCode.BUCKET_FULL, ErrorCode.STORAGE_FULL));
            Runnable refuse = () -> sink.accept(Failed.notApplied(code, "injected"));
            if (dice.chance(500)) {
                refuse.run();
            } else {
                after(dice.of(1, 80, 1_200), refuse);
            }
            return;
        }
        target.jobs.addUnknownPops(pops);
        boolean isAbandoned = !request.operation().onlyReads() && departure.isAbandoned();
        port.node.submit(
                request.of(presence()),
                reply -> tell(_ -> {
                    if (reply != null) {
                        departure.onWriteAnswered(isAbandoned, reply);
                        target.jobs.addUnknownPops(isUnknown(reply) ? 0 : -pops);
                        if (pops > 0) {
                            taken.or(Jobs.takenBy(commands, reply));
                        }
                        sink.accept(reply);
                    }
                }));
    }

    private static List<Words> wordsOf(Operation operation) {
        if (operation instanceof Operation.Program program) {
            return program.steps().stream()
                    .flatMap(step -> wordsOf(step.operation()).stream())
                    .toList();
        }
        return operation instanceof Operation.Call call ? List.of(call.words()) : List.of();
    }

    private static boolean isUnknown(ClientReply reply) {
        return reply instanceof Failed failed && failed.outcome() == Outcome.UNKNOWN;
    }

    @Override
    public Runnable after(long delayMs, Runnable task) {
        List<Runnable> due = new ArrayList<>(List.of(task));
        port.node.later(delayMs * 1_000, () -> List.copyOf(due).forEach(Runnable::run));
        return due::clear;
    }

    @Override
    public long nowNs() {
        return port.node.nowMs() * 1_000_000;
    }

    @Override
    public void awaitEndOfLoopTurn() {
        port.node.later(dice.of(0, 0, 500), machine::onLoopTurnEnded);
    }

    @Override
    public ConnectionLimits limits() {
        return port.limits;
    }

    @Override
    public int pipelinePauseMs() {
        return Port.PAUSE_MS;
    }

    @Override
    public Presence presence() {
        return departure.presence;
    }

    @Override
    public Gate gate() {
        return port.gate;
    }

    @Override
    public int sender() {
        return number;
    }

    @Override
    public BucketSettings bucketOf(Key key) {
        return target.bucket;
    }

    @Override
    public int replicationFactor() {
        return target.factor;
    }

    @Override
    public void onFinished(Operation operation, ClientReply reply, long startNs, long endNs) {}

    @Override
    public void onStalled(long stalledMs) {
        hasExpelled = true;
    }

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
    public void pause() {
        isPaused = true;
    }

    @Override
    public void resume() {
        isPaused = false;
        port.node.later(dice.between(0L, 900L), this::read);
    }

    private final class Slot extends PendingReply {
        private final Command command;
        private Command.@Nullable Reply reply;
        private boolean closes;

        Slot(Command command) {
            this.command = command;
            machine.replies().add(this);
        }

        void set(ClientReply content) {
            reply = new Command.Reply(command, content);
            machine.memory().keep(reply.sizeBytes());
            closes = closesAtUnknown && isUnknown(content);
            if (closes) {
                machine.stop();
            } else if (content.failure() == null && command.writes()) {
                onWriteApplied();
            }
        }

        @Override
        protected boolean isDone() {
            return reply != null;
        }

        @Override
        protected boolean write() {
            machine.memory().drop(Objects.requireNonNull(reply).sizeBytes());
            if (closes && machine.mayBreakOff()) {
                machine.breakOff();
            } else {
                output.write(reply);
            }
            return true;
        }
    }

    /** A blocking pop, which the ticks wake in place of a broker. */
    private final class Blocked implements BlockingCall.Client {
        private final Command command;

        Blocked(Command command) {
            this.command = command;
        }

        void begin() {
            Spec spec = Objects.requireNonNull(Specs.named(command.name()));
            var series = new RequestId(number, command.number(), 0, 0);
            machine.block(new BlockedCommand(nowMs(), 0, spec, command.words().getFirst(), series), this);
        }

        @Override
        public ClientRequest request(Words words) {
            return target.requests.of(List.of(words), List.of());
        }

        @Override
        public void join() {}

        @Override
        public void stepBack() {}

        @Override
        public void leave(long workedNs) {}

        @Override
        public void end(Answer answer) {
            new Slot(command).set(new ClientReply.Answered(answer, List.of(), 0, Achieved.NOTHING));
            machine.release();
        }

        @Override
        public void fail(Failed failed) {
            machine.pipeline().onRefused(target.bucket, failed);
            new Slot(command).set(failed);
            machine.release();
        }
    }
}
