package dev.kvorum.server.stream;

import dev.kvorum.core.lane.StreamInput.Cause;
import java.io.IOException;

/** Ends a stream for a cause that its lane tells apart. Any other exception counts as {@link Cause#BROKEN}. */
final class StreamFailure extends IOException {

    private final Cause why;

    StreamFailure(Cause why, String message) {
        super(message);
        this.why = why;
    }

    static Cause causeOf(Throwable failure) {
        return failure instanceof StreamFailure named ? named.why : Cause.BROKEN;
    }
}
