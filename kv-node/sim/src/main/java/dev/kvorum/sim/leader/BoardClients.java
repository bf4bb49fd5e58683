package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients that raise scores in a paged sorted set and count each raise in a string, in one transaction (L9). Their
 * changes are small, so the journals get patches. Some transactions name so many keys that they run on a worker, and
 * some change so much that they are staged.
 */
final class BoardClients {

    private static final String BOARD = "{q}board";
    private static final String SUM = "{q}sum";
    private static final int MEMBERS = 120;
    private static final String PADDING = " ".repeat(80);

    static final Words MANY_KEYS = Words.of(Stream.concat(
                    Stream.of("EXISTS"),
                    IntStream.rangeClosed(0, Bounds.BRIEF.keys()).mapToObj(number -> "{q}-" + number))
            .toArray(String[]::new));

    /** Nine bitmaps of 128 KB are too much for a journal. */
    private static final List<Words> LARGE_CHANGE = IntStream.range(0, 9)
            .mapToObj(number -> Words.of("SETBIT", "{q}bits" + number, "1000000", "1"))
            .toList();

    /** At the slowest simulated rate of repair, a sweep would take a minute to read them. */
    private static final Words DELETE_BITMAPS =
            Words.of(Stream.concat(Stream.of("DEL"), LARGE_CHANGE.stream().map(words -> words.text(1)))
                    .toArray(String[]::new));

    /** Builds the board anew, and trims a copy. A leader with little memory for pages moves them to its disk. */
    private static final List<Words> REBUILD = List.of(
            Words.of("ZUNIONSTORE", BOARD, "1", BOARD),
            Words.of("COPY", BOARD, "{q}copy", "REPLACE"),
            Words.of("ZREMRANGEBYRANK", "{q}copy", "10", "70"),
            MANY_KEYS);

    private final Exchanges exchanges;
    private final Dice dice;
    private final BitSet sums = new BitSet();
    private final int longPerMille;
    private int raises;

    BoardClients(World world, Exchanges exchanges, Dice dice) {
        this.exchanges = exchanges;
        this.dice = dice;
        this.longPerMille = world.healing().has(Feature.LONG_PROGRAMS) ? dice.of(0, 30, 90) : 0;
    }

    void begin() {
        List<String> words = new ArrayList<>(List.of("ZADD", BOARD, "NX"));
        IntStream.range(0, MEMBERS).forEach(member -> words.addAll(List.of("0", member + PADDING)));
        exchanges.send(
                List.of(Words.of(words.toArray(String[]::new))),
                _ -> IntStream.range(0, 3).forEach(_ -> goOn()));
    }

    private void goOn() {
        exchanges.later(dice.between(0L, 200_000L), () -> {
            if (dice.chance(100)) {
                audit(this::goOn);
            } else {
                raise();
            }
        });
    }

    private void raise() {
        raises++;
        send(Words.of("ZINCRBY", BOARD, "1", dice.below(MEMBERS) + PADDING), Words.of("INCR", SUM), answers -> {
            int sum = (int) ((Answer.Int) answers.get(1)).value();
            Violation.unless(!sums.get(sum) || exchanges.isExcused(), "L9: two raises have made the sum %d", sum);
            sums.set(sum);
            goOn();
        });
    }

    /** Once all raises are answered, this requires that each has counted once. */
    void audit(Runnable then) {
        int least = Math.max(0, sums.length() - 1);
        send(Words.of("ZRANGE", BOARD, "0", "-1", "WITHSCORES"), Words.of("GET", SUM), answers -> {
            if (!exchanges.isExcused()) {
                long sum = number(answers.get(1));
                List<Answer> board = ((Answer.Array) answers.getFirst()).elements();
                long scores = IntStream.range(0, board.size() / 2)
                        .mapToLong(at -> number(board.get(2 * at + 1)))
                        .sum();
                Violation.unless(board.size() == 2 * MEMBERS, "L9: the board has %d members", board.size() / 2);
                Violation.unless(scores == sum, "L9: the scores add up to %d, but the sum is %d", scores, sum);
                Violation.unless(
                        sum >= least && sum <= raises, "L9: the sum is %d after %d to %d raises", sum, least, raises);
            }
            then.run();
        });
    }

    private void send(Words first, Words second, Consumer<List<Answer>> then) {
        if (!dice.chance(first.name().equals("ZRANGE") ? 4 * longPerMille : longPerMille)) {
            exchanges.send(List.of(first, second), then);
            return;
        }
        // A read must stay one, because the answer to a write with an id is never streamed.
        List<Words> more = first.name().equals("ZRANGE") || dice.chance(400)
                ? List.of(MANY_KEYS)
                : dice.chance(600) ? REBUILD : LARGE_CHANGE;
        exchanges.send(Stream.concat(Stream.of(first, second), more.stream()).toList(), answers -> {
            if (more.equals(LARGE_CHANGE)) {
                exchanges.send(List.of(DELETE_BITMAPS), _ -> {});
            }
            then.accept(answers);
        });
    }

    private static long number(Answer answer) {
        return switch (answer) {
            case Answer.Bulk(byte[] digits) -> Long.parseLong(new String(digits, UTF_8));
            case Answer.Real(double score) -> (long) score;
            default -> 0;
        };
    }
}
