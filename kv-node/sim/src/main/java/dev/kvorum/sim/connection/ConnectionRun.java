package dev.kvorum.sim.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.connection.Settled;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Keeps a few {@link PipelineClient}s connected to a Redis bucket or one with {@code crossSlot}, and kills some. */
public final class ConnectionRun {
    private static final long STEP_US = 20_000;

    private final World world;
    private final Dice dice;
    private final ToLongFunction<Key> excusedUntilUs;
    private final Jobs jobs = new Jobs();
    private final Accepted.Target target;
    private final List<Port> ports = new ArrayList<>();
    private final List<PipelineClient> clients = new ArrayList<>();

    /** The counters of killed connections, as they were read when {@code CLIENT KILL} had answered. */
    private final Map<String, Answer> countsAtKill = new LinkedHashMap<>();

    private boolean isStopped;

    public ConnectionRun(World world, ToLongFunction<Key> excusedUntilUs, Dice dice) {
        this.world = world;
        this.excusedUntilUs = excusedUntilUs;
        this.dice = dice;
        List<BucketSettings> buckets = world.document().buckets();
        var queue = new Key(buckets.getLast().keyNumber(buckets.size() - 1), Jobs.QUEUE.getBytes(UTF_8));
        int factor = world.settings().factor();
        this.target = new Accepted.Target(
                buckets.getLast(), new LeaderRequests(queue, factor, dice.of(500, 2_000)), factor, jobs);
    }

    public void begin() {
        if (isStopped) {
            return;
        }
        Node node = dice.pick(world.nodes());
        if ((node.answers() || (node.isServing() && node.isPaused()))
                && clients.stream().filter(client -> !client.isOver()).count() < 5) {
            connect(node);
        }
        world.schedule().after(dice.between(1L, 400_000L), this::begin);
    }

    private void connect(Node node) {
        Port port = ports.stream()
                .filter(each -> each.node.equals(node) && each.isUp())
                .findFirst()
                .orElseGet(() -> {
                    ports.add(new Port(node, dice.split()));
                    return ports.getLast();
                });
        var client = new PipelineClient(
                world, new Accepted(port, target, clients.size() + 1, dice.split()), jobs, dice.split());
        clients.add(client);
        client.sendPipeline();
        long delayUs = dice.between(0L, dice.of(5_000, 50_000, 2_000_000));
        if (dice.chance(300)) {
            world.schedule().after(delayUs, () -> kill(client));
        } else if (dice.chance(100)) {
            world.schedule().after(delayUs, () -> client.server.tell(Connection::onNodeStopping));
        } else if (dice.chance(200)) {
            world.schedule().after(delayUs, () -> client.server.tell(Connection::onCloseOverdue));
        } else if (dice.chance(100)) {
            world.schedule().after(delayUs, client::forceToEnd);
        }
    }

    private void kill(PipelineClient client) {
        client.abort();
        client.server.tell(machine -> machine.whenSettled(how -> {
            if (how == Settled.KNOWN) {
                read(Words.of("HGET", client.counter, "n"), count -> countsAtKill.put(client.counter, count));
            }
        }));
    }

    private void read(Words words, Consumer<Answer> then) {
        dice.pick(world.nodes()).submit(target.requests().of(List.of(words), List.of()), reply -> {
            if (reply == null || reply.failure() != null) {
                world.schedule().after(5 * STEP_US, () -> read(words, then));
            } else {
                then.accept(LeaderRequests.answers(reply).getFirst());
            }
        });
    }

    public void onSent(ReplicationMessage message) {
        if (message instanceof ReplicationMessage.Forward forward
                && forward.request().presence() != null) {
            clients.stream()
                    .map(client -> client.server.departure)
                    .filter(departure ->
                            departure.presence.equals(forward.request().presence()))
                    .forEach(Departure::onForwarded);
        }
    }

    public int succeeded() {
        return clients.stream().mapToInt(PipelineClient::succeeded).sum();
    }

    public void stop() {
        isStopped = true;
        clients.forEach(PipelineClient::stop);
    }

    /** Called when the cluster has recovered. The stored data is checked only if every shard has kept it. */
    public void finish(Decided newest) {
        var patience = new Patience(world.schedule(), 240_000_000, () -> {});
        patience.until(
                "all pipelines are answered (C5)",
                STEP_US,
                () -> clients.stream().allMatch(PipelineClient::isOver));
        patience.until(
                "all connections close (C5)",
                STEP_US,
                () -> clients.stream().allMatch(each -> each.server.machine.isClosed() || !each.server.port.isUp()));
        patience.until(
                "closed connections hold nothing (C4)",
                STEP_US,
                () -> ports.stream().filter(Port::isUp).allMatch(Port::holdsNothing));
        clients.forEach(PipelineClient::checkReceived);
        boolean isExcused = Stream.of(List.of(Jobs.QUEUE), Jobs.HASHES, countsAtKill.keySet())
                .flatMap(Collection::stream)
                .anyMatch(name -> excusedUntilUs.applyAsLong(target.requests().key(name)) > 0);
        if (!isExcused && newest.rows().stream().allMatch(world::hasMajority)) {
            checkStored(patience);
        }
    }

    private void checkStored(Patience patience) {
        new TreeMap<>(countsAtKill).forEach((counter, atKill) -> {
            Answer now = await(patience, Words.of("HGET", counter, "n"));
            Violation.unless(
                    now.equals(atKill), "C3: %s was %s after CLIENT KILL, and is now %s", counter, atKill, now);
        });
        long length = ((Answer.Int) await(patience, Words.of("LLEN", Jobs.QUEUE))).value();
        for (int at = 0; at < length; at++) {
            jobs.onReceived(Jobs.in(await(patience, Words.of("LINDEX", Jobs.QUEUE, Integer.toString(at)))));
        }
        BitSet stored = new BitSet();
        Jobs.HASHES.forEach(hash -> stored.or(Jobs.in(await(patience, Words.of("HKEYS", hash)))));
        jobs.check(stored);
    }

    private Answer await(Patience patience, Words words) {
        List<Answer> answers = new ArrayList<>();
        read(words, answers::add);
        patience.until("the jobs can be read (C1)", 1_000, () -> !answers.isEmpty());
        return answers.getFirst();
    }
}
