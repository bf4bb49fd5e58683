package dev.kvorum.sim.leader;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.leader.journal.KeptJournal;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.connection.ConnectionRun;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.load.LoadSettings;
import dev.kvorum.sim.swarm.Scenario;
import dev.kvorum.sim.swarm.WildClocks;
import dev.kvorum.sim.transactions.TransactionRun;
import dev.kvorum.sim.watch.CachingClients;
import dev.kvorum.sim.watch.ExpirySubscriber;
import dev.kvorum.sim.watch.Histories;
import dev.kvorum.sim.watch.Watcher;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a run that concerns its leader bucket. In a run without one it does nothing. */
public final class LeaderRun {
    private static final int REQUESTS_PER_SECOND = 20;

    private final World world;
    private final Dice dice;
    private final Ledgers ledgers;
    private final JournalChecker journals;
    private final LeaderClients clients;
    private final @Nullable Ambushes ambushes;
    private final @Nullable Failovers failovers;
    private final @Nullable QueueClients queue;
    private final @Nullable ListingClients listings;
    private final @Nullable ConnectionRun connections;
    private final TransactionRun transactions;
    private final Histories histories;
    private final ExpirySubscriber subscriber;
    private final List<Watcher> watchers = new ArrayList<>();
    private final List<CachingClients> caches = new ArrayList<>();
    private @Nullable MessageClients messages;
    private @Nullable SwapClients swaps;
    private boolean hasBegun;

    /** @param excusedUntilUs the virtual time up to which an accepted loss may have taken writes of a key */
    public LeaderRun(World world, Scenario scenario, LoadSettings load, ToLongFunction<Key> excusedUntilUs, Dice dice) {
        this.world = world;
        this.dice = dice;
        ledgers = new Ledgers(world, excusedUntilUs, dice.of(1, 2, 3, scenario == Scenario.LEADER ? 12 : 3));
        histories = new Histories(world, this::promisedKeys);
        transactions = new TransactionRun(world, histories, excusedUntilUs);
        subscriber = new ExpirySubscriber(world, histories);
        journals = new JournalChecker(world, ledgers, histories, transactions.commits);
        clients = new LeaderClients(world, load, ledgers, journals, dice.split());
        queue = scenario == Scenario.QUEUE ? new QueueClients(world, excusedUntilUs, dice.split()) : null;
        connections = scenario == Scenario.CONNECTIONS ? new ConnectionRun(world, excusedUntilUs, dice.split()) : null;
        ambushes = scenario == Scenario.LEADER || queue != null || scenario == Scenario.TRANSACTIONS
                ? new Ambushes(world, dice.split())
                : null;
        failovers = scenario == Scenario.FAILOVER ? new Failovers(world, dice.split()) : null;
        listings = scenario == Scenario.CACHE ? new ListingClients(world, excusedUntilUs, dice.split()) : null;
    }

    private List<Key> promisedKeys() {
        return Stream.concat(ledgers.open().stream().flatMap(slot -> slot.keys.stream()), transactions.keys().stream())
                .toList();
    }

    public void begin(WildClocks clocks) {
        hasBegun = world.leaderBucket() >= 0;
        if (queue != null) {
            queue.begin();
        } else if (failovers != null) {
            clients.beginAmid(failovers, REQUESTS_PER_SECOND * dice.of(1, 3));
            swaps = new SwapClients(world, failovers, dice.split());
            swaps.begin();
        } else if (hasBegun) {
            clients.begin(
                    world.isCrossSlot()
                            ? REQUESTS_PER_SECOND / 2
                            : REQUESTS_PER_SECOND * (ambushes == null ? 1 : dice.of(1, 3, 6)));
            beginWatchers();
        }
        if (hasBegun) {
            beginSubscriber();
        }
        if (listings != null) {
            listings.begin();
        }
        if (connections != null) {
            connections.begin();
        }
        if (world.isCrossSlot() && queue == null) {
            transactions.begin(
                    ambushes == null ? TransactionRun.Pace.LIGHT : TransactionRun.Pace.BUSY, clocks, dice.split());
        }
        if (hasBegun) {
            beginMessages();
        }
        if (hasBegun && queue == null && failovers == null) {
            beginCaches();
        }
    }

    /** A run with a bug that lies elsewhere draws nothing here, and so keeps its course. */
    private void beginCaches() {
        WorldSettings.Area area = world.settings().flaws().area();
        int count = area == WorldSettings.Area.NONE ? dice.of(0, 0, 1, 2) : area == WorldSettings.Area.TRACKING ? 3 : 0;
        while (caches.size() < count) {
            caches.add(new CachingClients(world, histories, dice.split()));
            caches.getLast().begin();
        }
    }

