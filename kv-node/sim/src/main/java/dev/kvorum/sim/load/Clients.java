package dev.kvorum.sim.load;

import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.overload.GateConfig;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.check.Attempt;
import dev.kvorum.sim.check.Checkers;
import dev.kvorum.sim.check.ClockChecker;
import dev.kvorum.sim.check.DotChecker;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All clients of a simulated cluster. */
public final class Clients {

    /** How long after the time-out of a request its client waits before it gives up on the connection. */
    private static final int PATIENCE_MS = 500;

    private static final long BACK_OFF_US = 500_000;

    /**
     * In how many of a thousand cases a client sends several requests for one key at once, so that writes queue at the
     * home.
     */
    private static final int BURSTS_PER_MILLE = 80;

    private static final int MAX_BURST = 12;

    /**
     * Virtual time by which every node has finished its first start. In runs in which requests must succeed, only those
     * sent after this time count as errors when they fail.
     */
    private static final long WARMED_UP_US = 3_000_000;

    /**
     * One simulated client. It sends a request, waits for the answer, and remembers the key's context for its next
     * request.
     */
    private final class Client {
        final Map<Key, Session> sessions = new HashMap<>();
        final int forgetsPerMille = dice.of(0, 300, 1_000);

        void ask() {
            if (stopped) {
                return;
            }
            Key key = requests.anyKey();
            for (int more = dice.chance(BURSTS_PER_MILLE) ? dice.between(1, MAX_BURST) : 0; more > 0; more--) {
                ask(key, () -> {});
            }
            ask(key, this::askLater);
        }

        private void ask(Key key, Runnable then) {
            Session session = dice.chance(forgetsPerMille) ? null : sessions.get(key);
            long number = ++attempts;
            ClientRequest request = requests.next(key, number, session);
            Node node = dice.pick(world.nodes());
            Attempt attempt = new Attempt(number, requests.at(node, request), nowUs());
            new Exchange(this, attempt, Retry.ALLOWED, then).sendTo(node);
        }

        void askLater() {
            world.schedule().after(dice.between(0L, settings.thinkMostMs() * 1_000L), this::ask);
        }

        void remember(Key key, Session session) {
            sessions.put(key, session);
        }
    }

    private enum Retry {
        ALLOWED,
        NO_MORE
    }

    /** One request of a client, until its answer arrives or the client gives up. */
    private final class Exchange {
        final Client client;
        final Attempt attempt;
        final Retry retry;
        final Runnable then;
        private @Nullable Node asked;
        private @Nullable Consumer<ClientReply> leave;
        boolean over;

        /** @param then what the client does after the request has ended */
        Exchange(Client client, Attempt attempt, Retry retry, Runnable then) {
            this.client = client;
            this.attempt = attempt;
            this.retry = retry;
            this.then = then;
        }

        void sendTo(Node node) {
            asked = node;
            inFlight++;
            checker.onAsked(attempt);
            clocks.onAsked(attempt);
            world.tellClient(
                    () -> attempt + " to " + node + " with " + attempt.request().context());
            world.schedule().after(dice.between(50L, 300L), () -> arriveAt(node));
            world.schedule().after((attempt.request().timeoutMs() + PATIENCE_MS) * 1_000L, () -> onReply(null));
        }

        private void arriveAt(Node node) {
            leave = doors.get(world.nodes().indexOf(node)).enter(attempt.request());
            if (leave == null) {
                onReply(Gate.REFUSAL);
            } else {
                node.submit(attempt.request(), this::onReply);
            }
        }

        /** Called when the request has ended. {@code reply} is null if the connection broke or the client gave up. */
        void onReply(@Nullable ClientReply reply) {
            if (over) {
                return;
            }
            over = true;
            inFlight--;
            if (leave != null) {
                leave.accept(reply == null ? ClientReply.Failed.unknown(ErrorCode.TIMEOUT, "no answer") : reply);
            }
            world.tellClient(() -> attempt + " answered " + reply);
            if (judge(reply) || stopped) {
                then.run();
            } else if (retry == Retry.ALLOWED) {
                again(reply);
            } else {
                onFailedForGood(reply);
                then.run();
            }
        }

        private void again(@Nullable ClientReply reply) {
            switch (settings.again()) {
                case NEVER -> {
                    onFailedForGood(reply);
                    then.run();
                }
                case AT_ONCE -> sendAnew(dice.pick(world.nodes()));
                case PATIENTLY -> world.schedule().after(BACK_OFF_US, () -> sendAnew(another()));
            }
        }

        /**
         * Sends the request again. A retry is a new write with a new value, so that the checkers can tell the two
         * writes apart.
         */
        private void sendAnew(Node node) {
            long number = ++attempts;
            ClientRequest request = requests.again(attempt.request(), number);
            new Exchange(client, new Attempt(number, request, nowUs()), Retry.NO_MORE, then).sendTo(node);
        }

