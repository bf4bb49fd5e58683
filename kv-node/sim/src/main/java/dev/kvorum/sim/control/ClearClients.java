package dev.kvorum.sim.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Clear;
import dev.kvorum.core.lane.WatchMessage.ClearSince;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Loop;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Clears the databases of {@link CountClients}, and checks K1 to K4. It appends numbers to paged lists there, alone and
 * in transactions, because an append that has read a hidden list would bring its elements back.
 */
public final class ClearClients {
    private static final int LISTS_PER_WRITER = 3;
    private static final int TIMEOUT_MS = 1_000;
    private static final String PADDING = " " + "x".repeat(1_500);

    /** A lane answers within six seconds, unless its node has stopped. */
    private static final long SILENCE_US = 7_000_000;

    private static final class Append {
        final int number;
        final long sentUs;
        long answeredUs = KeyLives.NEVER;

        Append(int number, long sentUs) {
            this.number = number;
            this.sentUs = sentUs;
        }
    }

    private final CountClients counts;
    private final KeyLives lives;
    private final World world;
    private final ToLongFunction<Key> excusedUntilUs;
    private final Dice dice;
    private final TreeMap<Key, List<Append>> lists = new TreeMap<>();

    /** Slow scans keep the marks in the journals for long enough to meet faults. */
    private final long maxScanUs;

    private final int clearsPerMille;

    /** Null below feature level 23. */
    private final @Nullable WholeClients whole;

    private int numbers;
    private int openClearings;
    private boolean isStopped;

    /** @param excusedUntilUs above 0 after an accepted loss in the key's shard */
    public ClearClients(CountClients counts, World world, ToLongFunction<Key> excusedUntilUs, Dice dice) {
        this.counts = counts;
        this.lives = counts.lives;
        this.world = world;
        this.excusedUntilUs = excusedUntilUs;
        this.dice = dice;
        this.maxScanUs = dice.of(0, 50_000, 1_000_000, 1_000_000);
        this.clearsPerMille = dice.of(15, 40, 100);
        this.whole = world.healing().has(Feature.DATABASE_LOCKS)
                ? new WholeClients(counts, world, excusedUntilUs, dice.split())
                : null;
    }

    /** Must follow {@link CountClients#begin}. */
    public void begin() {
        counts.databases.forEach(database -> new Writer(database).goOn());
        readOn();
        if (whole != null) {
            whole.begin(database -> clear(database, SlotRange.ALL, nowUs()));
        }
    }

    public void stop() {
        isStopped = true;
        if (whole != null) {
            whole.stop();
        }
    }

    public long delayUs(ReplicationEffect.Scan scan) {
        return isStopped || scan.onlyBucket() == null ? 0 : dice.between(0L, maxScanUs);
    }

    private long nowUs() {
        return world.schedule().nowUs();
    }

    // ---- clearing

    private int allDatabasesOf(int database) {
        int number = Key.baseOf(database);
        return world.document().buckets().get(number).keyNumberOfAll(number);
    }

    private void clear(int bucket, SlotRange within, long sinceUs) {
        if (whole != null && !Key.hasSlot(bucket)) {
            openClearings++;
            whole.clear(bucket, () -> openClearings--);
            return;
        }
        Ring ring = world.decisions().newest().ring();
        List<SlotRange> shards = Key.hasSlot(bucket)
                ? List.of(Key.slotsOf(bucket))
                : IntStream.range(0, ring.shards())
                        .mapToObj(shard -> SlotRange.of(ring, shard))
                        .filter(within::overlaps)
                        .toList();
        shards.forEach(slots -> new Clearer(bucket, slots, sinceUs).begin());
    }

    /** Asks for one shard until that is cleared, as a client's node does, but through any node. */
    private final class Clearer {
        private final int bucket;
        private final SlotRange slots;
        private final long sinceUs;
        private final KeyLives.Clearing clearing;
        private final Node node = dice.pick(world.nodes());
        private boolean hasEnded;

        Clearer(int bucket, SlotRange slots, long sinceUs) {
            this.bucket = bucket;
            this.slots = slots;
            this.sinceUs = sinceUs;
            this.clearing = lives.onClearing(bucket, slots, sinceUs);
        }

        void begin() {
            openClearings++;
            world.schedule().after(node.isServing() ? SILENCE_US : 50_000, this::beginAgain);
            ask(new Clear(slots, bucket, ClearSince.NONE));
        }

        private void ask(Clear question) {
            if (node.isServing()) {
                Loop.askLeader(node, question, answer -> onAnswer(question, answer));
            }
        }

        private void onAnswer(Clear question, WatchMessage.Answer answer) {
            world.tellClient(() -> node + " answers " + question + " of " + sinceUs + " µs with " + answer);
            if (hasEnded) {
                return;
            }
            if (answer instanceof ClearSince since) {
                ask(new Clear(slots, bucket, since));
            } else if (answer instanceof WatchMessage.Cleared) {
                end();
                clearing.answeredUs = nowUs();
                // A copy of the question may still be on its way.
                world.schedule().after(dice.between(0L, 2_000_000L), () -> ask(question));
            } else {
                world.schedule().after(dice.between(50_000L, 500_000L), this::beginAgain);
            }
        }

