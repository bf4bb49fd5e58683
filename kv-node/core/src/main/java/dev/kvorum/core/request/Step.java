package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import java.util.List;

/** One operation of a {@link Operation.Program}. It is not a program itself. */
public record Step(Key key, Operation operation) {

    public Step {
        if (operation instanceof Operation.Program) {
            throw new IllegalArgumentException("programs do not nest");
        }
    }

    /** The keys that this step names. A call may name none, and then fits into any unit. */
    public List<Key> namedKeys() {
        return operation instanceof Operation.Call call ? call.keys() : List.of(key);
    }
}
