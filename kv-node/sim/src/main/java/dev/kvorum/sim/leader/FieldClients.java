package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** A client that adds expiring fields to a paged hash, and lists them (L14). No name is written twice. */
final class FieldClients {

    private static final String HASH = "{q}fields";

    private final Exchanges exchanges;
    private final Dice dice;
    private final BitSet lasting = new BitSet();
    private final BitSet missed = new BitSet();
    private int fields;

    FieldClients(Exchanges exchanges, Dice dice) {
        this.exchanges = exchanges;
        this.dice = dice;
    }

    void begin() {
        exchanges.later(dice.between(0L, 400_000L), () -> {
            if (dice.chance(500)) {
                add();
            } else {
                list();
            }
        });
    }

    private void add() {
        int count = dice.between(1, 6);
        boolean lasts = dice.chance(100);
        List<String> words = new ArrayList<>(List.of("HSETEX", HASH));
        words.addAll(lasts ? List.of() : List.of("PX", Integer.toString(dice.between(1, 3_000))));
        words.addAll(List.of("FIELDS", Integer.toString(count)));
        for (int left = count; left > 0; left--) {
            lasting.set(fields, lasts);
            words.addAll(List.of(Integer.toString(fields++), " ".repeat(dice.of(1, 1_500))));
        }
        exchanges.send(List.of(Words.of(words.toArray(String[]::new))), _ -> begin());
    }

    private void list() {
        exchanges.send(List.of(Words.of("HKEYS", HASH)), answers -> {
            BitSet absent = new BitSet();
            absent.set(0, fields);
            if (answers.getFirst() instanceof Answer.Array(List<Answer> names)) {
                names.forEach(name -> absent.clear(Integer.parseInt(new String(((Answer.Bulk) name).bytes(), UTF_8))));
            }
            missed.andNot(absent);
            Violation.unless(missed.isEmpty() || exchanges.isExcused(), "L14: the fields %s have returned", missed);
            Violation.unless(!absent.intersects(lasting) || exchanges.isExcused(), "L14: a lasting field is gone");
            missed.or(absent);
            begin();
        });
    }

    /** No client touches the hash any more, so its leader must remove the fields by itself. */
    void awaitRemoval(Patience patience, List<Node> replicas) {
        Key key = exchanges.key().beside(HASH.getBytes(UTF_8));
        patience.until(
                "the expired fields are removed (L14)",
                100_000,
                () -> replicas.stream().allMatch(node -> {
                    Sibling value = node.disk().newest(key).latest();
                    return value == null || !value.hasExpiringFields();
                }));
    }
}
