package dev.kvorum.sim.linear;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The calls with an unknown outcome that have begun. Each may still take effect, however old it is. */
final class Unanswered {
    /** Calls with the same accesses. It does not matter which of them takes effect, so they are only counted. */
    static final class Alike {
        final List<Access> accesses;
        int count;

        private Alike(List<Access> accesses) {
            this.accesses = accesses;
        }
    }

    private final Map<List<Access>, Alike> all = new HashMap<>();

    /** Those that first test for a value, by that test. They cost nothing once the value is gone. */
    private final Map<Access, List<Alike>> waiting = new HashMap<>();

    private final List<Alike> others = new ArrayList<>();

    void add(Call call) {
        Alike alike = all.computeIfAbsent(call.accesses(), Alike::new);
        if (alike.count++ == 0) {
            listOf(alike).add(alike);
        }
    }

    void removeOne(Alike alike) {
        if (--alike.count == 0) {
            listOf(alike).remove(alike);
        }
    }

    private List<Alike> listOf(Alike alike) {
        Access first = alike.accesses.getFirst();
        return first.kind() == Access.Kind.IS && first.value() != null
                ? waiting.computeIfAbsent(first, none -> new ArrayList<>())
                : others;
    }

    /** Includes all calls whose tests hold for this content. */
    List<Alike> candidates(Content content) {
        List<Alike> candidates = new ArrayList<>(others);
        for (Content.Cell cell : content.cells()) {
            candidates.addAll(waiting.getOrDefault(Access.is(cell.key(), cell.value()), List.of()));
        }
        return candidates;
    }
}