    private void beginMessages() {
        WorldSettings.Area area = world.settings().flaws().area();
        if (area == WorldSettings.Area.MESSAGES || (area == WorldSettings.Area.NONE && dice.chance(250))) {
            messages = new MessageClients(world, dice.split());
            messages.begin();
        }
    }

    /** It often comes when keys have their expiries already. Like watchers, it could hide other bugs. */
    private void beginSubscriber() {
        WorldSettings.Area area = world.settings().flaws().area();
        if (area == WorldSettings.Area.EXPIRY || (area == WorldSettings.Area.NONE && dice.chance(400))) {
            world.schedule().after(dice.between(0L, dice.of(1, 3_000_000, 20_000_000)), subscriber::subscribe);
        }
    }

    public boolean hasPublishers() {
        return messages != null;
    }

    public Audience audience() {
        return subscriber;
    }

    /** Their flushes and reads could hide other bugs, so some runs have none. */
    private void beginWatchers() {
        WorldSettings.Area area = world.settings().flaws().area();
        int count = area == WorldSettings.Area.NONE ? dice.of(0, 1, 2) : area == WorldSettings.Area.WATCH ? 3 : 0;
        while (watchers.size() < count) {
            watchers.add(new Watcher(world, histories, dice.split()));
            watchers.getLast().begin();
        }
    }

    public TransactionRun transactions() {
        return transactions;
    }

    /** The reader gets each journal that the disks decide, with its records, whole pages and staged objects. */
    public void showRoundsTo(BiConsumer<SlotRange, Journal> reader) {
        journals.reader = reader;
    }

    public Histories histories() {
        return histories;
    }

    /** Leaves the faults to others, but keeps the load. */
    public void endAmbushes() {
        if (ambushes != null) {
            ambushes.end();
        }
    }

    /** Ends the faults and the load. Requests that were sent go on, and may fail. */
    public void stop() {
        endAmbushes();
        if (failovers != null) {
            failovers.end();
        }
        if (queue != null) {
            queue.stop();
        }
        if (listings != null) {
            listings.stop();
        }
        if (connections != null) {
            connections.stop();
        }
        if (messages != null) {
            messages.stop();
        }
        if (swaps != null) {
            swaps.stop();
        }
        clients.stop();
        transactions.stop();
        watchers.forEach(Watcher::calmDown);
    }

    /** Called when the rest of the cluster has recovered. It may leave a node down. */
    public void finish(Decided newest) {
        if (messages != null) {
            messages.finish(newest);
        }
        if (queue != null) {
            queue.finish(newest);
        }
        if (listings != null) {
            listings.finish(newest);
        }
        if (connections != null) {
            connections.finish(newest);
        }
        transactions.finish(newest);
        if (hasBegun) {
            new Aftermath(world, newest, ledgers, clients, dice).run(watchers, caches, subscriber);
            subscriber.checkEvents();
            ledgers.open().forEach(Ledger::close);
        }
    }

    public int succeeded() {
        return clients.succeeded()
                + transactions.succeeded()
                + (queue == null ? 0 : queue.succeeded())
                + (connections == null ? 0 : connections.succeeded());
    }

    public void onSynced(Node node, List<Note> journal) {
        journals.onSynced(node, KeptJournal.read(journal));
    }

    public void onSent(Node node, int to, ReplicationMessage message) {
        if (knowsBucket(node)) {
            journals.onSent(node, to, message);
            transactions.commits.onSent(node, to, message);
        }
        if (hasBegun && ambushes != null) {
            ambushes.onSent(node, to, message);
        }
        if (failovers != null) {
            failovers.onSent(node, to, message);
        }
        if (connections != null) {
            connections.onSent(message);
        }
    }

    public void onRequest(Node node, int slot, TransactionMessage message) {
        world.tellClient(() -> node + " asks slot " + slot + ": " + message);
        transactions.commits.onRequest(slot, message);
        if (ambushes != null) {
            ambushes.onRequest(node, slot, message);
        }
    }

    public long delayUs(ReplicationMessage message) {
        return ambushes == null ? 0 : ambushes.delayUs(message);
    }

    public void onRebuilt(Node node, int shard, long epoch) {
        if (knowsBucket(node)) {
            journals.onRebuilt(node, shard, epoch);
        }
    }

    private boolean knowsBucket(Node node) {
        return world.leaderBucket() >= 0 && node.decided().knowsBucket(world.leaderBucket());
    }

    public void onStore(Node node, Key key, KvObject object) {
        journals.onStore(node, key, object);
    }

    public void onRemove(Key key, KvObject object) {
        journals.onRemove(key, object);
        subscriber.onRemove(key, object);
    }
}