        /** Its successors stand for it, because they cover its slots and have its time. */
        private void beginAgain() {
            if (!hasEnded) {
                end();
                lives.forget(clearing);
                clear(bucket, slots, sinceUs);
            }
        }

        private void end() {
            hasEnded = true;
            openClearings--;
        }
    }

    // ---- lists

    private static String name(Key key) {
        return new String(key.bytes(), UTF_8);
    }

    private static Step step(Key key, String... words) {
        boolean lists = words[0].equals("KEYS");
        var call = new Operation.Call(
                Words.of(words), lists ? List.of() : List.of(key), !words[0].equals("RPUSH"), Grant.ALL);
        return new Step(key, call);
    }

    private void send(List<Step> steps, Consumer<@Nullable ClientReply> client) {
        int majority = world.settings().factor() / 2 + 1;
        var levels = new Levels(majority, majority, Durability.FSYNC, 1);
        var program = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        dice.pick(world.nodes())
                .submit(new ClientRequest(steps.getFirst().key(), program, levels, null, 0, TIMEOUT_MS), client);
    }

    /** Null unless each command has succeeded. */
    private static @Nullable List<Answer> answersOf(@Nullable ClientReply reply) {
        if (!(reply instanceof ClientReply.Ran ran)) {
            return null;
        }
        List<Answer> answers = ran.steps().stream()
                .map(step -> step instanceof ClientReply.Answered it ? it.answer() : new Answer.Failure("" + step))
                .toList();
        return answers.stream().anyMatch(Answer.Failure.class::isInstance) ? null : answers;
    }

    /** A node with little memory keeps a long answer on its disk, and these clients do not fetch it. */
    private static boolean isStreamed(List<Answer> answers) {
        return answers.stream().anyMatch(Answer.Streamed.class::isInstance);
    }

    private static List<String> textsOf(Answer array) {
        return ((Answer.Array) array)
                .elements().stream()
                        .map(bulk -> new String(((Answer.Bulk) bulk).bytes(), UTF_8))
                        .toList();
    }

    private void readOn() {
        world.schedule().after(dice.between(0L, 100_000L), () -> {
            if (!isStopped) {
                if (!lists.isEmpty()) {
                    read(dice.pick(List.copyOf(lists.keySet())));
                }
                readOn();
            }
        });
    }

    private void read(Key key) {
        long begunUs = nowUs();
        Step range = step(key, "LRANGE", name(key), "0", "-1");
        send(dice.chance(150) ? List.of(range, step(key, "KEYS", "*")) : List.of(range), reply -> {
            List<Answer> answers = answersOf(reply);
            if (excusedUntilUs.applyAsLong(key) > 0 || (answers != null && isStreamed(answers))) {
                return;
            }
            Violation.unless(
                    answers != null || !(reply instanceof ClientReply.Ran), "K1: a read of %s gets %s", key, reply);
            if (answers != null) {
                checkList(key, textsOf(answers.getFirst()), begunUs);
            }
            if (answers != null && answers.size() > 1) {
                List<String> names = textsOf(answers.getLast());
                checkKeys("K2: KEYS", other -> other.bucket() == key.bucket(), it -> names.contains(name(it)), begunUs);
            }
        });
    }

    private void checkList(Key key, List<String> elements, long begunUs) {
        List<Integer> shown = elements.stream()
                .map(element -> Integer.valueOf(element.substring(0, element.indexOf(' '))))
                .toList();
        world.tellClient(() -> key + " is " + shown + " for a read of " + begunUs + " µs");
        boolean hasEarlier = false;
        for (Append append : Objects.requireNonNull(lists.get(key))) {

            if (shown.contains(append.number)) {
                Violation.unless(
                        !lives.isCleared(key, append.answeredUs, begunUs),
                        "K1: a read of %s has %d, which was cleared",
                        key,
                        append.number);
                hasEarlier = true;
            } else if (append.answeredUs < begunUs) {
                Violation.unless(
                        !hasEarlier && lives.mayBeCleared(key, append.sentUs),
                        "K1: a read of %s has lost %d",
                        key,
                        append.number);
            }
        }
    }

    private void checkKeys(String reader, Predicate<Key> isCovered, Predicate<Key> isShown, long begunUs) {
        lives.keys()
                .filter(isCovered)
                .forEach(key -> Violation.unless(
                        isShown.test(key) ? counts.mayBeLive(key, begunUs) : !counts.mustBeLive(key, begunUs),
                        "%s of %s µs %s %s",
                        reader,
                        begunUs,
                        isShown.test(key) ? "has" : "lacks",
                        key));
    }

