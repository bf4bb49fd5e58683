package dev.kvorum.sim.connection;

import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.resp.Words;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends a few pipelines on one connection, each when it has read all replies to the last, and judges those. */
final class PipelineClient {
    final Accepted server;

    /** The key that only this connection increments. */
    final String counter;

    private final World world;
    private final Jobs jobs;
    private final Dice dice;
    private final BitSet received = new BitSet();
    private final long patienceUs;
    private long sentAtUs;
    private int pipelinesLeft;
    private int sent;
    private int answered;
    private int succeeded;
    private @Nullable Failed failedWrite;
    private boolean isInOnePacket;
    private boolean isForcedToEnd;
    private boolean isHalfClosed;
    private boolean hasGone;
    private boolean isOver;

    PipelineClient(World world, Accepted server, Jobs jobs, Dice dice) {
        this.world = world;
        this.server = server;
        this.jobs = jobs;
        this.dice = dice;
        this.counter = "count-" + server.sender();
        this.pipelinesLeft = dice.between(1, 5);
        this.patienceUs = dice.of(20_000, 300_000, Integer.MAX_VALUE);
    }

    int succeeded() {
        return succeeded;
    }

    boolean isOver() {
        return isOver;
    }

    void stop() {
        pipelinesLeft = 0;
    }

    /** The connection is reset or killed, so its client has no claim to further replies. */
    void abort() {
        hasGone = true;
        server.tell(Connection::abort);
    }

    /** The node cannot wait for the end of the pipeline. */
    void forceToEnd() {
        isForcedToEnd = true;
        server.tell(dice.chance(500) ? Connection::interrupt : Connection::stop);
    }

    void sendPipeline() {
        List<Command> commands = new ArrayList<>();
        int popsPerMille = dice.of(0, 0, 300, 1_000);
        for (int left = dice.of(1, 2, 8, 25); left > 0; left--) {
            (dice.chance(popsPerMille) ? List.of(take()) : give())
                    .forEach(words -> commands.add(new Command(sent++, words)));
        }
        failedWrite = null;
        pipelinesLeft--;
        int packet = dice.of(1, 5, 100, 100);
        isInOnePacket = commands.size() <= packet;
        send(commands, packet);
    }

    private List<List<Words>> give() {
        if (dice.chance(300)) {
            return List.of(List.of(dice.chance(700) ? count() : Words.of("LRANGE", Jobs.QUEUE, "0", "1")));
        }
        String id = Integer.toString(jobs.next());
        return List.of(
                List.of(Words.of("HSET", dice.pick(Jobs.HASHES), id, "x")),
                List.of(Words.of("RPUSH", Jobs.QUEUE, id + " ".repeat(dice.of(0, 0, 0, 300, 3_000, 18_000)))));
    }

    private List<Words> take() {
        Words pop = Words.of("LPOP", Jobs.QUEUE);
        return switch (dice.below(12)) {
            case 0 -> List.of(Words.of("BLPOP", Jobs.QUEUE, "0.3"));
            case 1, 2 -> List.of(pop, count(), pop);
            default -> List.of(pop);
        };
    }

    private Words count() {
        return Words.of("HINCRBY", counter, "n", "1");
    }

    /** The gaps between the packets are shorter than a pause, but together they may last for seconds. */
    private void send(List<Command> commands, int packet) {
        int now = Math.min(packet, commands.size());
        server.receive(commands.subList(0, now));
        if (now < commands.size()) {
            long gapUs = dice.of(100, 800 * Port.PAUSE_MS, 800 * Port.PAUSE_MS);
            world.schedule().after(gapUs, () -> send(commands.subList(now, commands.size()), packet));
            return;
        }
        sentAtUs = world.schedule().nowUs();
        if (pipelinesLeft <= 0 && dice.chance(300)) {
            isHalfClosed = true;
            server.receive(List.of());
        }
        world.schedule().after(dice.of(100, 100, 100, 300_000, 1_800_000), this::read);
    }

    private void read() {
        Command.Reply reply = server.output.poll();
        if (reply != null) {
            onReply(reply.command(), reply.content());
        }
        boolean timesOut = server.port.node.isPaused() && world.schedule().nowUs() - sentAtUs > patienceUs;
        if (timesOut || server.output.hasEnded() || (answered == sent && pipelinesLeft <= 0)) {
            isOver = true;
            hasGone |= timesOut || !server.port.isUp();
            checkUnanswered();
            server.receive(List.of());
            if (timesOut) {
                discardReplies();
            }
        } else if (answered == sent) {
            world.schedule().after(dice.of(50, 200_000), this::sendPipeline);
        } else {
            world.schedule().after(reply == null ? 10_000 : reply.sizeBytes(), this::read);
        }
    }

    /** The host of a client that has closed resets the connection when a reply arrives. */
    private void discardReplies() {
        if (server.output.poll() != null) {
            abort();
        } else if (!server.output.hasEnded()) {
            world.schedule().after(100_000, this::discardReplies);
        }
    }

    /** A library would send the unanswered commands again, and they would run although an earlier write has failed. */
    private void checkUnanswered() {
        if (failedWrite == null || answered == sent || hasGone || isHalfClosed || server.output.isAborted()) {
            return;
        }
        boolean couldWait = isInOnePacket && !isForcedToEnd && !server.hasExpelled;
        Violation.unless(!couldWait, "C6: %s gets only some errors of its pipeline", counter);
        Violation.unless(server.output.failsUnanswered(), "C6: %s repeats only the end of its pipeline", counter);
    }

    private void onReply(Command command, ClientReply reply) {
        world.tellClient(
                () -> counter + " gets for " + command.name() + " " + command.number() + ": " + reply.failure());
        Violation.unless(command.number() == answered++, "C5: reply %d is out of order", command.number());
        if (reply instanceof Failed failed) {
            Violation.unless(
                    failedWrite != null || !failed.detail().contains("earlier write"),
                    "C2: %s is refused for a failure of an earlier pipeline",
                    command.name());
            failedWrite = command.writes() && failedWrite == null ? failed : failedWrite;
            return;
        }
        succeeded++;
        BitSet ids = Jobs.takenBy(command.words(), reply);
        Violation.unless(
                failedWrite == null || !command.writes(),
                "C2: %s has run behind a write that got %s",
                command.name(),
                failedWrite);
        received.or(ids);
        jobs.onReceived(ids);
        if (command.name().equals("RPUSH")) {
            jobs.onAcknowledged(command.words().getFirst());
        }
    }

    /** Called when nothing is in flight any more. */
    void checkReceived() {
        BitSet missing = (BitSet) server.taken.clone();
        missing.andNot(received);
        Violation.unless(hasGone || missing.isEmpty(), "C1: %s has read all, but not its jobs %s", counter, missing);
        jobs.onAbandoned(missing);
    }
}