        private Node another() {
            List<Node> others = world.nodes().stream()
                    .filter(node ->
                            node != asked && node.answers() && world.network().isConnected(node.index()))
                    .toList();
            return others.isEmpty() ? dice.pick(world.nodes()) : dice.pick(others);
        }

        private void onFailedForGood(@Nullable ClientReply reply) {
            if (!forgiving && attempt.startedUs() >= WARMED_UP_US) {
                throw new Violation("availability: " + attempt + " failed at each attempt, at last with " + reply);
            }
        }

        /** Reports the answer to the checkers. Returns whether the request was carried out. */
        private boolean judge(@Nullable ClientReply reply) {
            if (reply != null) {
                clocks.onReply(attempt, reply, nowUs());
            }
            boolean done = switch (reply) {
                case ClientReply.Value value -> onShown(value);
                case ClientReply.Written written -> onWritten(written);
                case ClientReply.Ran _, ClientReply.Answered _, ClientReply.Participated _ ->
                    throw new IllegalStateException("no program was sent");
                case ClientReply.ConditionFailed failed -> onConditionFailed(failed);
                case ClientReply.Failed failed -> onFailed(failed);
                case null -> false;
            };
            succeeded += done ? 1 : 0;
            return done;
        }

        private boolean onShown(ClientReply.Value value) {
            checker.onShown(attempt, value, nowUs());
            KvObject object = value.object();
            client.remember(attempt.key(), new Session(object.version(), object.highestHlc(), object.digest()));
            return true;
        }

        private boolean onWritten(ClientReply.Written written) {
            clocks.onWritten(attempt, checker.onWritten(attempt, written, nowUs()), nowUs());
            client.remember(attempt.key(), new Session(written.context(), written.contextHlc(), written.digest()));
            return true;
        }

        private boolean onConditionFailed(ClientReply.ConditionFailed failed) {
            checker.onConditionFailed(attempt, failed.object());
            return true;
        }

        private boolean onFailed(ClientReply.Failed failed) {
            if (failed.outcome() == Outcome.NOT_APPLIED) {
                checker.onNotApplied(attempt);
            }
            return false;
        }
    }

    private final World world;
    private final LoadSettings settings;
    private final Dice dice;
    private final DotChecker checker;
    private final ClockChecker clocks;
    private final Requests requests;
    private final List<Client> clients = new ArrayList<>();
    private final List<Door> doors = new ArrayList<>();
    private boolean forgiving;
    private boolean stopped;
    private int inFlight;
    private int succeeded;
    private long attempts;

    public Clients(World world, LoadSettings settings, Dice dice, Checkers checkers, long seed) {
        this.world = world;
        this.settings = settings;
        this.dice = dice;
        this.checker = checkers.dots();
        this.clocks = checkers.clocks();
        this.forgiving = settings.again() == LoadSettings.Again.AT_ONCE;
        this.requests = new Requests(world, settings, dice);
        GateConfig gates = Door.configOf(seed, settings, world.settings().flaws());
        world.nodes().forEach(node -> doors.add(new Door(gates, world.schedule())));
    }

    public void begin() {
        for (int i = 0; i < settings.clients(); i++) {
            Client client = new Client();
            clients.add(client);
            client.askLater();
        }
    }

    /**
     * Stops treating failed requests as errors of the run. Called before the recovery phase, in which too many nodes
     * may be down for every request to succeed.
     */
    public void forgive() {
        forgiving = true;
    }

    /** Stops sending new requests. Requests that were already sent continue. */
    public void stop() {
        stopped = true;
    }

    public int inFlight() {
        return inFlight;
    }

    /** How many requests were carried out. Reads count, and also writes whose condition did not hold. */
    public int succeeded() {
        return succeeded;
    }

    /** How many requests the nodes refused because they were overloaded. */
    public long refused() {
        return doors.stream().mapToLong(Door::refused).sum();
    }

    public List<Key> keys() {
        return requests.keys();
    }

    /**
     * Reads a key through a node, for the checks at the end of a run.
     *
     * @param then gets the object, or null if the read failed or its repair had not finished
     */
    public void read(Key key, int replicas, Node node, Reader then) {
        Attempt attempt = new Attempt(++attempts, requests.read(key, replicas), nowUs());
        checker.onAsked(attempt);
        world.tellClient(() -> attempt + " to " + node);
        node.submit(attempt.request(), reply -> {
            world.tellClient(() -> attempt + " answered " + reply);
            if (reply instanceof ClientReply.Value value) {
                checker.onShown(attempt, value, nowUs());
                then.onRead(
                        value.achieved().repair() == dev.kvorum.core.request.Achieved.Repair.PENDING
                                ? null
                                : value.object());
            } else {
                then.onRead(null);
            }
        });
    }

    /** Gets the result of a read. */
    public interface Reader {
        void onRead(@Nullable KvObject object);
    }

    private long nowUs() {
        return world.schedule().nowUs();
    }
}
