package dev.kvorum.cli.value;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/** A run of elements that two versions of a list share. A queue changes at its ends, so most of it is one such run. */
public record Overlap(long beforeIndex, long afterIndex, long count) {

    private static final int ANCHOR_ELEMENTS = 4;

    /** Tries a few likely shifts of the one list against the other, so the run is long but not always the longest. */
    public static Overlap of(Elements before, Elements after) {
        Overlap best = new Overlap(0, 0, 0);
        long size = after.count();
        List<LongSupplier> shifts = List.of(
                () -> shiftAt(size / 2, before, after),
                () -> 0,
                () -> before.count() - size,
                () -> shiftAt(0, before, after),
                () -> shiftAt(Math.max(0, size - ANCHOR_ELEMENTS), before, after));
        Set<Long> tried = new HashSet<>();
        for (int i = 0; i < shifts.size() && best.count < Math.min(size, before.count()) * 0.9; i++) {
            long shift = shifts.get(i).getAsLong();
            Overlap run = tried.add(shift) ? longestRun(shift, before, after) : best;
            best = run.count > best.count ? run : best;
        }
        return best;
    }

    /** How much further back the elements at this index stood before; 0 if they were not there. */
    private static long shiftAt(long index, Elements before, Elements after) {
        List<Integer> anchor = new ArrayList<>();
        for (Iterator<Element> next = after.from(index); next.hasNext() && anchor.size() < ANCHOR_ELEMENTS; ) {
            anchor.add(next.next().hashCode());
        }
        Deque<Integer> window = new ArrayDeque<>();
        long seen = 0;
        for (Element element : before) {
            seen++;
            window.add(element.hashCode());
            if (window.size() > anchor.size()) {
                window.remove();
            }
            if (window.getLast().equals(anchor.getLast()) && List.copyOf(window).equals(anchor)) {
                return seen - anchor.size() - index;
            }
        }
        return 0;
    }

    private static Overlap longestRun(long shift, Elements before, Elements after) {
        long index = Math.max(0, -shift);
        Iterator<Element> old = before.from(index + shift);
        Iterator<Element> now = after.from(index);
        long run = 0;
        long longest = 0;
        long start = index;
        while (old.hasNext() && now.hasNext()) {
            run = old.next().equals(now.next()) ? run + 1 : 0;
            index++;
            if (run > longest) {
                longest = run;
                start = index - run;
            }
        }
        return new Overlap(start + shift, start, longest);
    }
}
