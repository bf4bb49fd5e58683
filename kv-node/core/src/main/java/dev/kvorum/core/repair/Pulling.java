package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.StreamEffect;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Pulls a shard from one source as a stream, and has the store ingest it. The shell paces it. */
final class Pulling extends CopyStep {

    /** A stream cannot be resumed, so it outlasts a brief pause of its source. */
    private static final int PATIENCE_MS = 2_000;

    private final long begunMs;
    private long sourceLiveMs;
    private StreamInput.@Nullable Pulled pulled;

    Pulling(Copy copy, NodeId source) {
        super(copy, source);
        begunMs = here.nowMs();
        sourceLiveMs = begunMs;
    }

    @Override
    void begin() {
        Row row = here.table().row(copy.shard);
        Move move = row.move();
        long rate = move != null && row.isArrivingAt(here.self) ? move.bytesPerSecond() : StreamEffect.Pull.REBUILD;
        id = here.nextId();
        here.emit(new StreamEffect.Pull(id, source, copy.slots(), epoch(), rate));
    }

    /** Gives up a stream that is of no use, so that it does not keep others from their turn in the shell. */
    @Override
    void onTick() {
        if (pulled != null || here.view().isLive(source)) {
            sourceLiveMs = here.nowMs();
        }
        boolean isOpened = pulled == null && !copy.copies.staging.stages(copy.shard);
        if (isOpened || here.nowMs() - sourceLiveMs >= PATIENCE_MS) {
            cancel();
            copy.onFailed();
        }
    }

    void onPulled(StreamInput.Pulled files) {
        if (copy.copies.staging.stages(copy.shard)) {
            pulled = files;
            // The ingestion can outlast this step, and the next copy then finds nothing left to receive.
            copy.copies.count(files.keys(), files.bytes());
            copy.copies.staging.ingest(id, copy.slots());
        } else {
            cancel();
            copy.onNotEmpty();
        }
    }

    void onIngested() {
        StreamInput.Pulled files = Objects.requireNonNull(pulled);
        here.trace(Event.SHARD_INGESTED, copy.shard);
        copy.copies.failures.forget(source);
        copy.onHorizon(files.horizonMs());
        copy.onMerged(source);
    }

    void onFailed(StreamInput.Cause cause) {
        if (cause == StreamInput.Cause.NOT_EMPTY) {
            copy.onNotEmpty();
        } else {
            copy.copies.failures.add(source, begunMs);
            copy.onFailed();
        }
    }

    @Override
    void cancel() {
        if (pulled == null) {
            here.emit(new StreamEffect.Abandon(id));
        }
    }
}
