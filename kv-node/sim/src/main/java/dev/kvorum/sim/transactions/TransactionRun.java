package dev.kvorum.sim.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.check.PageChecker;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.swarm.WildClocks;
import dev.kvorum.sim.watch.Histories;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The part of a run that concerns transactions across slots. Without a {@code crossSlot} bucket it does nothing. */
public final class TransactionRun {
    private static final long LIMIT_US = 120_000_000;
    private static final long STEP_US = 100_000;
    private static final ClientReply NO_ANSWER =
            ClientReply.Failed.unknown(ErrorCode.TIMEOUT, "the client got no answer");

    /** No fault excuses these. */
    private static final Set<ErrorCode> WRONG = EnumSet.of(
            ErrorCode.CROSS_SLOT,
            ErrorCode.NODES_TOO_OLD,
            ErrorCode.BAD_REQUEST,
            ErrorCode.VALUE_TOO_LARGE,
            ErrorCode.IDEMPOTENCY_MISMATCH);

    /** How much of a run's load the transactions are. */
    public enum Pace {
        LIGHT,
        BUSY
    }

    public final CommitChecker commits;
    final World world;
    final Histories histories;
    private final ToLongFunction<Key> excusedUntilUs;
    private final BitSet awaited = new BitSet();
    private @Nullable ListClients lists;
    private @Nullable TokenClients tokens;
    private @Nullable NameClients names;
    private boolean hasPagesChecked;
    private boolean isBusy;
    private boolean isStopped;
    private int submitted;
    private int succeeded;

    /** @param excusedUntilUs the virtual time up to which an accepted loss may have taken writes of a key */
    public TransactionRun(World world, Histories histories, ToLongFunction<Key> excusedUntilUs) {
        this.world = world;
        this.commits = new CommitChecker(world, excusedUntilUs);
        this.histories = histories;
        this.excusedUntilUs = excusedUntilUs;
    }

    public void begin(Pace pace, WildClocks clocks, Dice dice) {
        isBusy = pace == Pace.BUSY;
        lists = new ListClients(this, clocks.areTame() ? dice.of(0, 300, 1_000) : 0, dice.split());
        lists.begin(pace == Pace.BUSY ? dice.of(3, 5, 10) : 3, pace == Pace.BUSY ? dice.of(20, 40, 60) : 10);
        // After restarts only a sweep finds the orphan lists.
        hasPagesChecked = world.healing().has(Feature.REMOVAL) && clocks.areTame();
        boolean needsTokens = world.settings().flaws().area() == WorldSettings.Area.COPIES;
        if (pace == Pace.BUSY && (needsTokens || dice.chance(world.hasDatabases() ? 600 : 250))) {
            tokens = new TokenClients(this, dice.split());
            tokens.begin();
            tokens.begin();
        }
        beginListings(lists, dice);
    }

    /** Draws nothing in the runs that are kept for other planted bugs. */
    private void beginListings(ListClients clients, Dice dice) {
        WorldSettings.Area area = world.settings().flaws().area();
        boolean mayList = isBusy
                && world.healing().has(Feature.LISTING_ACROSS_SLOTS)
                && world.healing().has(Feature.SLOT_AGREEMENT);
        if (area == WorldSettings.Area.LISTINGS || (area == WorldSettings.Area.NONE && mayList && dice.chance(700))) {
            clients.alsoList(dice.of(50, 200));
            names = new NameClients(this, dice.split());
            names.begin();
            names.begin();
            names.begin();
            names.beginClaims();
            names.beginClaims();
        }
    }

    /** The keys of lists that no accepted loss has touched. */
    public Collection<Key> keys() {
        return history().map(history -> history.keys.values()).orElse(List.of());
    }

    /** Requires that a backup has each transaction whole or not at all, and all that were acknowledged before it. */
    public void requireWhole(long beganUs, Map<Key, KvObject> backup) {
        history().ifPresent(history -> history.requireWhole("B7: a backup", beganUs, backup));
    }

