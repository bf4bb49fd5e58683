package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.StreamEffect;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Pulls a shard from one source as a stream, and has the store ingest it. The shell paces it, and notices silence. */
final class Pulling extends CopyStep {

    private final long begunMs;
    private StreamInput.@Nullable Pulled pulled;

    Pulling(Copy copy, NodeId source) {
        super(copy, source);
        begunMs = here.nowMs();
    }

    @Override
    void begin() {
        Row row = here.table().row(copy.shard);
        Move move = row.move();
        long rate = move != null && row.isArrivingAt(here.self) ? move.bytesPerSecond() : StreamEffect.Pull.REBUILD;
        id = here.nextId();
        here.emit(new StreamEffect.Pull(id, source, copy.slots(), epoch(), rate));
    }

    void onPulled(StreamInput.Pulled files) {
        if (copy.copies.staging.stages(copy.shard)) {
            pulled = files;
            copy.copies.staging.ingest(id, copy.slots());
        } else {
            cancel();
            copy.onNotEmpty();
        }
    }

    void onIngested() {
        StreamInput.Pulled files = Objects.requireNonNull(pulled);
        here.trace(Event.SHARD_INGESTED, copy.shard);
        copy.copies.count(files.keys(), files.bytes());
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
