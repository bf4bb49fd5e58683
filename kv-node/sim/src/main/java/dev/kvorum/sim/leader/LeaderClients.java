package dev.kvorum.sim.leader;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LoadSettings;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The clients of the leader bucket. They repeat a write with an id until it is answered, at times while the first
 * attempt still runs, and at times once more after the answer.
 */
final class LeaderClients {
    private static final int ATTEMPTS_WITH_ID = 5;
    private static final long PATIENCE_US = 500_000;
    static final long WARM_UP_US = 3_000_000;

    final Errands errands;
    private final World world;
    private final LoadSettings load;
    private final Ledgers ledgers;
    private final JournalChecker journals;
    private final Dice dice;

    /** Requests that begin after this virtual time must succeed. */
    private long strictFromUs = Long.MAX_VALUE;

    private @Nullable Failovers failovers;
    private boolean isStopped;
    private int inFlight;
    private int succeeded;

    LeaderClients(World world, LoadSettings load, Ledgers ledgers, JournalChecker journals, Dice dice) {
        this.world = world;
        this.load = load;
        this.ledgers = ledgers;
        this.journals = journals;
        this.dice = dice;
        this.errands = new Errands(world, load.timeoutMs(), dice.split());
    }

    void begin(int perSecond) {
        if (load.again() != LoadSettings.Again.AT_ONCE) {
            strictFromUs = world.schedule().nowUs() + WARM_UP_US;
        }
        int clients = dice.between(2, 6);
        for (int i = 0; i < clients; i++) {
            think(2_000_000L * clients / perSecond);
        }
    }

    /** Each request must then succeed at its first attempt, unless the node that takes it fails. */
    void beginAmid(Failovers faults, int perSecond) {
        failovers = faults;
        strictFromUs = world.schedule().nowUs() + WARM_UP_US;
        faults.begin(WARM_UP_US / 1_000);
        begin(perSecond);
    }

    /** Clients often wake at the same moment, or their requests would seldom meet in one round. */
    private void think(long mostUs) {
        long togetherUs = mostUs - world.schedule().nowUs() % mostUs;
        long delayUs = dice.chance(400)
                ? togetherUs + dice.between(0L, 3_000L)
                : dice.chance(500) ? 0 : dice.between(0L, mostUs);
        world.schedule().after(delayUs, () -> ask(mostUs));
    }

    private void ask(long thinkMostUs) {
        if (isStopped) {
            return;
        }
        List<Ledger> slots = ledgers.replenished();
        if (slots.isEmpty()) {
            think(thinkMostUs);
        } else {
            Ledger slot = dice.pick(slots);
            send(slot, errands.next(slot), dice.pick(world.nodes()), () -> think(thinkMostUs));
        }
    }

    /** @param then runs when the request is answered or given up */
    void send(Ledger slot, Errand errand, Node node, Runnable then) {
        slot.onAsked(errand);
        new Exchange(slot, errand, node, then).attempt(node);
    }

    void stop() {
        strictFromUs = Long.MAX_VALUE;
        isStopped = true;
    }

    int inFlight() {
        return inFlight;
    }

    int succeeded() {
        return succeeded;
    }

    private final class Exchange {
        private final Ledger slot;
        private final Errand errand;
        private final Node firstDoor;
        private final Runnable then;
        private final TreeSet<Integer> awaited = new TreeSet<>();
        private int attempts;
        private boolean isOver;

        Exchange(Ledger slot, Errand errand, Node firstDoor, Runnable then) {
            this.slot = slot;
            this.firstDoor = firstDoor;
            this.errand = errand;
            this.then = then;
        }

        void attempt(Node node) {
            int number = ++attempts;
            awaited.add(number);
            inFlight++;
            errand.openAttempts++;
            world.tellClient(() -> errand + " to " + node);
            world.schedule()
                    .after(
                            dice.between(50L, 300L),
                            () -> node.submit(errand.request, reply -> onEnd(number, node, reply)));
            world.schedule().after(load.timeoutMs() * 1_000L + PATIENCE_US, () -> onEnd(number, node, null));
            if (errand.request.id() != null && !isStrict() && dice.chance(150)) {
                againAfter(dice.between(0L, dice.of(2_000, 1_000_000)), node);
            }
        }

        private void onEnd(int number, Node node, @Nullable ClientReply reply) {
            if (!awaited.remove(number)) {
                return;
            }
            inFlight--;
            world.tellClient(() -> errand + " answered " + reply);
            if (reply == null || reply instanceof ClientReply.Failed) {
                onFailed(node, (ClientReply.Failed) reply);
                return;
            }
            succeeded++;
            if (errand.mayBeOld()) {
                journals.requireDecided(errand.request.key(), Errand.shown(reply));
            } else if (ledgers.open().contains(slot)) {
                slot.onAnswered(errand, reply, world.schedule().nowUs());
            }
            end();
        }

        private void onFailed(Node node, ClientReply.@Nullable Failed failed) {
            if (failed != null && failed.outcome() == Outcome.NOT_APPLIED) {
                Violation.unless(
                        failed.code() != ErrorCode.IDEMPOTENCY_MISMATCH, "L5: %s is taken for another", errand);
                errand.openAttempts--;
            }
            if (isStrict()) {
                Violation.unless(
                        attempts == 1 && load.again() == LoadSettings.Again.PATIENTLY,
                        "%s: %s fails with %s",
                        failovers == null ? "L4" : "L7",
                        errand,
                        failed);
                againAfter(PATIENCE_US, node);
            } else if (errand.request.id() != null && attempts < ATTEMPTS_WITH_ID && !isOver && !isStopped) {
                againAfter(dice.between(0L, 300_000L), node);
            } else {
                end();
            }
        }

        private boolean isStrict() {
            return errand.begunUs >= strictFromUs
                    && (failovers == null || !failovers.hasFailedSince(firstDoor, errand.begunUs));
        }

        private void againAfter(long delayUs, Node former) {
            inFlight++;
            world.schedule().after(delayUs, () -> {
                inFlight--;
                List<Node> others = world.nodes().stream()
                        .filter(node -> node != former && node.answers())
                        .filter(node -> !isStrict() || world.network().isConnected(node.index()))
                        .toList();
                attempt(others.isEmpty() ? former : dice.pick(others));
            });
        }

        private void end() {
            if (!isOver) {
                isOver = true;
                then.run();
            }
        }
    }
}
