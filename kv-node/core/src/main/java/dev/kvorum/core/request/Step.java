package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;

/** One operation of a {@link Operation.Program}. It is not a program itself. */
public record Step(Key key, Operation operation) {

    public Step {
        if (operation instanceof Operation.Program) {
            throw new IllegalArgumentException("programs do not nest");
        }
    }
}
