package dev.kvorum.sim.transactions;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.resp.Words;
import dev.kvorum.sim.engine.Dice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Draws the commands of requests on lists. Each run has its own mix. */
final class ListMix {
    private enum Sort {
        READ_ONE,
        APPEND_ONE,
        READ_MANY,
        APPEND_MANY,
        READ_AND_APPEND,
        APPEND_ELSEWHERE,
        SCRIPT,
        READING_SCRIPT
    }

    private final Dice dice;
    private final List<Sort> mix = new ArrayList<>(List.of(Sort.READ_MANY, Sort.READ_AND_APPEND));
    private final int hotPerMille;
    private int longLeft;
    private int largeLeft;

    ListMix(Dice dice) {
        this.dice = dice;
        this.hotPerMille = dice.of(0, 0, 500, 900);
        this.longLeft = dice.chance(200) ? 3 : 0;
        this.largeLeft = dice.chance(50) ? 1 : 0;
        for (Sort sort : Sort.values()) {
            mix.addAll(Collections.nCopies(dice.of(0, 1, 1, 3), sort));
        }
        // Links reuse a script's text, and nodes learn its undeclared keys, only after many calls.
        mix.addAll(Collections.nCopies(dice.of(0, 0, 0, 40), Sort.SCRIPT));
    }

    /** In some runs the same key mostly comes first or second, so that convoys form. */
    List<String> shuffled(List<String> keys) {
        List<String> order = new ArrayList<>(keys);
        for (int at = dice.chance(hotPerMille) ? 1 : 0; at < order.size(); at++) {
            Collections.swap(order, at, dice.between(at, order.size() - 1));
        }
        Collections.swap(order, 0, dice.below(2));
        return order;
    }

    /** Needs at least three keys. */
    void fill(ListRequest request, List<String> keys) {
        List<String> some = keys.subList(0, dice.between(2, Math.min(4, keys.size())));
        switch (dice.pick(mix)) {
            case READ_ONE -> request.read(List.of(keys.getLast()));
            case APPEND_ONE -> request.append(keys.getLast());
            case READ_MANY -> request.read(some);
            case APPEND_MANY -> some.forEach(request::append);
            case READ_AND_APPEND -> {
                request.read(some);
                some.subList(0, dice.between(1, some.size())).forEach(request::append);
            }
            case APPEND_ELSEWHERE -> {
                request.read(some);
                request.append(keys.getLast());
            }
            case SCRIPT -> request.appendByScript(keys);
            case READING_SCRIPT -> request.readByScript(dice.chance(500) ? "EVAL" : "EVAL_RO", keys);
        }
        if (!request.appends.isEmpty() && dice.chance(100)) {
            enlarge(request, dice.pick(List.copyOf(request.appends)));
        }
    }

    /** Makes the request a long program, or its change in this key's slot too large for a journal. */
    private void enlarge(ListRequest request, String key) {
        if (largeLeft > 0) {
            largeLeft--;
            for (int bitmap = 0; bitmap < 9; bitmap++) {
                request.commands.add(Words.of("SETBIT", key + "bits" + bitmap, "1000000", "1"));
                request.commands.add(Words.of("PEXPIRE", key + "bits" + bitmap, "500"));
            }
        } else if (longLeft > 0) {
            longLeft--;
            request.commands.add(ListRequest.words(Collections.nCopies(Bounds.BRIEF.steps(), key), "EXISTS"));
        }
    }
}
