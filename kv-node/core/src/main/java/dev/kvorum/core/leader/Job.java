package dev.kvorum.core.leader;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.explain.Recorder;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client request at the leader: first the keys that it needs, then its reply and what that waits for. */
final class Job {
    final Leading.Call call;
    final Recorder recorder;
    final Effort effort = new Effort();
    final List<Held> keys = new ArrayList<>(2);

    /** How many of the keys are being loaded. */
    int missing;

    int reruns;

    @Nullable
    ClientReply reply;

    boolean writes;

    /** The events of the expired values that the request deletes. */
    List<Notice> expired = List.of();

    /** The round that holds the request's changes, or the latest change that it has seen. */
    long round;

    /** A Confirm with a higher id was sent after the request ran. */
    long ranAtId;

    long ranAtMs;

    Job(Leading.Call call, Recorder recorder) {
        this.call = call;
        this.recorder = recorder;
    }

    boolean isAnswered() {
        return call.isAnswered();
    }

    boolean hasNotices() {
        return !Objects.requireNonNull(reply).notices().isEmpty();
    }

    void answer(Achieved achieved, Audience audience) {
        if (!expired.isEmpty()) {
            audience.hear(call.request().key().baseBucket(), expired);
        }
        if (writes || hasNotices()) {
            audience.onAcknowledged(call.request(), Objects.requireNonNull(reply));
        }
        call.answer(Objects.requireNonNull(reply).with(achieved));
    }
}