    /** A cleared collection stays in a backup as an expired value, so that its pages are deleted. */
    public void onRestored(long begunUs, Map<Key, KvObject> objects) {
        checkKeys(
                "K3: a backup",
                _ -> true,
                key -> objects.getOrDefault(key, KvObject.ABSENT).newest(1) != null,
                begunUs);
        if (whole != null) {
            whole.onRestored("a backup", objects);
        }
    }

    public void onPoint(Map<Key, KvObject> objects) {
        if (whole != null) {
            whole.onRestored("a point", objects);
        }
    }

    /** It gives up a list after a write with an unknown outcome, which may still follow. */
    private final class Writer {
        private final int database;
        private final List<Key> keys = new ArrayList<>();

        Writer(int database) {
            this.database = database;
        }

        void goOn() {
            world.schedule().after(dice.between(0L, 200_000L), () -> {
                while (keys.size() < LISTS_PER_WRITER) {
                    keys.add(new Key(database, ("list-" + numbers++).getBytes(UTF_8)));
                }
                if (!isStopped) {
                    write();
                }
            });
        }

        /** In a single-shard bucket, a listing makes the transaction a long program. */
        private void write() {
            int at = dice.below(keys.size());
            List<Key> written =
                    dice.chance(600) ? List.of(keys.get(at), keys.get((at + 1) % keys.size())) : List.of(keys.get(at));
            var append = new Append(numbers++, nowUs());
            List<Step> steps = new ArrayList<>();
            for (Key key : written) {
                lives.onSent(key, KeyLives.NEVER, nowUs());
                lists.computeIfAbsent(key, _ -> new ArrayList<>()).add(append);
                steps.add(step(key, "RPUSH", name(key), append.number + PADDING));
            }
            if (Key.hasSlot(database) && dice.chance(500)) {
                steps.add(step(written.getFirst(), "KEYS", "none"));
            }
            send(steps, reply -> {
                onReply(written, append, reply);
                goOn();
            });
            if (dice.chance(clearsPerMille)) {
                int bucket = dice.chance(200) ? allDatabasesOf(database) : database;
                world.schedule().after(dice.between(0L, 3_000L), () -> clear(bucket, SlotRange.ALL, nowUs()));
            }
        }

        private void onReply(List<Key> written, Append append, @Nullable ClientReply reply) {
            boolean isApplied = answersOf(reply) != null;
            world.tellClient(() -> append.number + " to " + written + ": " + (isApplied ? "done" : reply));
            if (isApplied) {
                append.answeredUs = nowUs();
                written.forEach(key -> lives.onAcknowledged(key, nowUs()));
            } else if (reply instanceof ClientReply.Failed failed && failed.outcome() == Outcome.NOT_APPLIED) {
                written.forEach(lives::onNotApplied);
                written.forEach(key -> Objects.requireNonNull(lists.get(key)).removeLast());
            } else {
                keys.removeAll(written);
            }
        }
    }

    // ---- after the faults

    /** K4. Without agreement by hash, a leader never learns that its store lacks no hidden value. */
    public void finish(Decided newest) {
        if (!newest.rows().stream().allMatch(world::hasMajority)
                || !world.healing().has(Feature.SLOT_AGREEMENT)) {
            return;
        }
        counts.databases.stream()
                .map(this::allDatabasesOf)
                .distinct()
                .forEach(bucket -> clear(bucket, SlotRange.ALL, nowUs()));
        // After restarts only a sweep finds the pages of deleted keys, and that needs all replicas.
        boolean judgesPages = newest.rows().stream()
                .allMatch(row -> world.answering(row).size() == row.replicas().size());
        var patience = new Patience(world.schedule(), 120_000_000, world::describe);
        patience.until("all databases are cleared (K4)", 100_000, () -> openClearings == 0);
        patience.until(
                "the leaders have dropped their marks (K4)",
                200_000,
                () -> world.answering().stream().noneMatch(ClearClients::leadsWithMarks));
        patience.until(
                "the hidden values are deleted with their pages (K4)",
                200_000,
                () -> world.answering().stream().noneMatch(node -> storesValues(node, judgesPages)));
        if (whole != null) {
            whole.finish(patience);
        }
    }

    private static boolean leadsWithMarks(Node node) {
        return node.machines().stream()
                .anyMatch(lane -> IntStream.range(0, node.ring().shards())
                        .anyMatch(shard ->
                                lane.leaders().leads(shard) && lane.leaders().hasMarks(shard)));
    }

    private boolean storesValues(Node node, boolean judgesPages) {
        return node.disk().contents().keySet().stream()
                .filter(key -> world.isCheckedApart(key) && excusedUntilUs.applyAsLong(key) == 0)
                .filter(key -> node.id().equals(node.home(node.ring().shardOf(key.slot()))))
                .filter(key -> !key.isHidden() || (judgesPages && PageId.named(key.bytes()) != null))
                .anyMatch(key -> node.disk().newest(key).newest(0) != null);
    }
}
