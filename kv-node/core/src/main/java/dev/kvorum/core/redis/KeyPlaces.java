package dev.kvorum.core.redis;

import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which words of a command are keys: those from {@code first} to {@code last}, as {@code COMMAND INFO} shows them, and
 * then the movable ones.
 *
 * @param first 0 if no key has a fixed place
 * @param last counts from the end if it is negative
 * @param movable finds the places that depend on other words, and may throw {@link CommandError}
 */
public record KeyPlaces(
        int first, int last, int step, @Nullable Function<Words, IntStream> movable) {

    public static final KeyPlaces NONE = new KeyPlaces(0, 0, 0, null);
    public static final KeyPlaces ONE = range(1, 1);
    public static final KeyPlaces TWO = range(1, 2);
    public static final KeyPlaces ALL = range(1, -1);

    public static KeyPlaces range(int first, int last) {
        return new KeyPlaces(first, last, 1, null);
    }

    public KeyPlaces and(Function<Words, IntStream> more) {
        return new KeyPlaces(first, last, step, more);
    }

    /** Adds the keys that follow their number at this place. A wrong number adds none: the command reports it. */
    public KeyPlaces andCountedAt(int at) {
        return and(words -> {
            try {
                return IntStream.rangeClosed(at + 1, at + (int) words.integer(at, 0, words.size() - at - 1L, ""));
            } catch (CommandError _) {
                return IntStream.empty();
            }
        });
    }

    /** The places of the keys in a command that has the right arity. */
    public int[] in(Words words) {
        int end = last < 0 ? words.size() + last : Math.min(last, words.size() - 1);
        int[] fixed = new int[first == 0 || end < first ? 0 : (end - first) / step + 1];
        Arrays.setAll(fixed, i -> first + i * step);
        return movable == null
                ? fixed
                : IntStream.concat(IntStream.of(fixed), movable.apply(words)).toArray();
    }
}
