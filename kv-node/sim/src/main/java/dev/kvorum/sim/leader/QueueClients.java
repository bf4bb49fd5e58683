package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.check.PageChecker;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Decided;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings.Area;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Producers and consumers of a paged list, which repeat each command under its id until it is answered (L6). Other
 * clients grow further collections, and cut their pages off in every way.
 */
final class QueueClients {
    private static final String QUEUE = "{q}jobs";

    private static final long STEP_US = 100_000;

    private final World world;
    private final Exchanges exchanges;
    private final BoardClients board;
    private final @Nullable FieldClients fields;
    private final StringClients strings;
    private final Dice dice;
    private final BitSet taken = new BitSet();
    private @Nullable GroupClients group;
    private int jobs;

    private boolean isEmpty;

    QueueClients(World world, ToLongFunction<Key> excusedUntilUs, Dice dice) {
        this.world = world;
        this.exchanges = new Exchanges(world, excusedUntilUs, dice);
        this.board = new BoardClients(world, exchanges, dice.split());
        this.strings = new StringClients(exchanges, dice.split());
        this.dice = dice;
        // Splitting draws from the dice, which would change the kept seeds of other planted bugs.
        Area area = world.settings().flaws().area();
        this.fields = area == Area.NONE || area == Area.EXPIRY ? new FieldClients(exchanges, dice.split()) : null;
    }

    void begin() {
        if (onlyRenews()) {
            beginRenewals();
            return;
        }
        if (fields != null) {
            fields.begin();
        }
        board.begin();
        // The last chunks are deleted only after a minute, which would prolong every run.
        if (world.healing().has(Feature.SPILLING) && dice.chance(150)) {
            strings.begin();
        }
        for (int pair = 0; pair < 2; pair++) {
            repeat(this::push, _ -> {});
            repeat(() -> Words.of(dice.chance(800) ? "LPOP" : "RPOP", QUEUE, "4"), this::onPopped);
            repeat(this::churn, _ -> {});
        }
        // Runs with other planted bugs do without, and so are shorter.
        Area area = world.settings().flaws().area();
        if (area == Area.NONE || area == Area.GROUPS) {
            group = new GroupClients(exchanges, dice.split());
            group.begin();
        }
        if (area == Area.NONE) {
            beginRenewals();
        }
    }

    private void beginRenewals() {
        for (int client = 0; client < 3; client++) {
            new RenewalClient(exchanges, "{q}page" + client, dice.split()).begin();
        }
    }

    /** The other clients would only make the search for such a bug slower. */
    private boolean onlyRenews() {
        return world.settings().flaws().area() == Area.RENEWALS;
    }

    void stop() {
        exchanges.stop();
    }

    int succeeded() {
        return exchanges.answered();
    }

    private void repeat(Supplier<Words> commands, Consumer<Answer> check) {
        exchanges.later(
                dice.between(0L, 150_000L), () -> send(commands.get(), check.andThen(_ -> repeat(commands, check))));
    }

    private Words push() {
        List<String> words = new ArrayList<>(List.of(dice.chance(800) ? "RPUSH" : "LPUSH", QUEUE));
        for (int left = dice.between(1, 12); left > 0; left--) {
            words.add(jobs++ + " ".repeat(dice.of(0, 100, 100, 1_000, 1_000, 5_000)));
        }
        return Words.of(words.toArray(String[]::new));
    }

    private Words churn() {
        String key = "{q}" + dice.below(3);
        String large = exchanges.asked() + " ".repeat(4_500);
        return switch (dice.below(14)) {
            case 0 -> Words.of("DEL", key);
            case 1 -> Words.of("SET", key, "text", "PX", "200");
            case 2 -> Words.of("LTRIM", key, "2", "-2");
            case 3 -> Words.of("RENAME", key, "{q}" + dice.below(3));
            case 4 -> Words.of("COPY", key, "{q}" + dice.below(3), "REPLACE");
            case 5, 6 -> Words.of("PEXPIRE", key, Integer.toString(dice.between(1, 3_000)));
            case 7 -> Words.of("RENAME", key, "{q}never-read-" + exchanges.asked());
            case 8 -> Words.of("HSET", key, "a" + exchanges.asked(), large, "b", large);
            case 9 -> Words.of("LPOS", QUEUE, "no job");
            default -> Words.of("RPUSH", key, large, large, large);
        };
    }

    private void onPopped(Answer answer) {
        isEmpty = !(answer instanceof Answer.Array);
        if (answer instanceof Answer.Array(List<Answer> popped)) {
            for (Answer one : popped) {
                int job = Integer.parseInt(new String(((Answer.Bulk) one).bytes(), UTF_8).strip());
                Violation.unless(!taken.get(job) || exchanges.isExcused(), "L6: job %d is taken twice", job);
                taken.set(job);
            }
        }
    }

    /** Checks the pages, then takes the remaining jobs. */
    void finish(Decided newest) {
        Row row = newest.rows().get(newest.ring().shardOf(exchanges.key().slot()));
        List<Node> replicas = world.answering(row);
        if (exchanges.isExcused() || replicas.size() < row.majority()) {
            return;
        }
        Patience patience = new Patience(world.schedule(), 120_000_000, () -> {});
        patience.until("all commands are answered (L6)", STEP_US, exchanges::areAllAnswered);
        if (onlyRenews()) {
            return;
        }
        // After restarts only a sweep finds the orphan lists, and that needs all replicas.
        if (replicas.size() == row.replicas().size()) {
            if (fields != null) {
                fields.awaitRemoval(patience, replicas);
            }
            patience.until(
                    "the pages are those that keys name (L6)",
                    STEP_US,
                    () -> replicas.stream().allMatch(node -> PageChecker.hasExactPages(node, world::isLed)));
        }
        board.audit(() -> {});
        do {
            send(Words.of("LPOP", QUEUE, "40"), this::onPopped);
            patience.until("the queue is emptied (L6)", STEP_US / 10, exchanges::areAllAnswered);
        } while (!isEmpty);
        Violation.unless(taken.nextClearBit(0) == jobs, "L6: job %d is lost", taken.nextClearBit(0));
        if (group != null) {
            group.finish(patience);
        }
        if (world.healing().has(Feature.LONG_PROGRAMS) && (world.settings().mostLoops() > 1 || dice.chance(100))) {
            new SlowCommands(world, exchanges, dice).run();
        }
    }

    private void send(Words command, Consumer<Answer> then) {
        exchanges.send(List.of(command), answers -> then.accept(answers.getFirst()));
    }
}
