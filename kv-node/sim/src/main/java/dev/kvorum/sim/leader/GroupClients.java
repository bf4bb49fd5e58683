package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Producers of a paged stream, and consumers of its group (L12). A consumer often forgets what it has read, as after a
 * crash. Then it finds those entries in its history, or another one claims them.
 */
final class GroupClients {

    private static final String STREAM = "{q}stream";
    private static final String GROUP = "workers";
    private static final int CONSUMERS = 3;

    private record Delivery(String id, int job) {}

    private final Exchanges exchanges;
    private final Dice dice;
    private final BitSet deliveredAsNew = new BitSet();
    private final BitSet acknowledged = new BitSet();
    private int jobs;
    private long countedByAcks;
    private boolean isDrained;

    GroupClients(Exchanges exchanges, Dice dice) {
        this.exchanges = exchanges;
        this.dice = dice;
    }

    void begin() {
        send(Words.of("XGROUP", "CREATE", STREAM, GROUP, "0", "MKSTREAM"), _ -> {
            later(this::produce);
            for (int consumer = 0; consumer < CONSUMERS; consumer++) {
                String name = "consumer-" + consumer;
                later(() -> consume(name));
            }
        });
    }

    private void later(Action step) {
        exchanges.later(dice.between(0L, 300_000L), step);
    }

    private void produce() {
        List<Words> adds = new ArrayList<>();
        for (int left = dice.between(1, 6); left > 0; left--) {
            adds.add(Words.of("XADD", STREAM, "*", "job", jobs++ + " ".repeat(dice.of(0, 100, 1_000))));
        }
        exchanges.send(adds, _ -> later(this::produce));
    }

    private void consume(String name) {
        Consumer<List<Delivery>> work = got -> {
            if (got.isEmpty() || dice.chance(400)) {
                later(() -> consume(name));
            } else {
                acknowledge(got, () -> later(() -> consume(name)));
            }
        };
        switch (dice.below(6)) {
            case 0 -> read(name, "0", 4, work);
            case 1 -> claim(name, dice.of(0, 500), 4, work);
            default -> read(name, ">", 4, work);
        }
    }

    private void read(String name, String after, int count, Consumer<List<Delivery>> then) {
        BitSet before = (BitSet) acknowledged.clone();
        send(Words.of("XREADGROUP", "GROUP", GROUP, name, "COUNT", "" + count, "STREAMS", STREAM, after), answer -> {
            List<Delivery> got = deliveries(part(part(answer, 0), 1), before);
            for (Delivery each : after.equals(">") ? got : List.<Delivery>of()) {
                check(!deliveredAsNew.get(each.job), "entry " + each.job + " is delivered as new twice");
                deliveredAsNew.set(each.job);
            }
            then.accept(got);
        });
    }

    private void claim(String name, int minIdleMs, int count, Consumer<List<Delivery>> then) {
        BitSet before = (BitSet) acknowledged.clone();
        send(
                Words.of("XAUTOCLAIM", STREAM, GROUP, name, "" + minIdleMs, "0", "COUNT", "" + count),
                answer -> then.accept(deliveries(part(answer, 1), before)));
    }

    /** An {@code XACK} that was answered while the read was under way may have run after it, and so does not count. */
    private List<Delivery> deliveries(Answer entries, BitSet acknowledgedBefore) {
        List<Delivery> got = new ArrayList<>();
        for (Answer entry : entries instanceof Answer.Array(List<Answer> all) ? all : List.<Answer>of()) {
            int job = Integer.parseInt(text(part(part(entry, 1), 1)).strip());
            check(!acknowledgedBefore.get(job), "entry " + job + " is delivered again after its XACK");
            got.add(new Delivery(text(part(entry, 0)), job));
        }
        return got;
    }

    private void acknowledge(List<Delivery> done, Runnable then) {
        List<String> words = new ArrayList<>(List.of("XACK", STREAM, GROUP));
        done.forEach(each -> words.add(each.id));
        send(Words.of(words.toArray(String[]::new)), answer -> {
            countedByAcks += answer instanceof Answer.Int(long count) ? count : 0;
            done.forEach(each -> acknowledged.set(each.job));
            then.run();
        });
    }

    /** Once all commands are answered, takes and acknowledges the remaining entries. */
    void finish(Patience patience) {
        readRest();
        patience.until("the stream is drained (L12)", 10_000, () -> isDrained);
        check(acknowledged.nextClearBit(0) == jobs, "entry " + acknowledged.nextClearBit(0) + " is lost");
        check(countedByAcks == jobs, "XACK has counted " + countedByAcks + " of " + jobs + " entries");
    }

    private void readRest() {
        read("last", ">", 100, got -> {
            if (got.isEmpty()) {
                claimRest();
            } else {
                readRest();
            }
        });
    }

    private void claimRest() {
        claim("last", 0, 100, got -> {
            if (got.isEmpty()) {
                isDrained = true;
            } else {
                acknowledge(got, this::claimRest);
            }
        });
    }

    private void send(Words command, Consumer<Answer> then) {
        exchanges.send(List.of(command), answers -> {
            check(!(answers.getFirst() instanceof Answer.Failure), command + " fails with " + answers.getFirst());
            then.accept(answers.getFirst());
        });
    }

    private void check(boolean holds, String otherwise) {
        Violation.unless(holds || exchanges.isExcused(), "L12: %s", otherwise);
    }

    /** Nil unless the answer is a list. */
    private static Answer part(Answer answer, int index) {
        return answer instanceof Answer.Array(List<Answer> all) ? all.get(index) : Answer.NIL;
    }

    private static String text(Answer bulk) {
        return new String(((Answer.Bulk) bulk).bytes(), UTF_8);
    }
}
