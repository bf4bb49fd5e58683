package dev.kvorum.server.restore;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.node.backup.JobConfig;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Presence;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Lets a restore write only while it is known to run. Others finish the ranges of a node that is frozen or cut off, and
 * its writes must not follow those of the application. Used by one thread, which it may block.
 */
public final class WriteLease implements Requests {

    private final Requests loop;
    private final LoopStalls stalls;
    private final LongSupplier clock;
    private final BooleanSupplier isRunning;
    private long untilMs = Long.MIN_VALUE;

    /** @param isRunning asks the authority */
    public WriteLease(Requests loop, LoopStalls stalls, LongSupplier clock, BooleanSupplier isRunning) {
        this.loop = loop;
        this.stalls = stalls;
        this.clock = clock;
        this.isRunning = isRunning;
    }

    /** Throws {@link BackupFailure} if the restore has ended. A write that meets a stall fails, and can be repeated. */
    @Override
    public void submit(ClientRequest request, ReplySink sink) {
        long nowMs = clock.getAsLong();
        if (nowMs >= untilMs) {
            if (!isRunning.getAsBoolean()) {
                throw new BackupFailure(BackupFailure.Code.CANCELLED, "the restore has ended");
            }
            untilMs = nowMs + JobConfig.WRITE_LEASE_MS;
        }
        loop.submit(request.of(new Presence(stalls, nowMs, () -> true)), sink);
    }
}
