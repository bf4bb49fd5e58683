package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.Blocking;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.List;

/** Where the blocking pops have their keys and their timeout, which is in seconds. */
enum PopWait implements Blocking {
    /** Keys, then the timeout, as in {@code BLPOP}. */
    KEYS,
    /** Source and target first, and the timeout last, as in {@code BLMOVE}. */
    MOVE,
    /** The timeout, then counted keys, as in {@code BLMPOP}. */
    COUNTED;

    /** Declares a pop. It checks its timeout also inside a program, where it does not wait. */
    Spec declare(Spec.Group group, String name, int arity, String summary, Spec.Body pop) {
        Spec.Body checked = (keyspace, words) -> {
            long _ = timeoutMs(words);
            return pop.run(keyspace, words);
        };
        KeyPlaces places = switch (this) {
            case KEYS -> KeyPlaces.range(1, -2);
            case MOVE -> KeyPlaces.TWO;
            case COUNTED -> KeyPlaces.NONE.andCountedAt(2);
        };
        return group.both(name, arity, summary, checked).on(places).waiting(this);
    }

    @Override
    public long timeoutMs(Words words) {
        var _ = keys(words); // Redis reports a mistake among these first
        for (int at = 3; this == MOVE && at < words.size() - 1; at++) {
            var _ = End.of(words, at, "LEFT", "RIGHT");
        }
        byte[] seconds = words.get(this == COUNTED ? 1 : words.size() - 1);
        return Blocking.checkedMs(
                (long) Math.ceil(1000 * Numbers.real(seconds, "ERR timeout is not a float or out of range")));
    }

    @Override
    public List<byte[]> keys(Words words) {
        return switch (this) {
            case KEYS -> words.all().subList(1, words.size() - 1);
            case MOVE -> words.all().subList(1, 2);
            case COUNTED -> MultiPop.of(words, 2).keys();
        };
    }

    @Override
    public Words alone(Words words, int index) {
        List<byte[]> keys = keys(words);
        List<byte[]> alone = new ArrayList<>(List.of(words.get(0)));
        if (this == COUNTED) {
            alone.addAll(List.of(words.get(1), Numbers.bytes(1)));
        }
        int afterKeys = alone.size() + keys.size();
        alone.add(keys.get(index));
        alone.addAll(words.from(afterKeys));
        return new Words(alone, words.protocol());
    }
}
