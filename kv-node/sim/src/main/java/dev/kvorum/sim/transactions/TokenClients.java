package dev.kvorum.sim.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients that move tokens between paged lists of different slots, and rename and copy those lists (X4). Every request
 * keeps the tokens, however often it runs.
 */
final class TokenClients {
    private static final List<String> LISTS = List.of("tokens-0", "tokens-1", "tokens-2");
    private static final String SPARE = "tokens-spare";
    private static final String COPY = "tokens-copy";
    private static final List<String> KEYS =
            Stream.concat(LISTS.stream(), Stream.of(SPARE, COPY)).toList();
    private static final List<Integer> TOKENS = IntStream.range(0, 16).boxed().toList();

    private final TransactionRun run;
    private final Dice dice;
    private final LeaderRequests requests;
    private boolean isFilled;
    private int audits;

    TokenClients(TransactionRun run, Dice dice) {
        this.run = run;
        this.dice = dice;
        this.requests = run.requests(1_000);
    }

    /** Starts one client. */
    void begin() {
        run.later(dice.between(0L, 500_000L), () -> {
            if (!isFilled) {
                List<String> tokens = TOKENS.stream()
                        .map(token -> token + " ".repeat(token % 8 == 0 ? 5_000 : 1_200))
                        .toList();
                send(
                        List.of(ListRequest.words(LISTS, "DEL"), ListRequest.words(tokens, "RPUSH", LISTS.getLast())),
                        _ -> isFilled = true);
            } else if (dice.chance(200)) {
                audit();
            } else {
                send(change(), _ -> {});
            }
        });
    }

    private List<Words> change() {
        List<String> lists = new ArrayList<>(LISTS);
        String from = lists.remove(dice.below(lists.size()));
        String to = dice.pick(lists);
        return switch (dice.below(8)) {
            case 0, 1 ->
                List.of(Words.of("RENAME", from, SPARE), Words.of("RENAME", to, from), Words.of("RENAME", SPARE, to));
            case 2 -> List.of(Words.of("COPY", from, COPY, "REPLACE"));
            case 3 -> List.of(Words.of("COPY", from, COPY, "REPLACE"), Words.of("PEXPIRE", COPY, "300"));
            case 4 ->
                List.of(Words.of("COPY", from, SPARE), Words.of("DEL", from, COPY), Words.of("RENAME", SPARE, from));
            default -> Collections.nCopies(dice.of(1, 1, 6), Words.of("LMOVE", from, to, "LEFT", "RIGHT"));
        };
    }

    private void audit() {
        send(KEYS.stream().map(key -> Words.of("LRANGE", key, "0", "-1")).toList(), answers -> {
            List<Integer> found = answers.subList(0, KEYS.indexOf(COPY)).stream()
                    .flatMap(list -> ((Answer.Array) list).elements().stream())
                    .map(token -> Integer.valueOf(new String(((Answer.Bulk) token).bytes(), UTF_8).strip()))
                    .sorted()
                    .toList();
            Violation.unless(found.equals(TOKENS), "X4: the lists hold the tokens %s", found);
            audits++;
        });
    }

    private void send(List<Words> commands, Consumer<List<Answer>> check) {
        run.submit(dice.pick(run.world.nodes()), requests.of(commands, List.of()), reply -> {
            if (reply.failure() == null && run.excusedUntilUs(KEYS) == 0) {
                List<Answer> answers = LeaderRequests.answers(reply);
                for (Answer answer : answers) {
                    Violation.unless(
                            !(answer instanceof Answer.Failure(String line)) || line.contains("no such key"),
                            "X4: %s",
                            answer);
                }
                check.accept(answers);
            }
            begin();
        });
    }

    /** All shards must serve. */
    void finish(Patience patience) {
        int before = audits;
        while (isFilled && audits == before && run.excusedUntilUs(KEYS) == 0) {
            audit();
            patience.until("the tokens are read (X4)", 20_000, run::isIdle);
        }
    }
}