    /** Requires the same of a point of the change log, and that each transaction in it has all that it has read. */
    public void requireWholeWithReads(long beganUs, Map<Key, KvObject> point) {
        history().ifPresent(history -> {
            history.requireWhole("R2: a point", beganUs, point);
            history.requireReads(point);
        });
    }

    public boolean isBusy() {
        return isBusy;
    }

    /** Sends one more request now, also after the load has ended. */
    public void provoke() {
        if (lists != null) {
            lists.act(() -> {});
        }
    }

    private Optional<ListHistory> history() {
        return Optional.ofNullable(lists == null ? null : lists.history());
    }

    public int succeeded() {
        return succeeded;
    }

    public void stop() {
        isStopped = true;
    }

    /** Called when the rest of the cluster has recovered. Locks may stay while some shard lacks a majority. */
    public void finish(Decided newest) {
        if (world.isCrossSlot() && newest.rows().stream().allMatch(world::hasMajority)) {
            var patience = new Patience(world.schedule(), LIMIT_US, () -> {});
            patience.until("all transactions are answered (X2)", STEP_US, this::isIdle);
            awaitNoLeftovers(patience);
            if (lists != null) {
                lists.finish(patience);
            }
            if (tokens != null) {
                tokens.finish(patience);
            }
            if (names != null) {
                names.finish(patience);
            }
            awaitNoLeftovers(patience);
            if (hasPagesChecked && world.answering().size() == world.nodes().size()) {
                Predicate<Key> promised = key -> world.isLed(key) && excusedUntilUs.applyAsLong(key) == 0;
                patience.until(
                        "the pages are those that keys name (X4)",
                        STEP_US,
                        () -> world.answering().stream().allMatch(node -> PageChecker.hasExactPages(node, promised)));
            }
        }
        history().ifPresent(ListHistory::check);
    }

    private void awaitNoLeftovers(Patience patience) {
        patience.until(
                "no lock, attempt, intent or decision is in memory (X3)",
                STEP_US,
                () -> world.nodes().stream()
                        .flatMap(node -> node.machines().stream())
                        .allMatch(lane -> lane.leaders().openTransactions() == 0));
        patience.until("no intent or decision is in a journal (X3)", STEP_US, () -> !commits.hasRecords());
    }

    // ---- for the clients

    LeaderRequests requests(int timeoutMs) {
        return new LeaderRequests(key("any"), world.settings().factor(), timeoutMs);
    }

    private Key key(String name) {
        return new Key(world.leaderBucket(), name.getBytes(UTF_8));
    }

    long excusedUntilUs(List<String> names) {
        return names.stream().map(this::key).mapToLong(excusedUntilUs).max().orElse(0);
    }

    /** Runs the action after the delay, unless the load has ended by then. */
    void later(long delayUs, Action action) {
        world.schedule().after(delayUs, () -> {
            if (!isStopped) {
                action.run();
            }
        });
    }

    /** The sink gets exactly one reply, also if the node crashes or stalls. */
    void submit(Node node, ClientRequest request, Consumer<ClientReply> sink) {
        int number = submitted++;
        awaited.set(number);
        Consumer<ClientReply> once = reply -> {
            if (awaited.get(number)) {
                awaited.clear(number);
                ClientReply.Failed failed = reply.failure();
                Violation.unless(failed == null || !WRONG.contains(failed.code()), "X2: a request gets %s", failed);
                succeeded += failed == null ? 1 : 0;
                sink.accept(reply);
            }
        };
        world.schedule()
                .after(100, () -> node.submit(request, reply -> once.accept(reply == null ? NO_ANSWER : reply)));
        world.schedule().after(request.timeoutMs() * 1_000L + 500_000, () -> once.accept(NO_ANSWER));
    }

    boolean isIdle() {
        return awaited.isEmpty();
    }
}
