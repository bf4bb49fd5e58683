package dev.kvorum.core.command;

import dev.kvorum.core.request.ClientReply.Failed;
import org.jspecify.annotations.Nullable;

/** Ends a run of a program, of which nothing is kept. */
final class ProgramAborted extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** What the client is told; null if the program is to run again at once. */
    final transient @Nullable Failed failed;

    ProgramAborted(@Nullable Failed failed) {
        super(null, null, false, false);
        this.failed = failed;
    }
}
