package dev.kvorum.sim.leader;

import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.watch.CachingClients;
import dev.kvorum.sim.watch.ExpirySubscriber;
import dev.kvorum.sim.watch.Watcher;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.WallClock;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What must hold for the leader bucket once the faults have ended (L4). Its reads also reveal lost writes. */
final class Aftermath {
    private static final long LIMIT_US = 60_000_000;
    private static final long STEP_US = 20_000;
    private static final long FAILOVER_US = 3_000_000;

    private final World world;
    private final Decided newest;
    private final Ledgers ledgers;
    private final LeaderClients clients;
    private final Dice dice;
    private Patience patience;

    Aftermath(World world, Decided newest, Ledgers ledgers, LeaderClients clients, Dice dice) {
        this.world = world;
        this.newest = newest;
        this.ledgers = ledgers;
        this.clients = clients;
        this.dice = dice;
        this.patience = new Patience(world.schedule(), LIMIT_US, () -> {});
    }

    void run(List<Watcher> watchers, List<CachingClients> caches, ExpirySubscriber subscriber) {
        until("all requests have ended", () -> clients.inFlight() == 0);
        for (Row row : newest.rows()) {
            until(
                    "shard " + row.shard() + " has a leader",
                    () -> spare(row) < 0 || leaders(row).size() == 1);
        }
        finish(watchers, caches, subscriber);
        List<Ledger> slots = ledgers.replenished().stream()
                .filter(slot -> slot.keys.stream().allMatch(key -> spare(row(key)) >= 0))
                .toList();
        slots.forEach(slot -> slot.keys.forEach(key -> insist(slot, () -> clients.errands.read(key))));
        slots.forEach(slot -> until(
                "the journal is empty", () -> slot.bySlot.values().stream().allMatch(Decisions::hasEmptyJournal)));
        if (newest.rows().stream()
                .allMatch(row -> world.answering(row).size() == row.replicas().size())) {
            slots.forEach(slot -> slot.keys.forEach(key -> awaitRepair(world.answering(row(key)), key)));
        }
        if (!slots.isEmpty()
                && slots.getFirst().keys.stream().allMatch(key -> spare(row(key)) > 0)
                && dice.chance(300)) {
            failOver(slots.getFirst());
        }
    }

    /** Comes before the last reads, which would delete expired values for the watchers and the subscriber. */
    private void finish(List<Watcher> watchers, List<CachingClients> caches, ExpirySubscriber subscriber) {
        if (newest.rows().stream().allMatch(row -> spare(row) >= 0)) {
            // A feed may have room for a single expiry here, and rests for ten seconds before it looks for the next.
            long begunUs = world.schedule().nowUs();
            watchers.forEach(watcher -> watcher.awaitLastStates(patience.plus(LIMIT_US)));
            patience = patience.plus(world.schedule().nowUs() - begunUs);
            subscriber.awaitDeletions(patience);
            caches.forEach(each -> each.finish(patience));
        }
        caches.forEach(CachingClients::stop);
        watchers.forEach(Watcher::stop);
    }

    private void awaitRepair(List<Node> replicas, Key key) {
        if (world.healing().has(Feature.ANTI_ENTROPY)) {
            until(
                    "the replicas of " + key + " are equal",
                    () -> objects(replicas, key).distinct().count() == 1);
        }
        if (world.healing().has(Feature.REMOVAL)) {
            long nowMs = WallClock.trueMs(world.schedule().nowMs());
            until(key + " is removed", () -> objects(replicas, key).allMatch(object -> object.deadSinceMs() > nowMs));
        }
    }

    private static Stream<KvObject> objects(List<Node> replicas, Key key) {
        return replicas.stream().map(node -> node.disk().newest(key));
    }

    /** Stops the leader in one of three ways. A client that tries every 100 ms must soon get a write through. */
    private void failOver(Ledger slot) {
        List<Node> replicas = world.answering(row(slot));
        until(
                "the last broken link is open again",
                () -> replicas.stream()
                        .allMatch(node -> node.liveReplicas(row(slot).shard()) >= replicas.size()));
        until("the slot has a leader", () -> leaders(row(slot)).size() == 1);
        Node leader = leaders(row(slot)).getFirst();
        dice.pick(List.<Action>of(leader::kill, leader::pause, leader::losePower))
                .run();
        long failedUs = world.schedule().nowUs();
        List<Errand> writes = new ArrayList<>();
        while (writes.stream().noneMatch(Errand::hasWritten)) {
            Violation.unless(
                    world.schedule().nowUs() - failedUs < FAILOVER_US, "L4: %s has no successor in 3 s", leader);
            writes.add(clients.errands.count(slot));
            clients.send(slot, writes.getLast(), dice.pick(world.answering()), () -> {});
            world.schedule().runUntil(world.schedule().nowUs() + 100_000);
        }
        slot.keys.forEach(key -> insist(slot, () -> clients.errands.read(key)));
    }

    private void insist(Ledger slot, Supplier<Errand> errands) {
        Errand errand;
        do {
            errand = errands.get();
            List<Ledger> awaited = new ArrayList<>(List.of(slot));
            clients.send(slot, errand, dice.pick(world.answering()), awaited::clear);
            until(errand + " succeeds", awaited::isEmpty);
        } while (errand.reply == null);
    }

    private Row row(Ledger slot) {
        return row(slot.keys.getFirst());
    }

    private Row row(Key key) {
        return newest.rows().get(newest.ring().shardOf(key.slot()));
    }

    /** How many more replicas serve than a majority. */
    private int spare(Row row) {
        return world.answering(row).size() - row.majority();
    }

    private List<Node> leaders(Row row) {
        return world.nodes().stream()
                .filter(node ->
                        node.machines().stream().anyMatch(lane -> lane.leaders().serves(row.shard())))
                .toList();
    }

    private void until(String what, BooleanSupplier holds) {
        patience.until(what + " (L4)", STEP_US, holds);
    }
}
