package dev.kvorum.server.backup;

import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.node.backup.JobEffect;
import dev.kvorum.core.node.backup.JobInput;
import dev.kvorum.server.data.Cuts;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.transfer.SlotExport;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** This node's parts of a joint cut, from the order until their snapshots are released. For the control loop. */
final class HeldCuts {
    /** The snapshot must stay open until {@code use} has ended. */
    private record Held(Cuts.Asked cut, Future<?> use) {}

    private final Context context;
    private final Cuts cuts;
    private final StoreThreads threads;
    private final Map<Long, Held> byTask = new HashMap<>();

    HeldCuts(Context context, Cuts cuts, StoreThreads threads) {
        this.context = context;
        this.cuts = cuts;
        this.threads = threads;
    }

    Future<JobInput.Result> hold(JobEffect.HoldCut task, Runnable onWaits) {
        Cuts.Asked cut = cuts.take(task.task(), task.order(), () -> context.runOnContext(_ -> onWaits.run()));
        Future<Cuts.Cut> end = Workers.resultOf(cut.end(), context);
        byTask.put(task.task(), new Held(cut, end));
        return end.map(ended -> ended.result() instanceof CutResult.Refused why
                ? new JobInput.NotCut(task.task(), why)
                : new JobInput.Done(task.task()));
    }

    void resume(long cut) {
        cuts.resume(Objects.requireNonNull(byTask.get(cut)).cut());
    }

    Future<JobInput.Result> upload(JobEffect.UploadCut task, int jointCut) {
        Cuts.Asked cut = Objects.requireNonNull(byTask.get(task.cut())).cut();
        var upload = threads.run(task, (store, errand) -> StoreWork.upload(task, jointCut, cut, store, errand));
        byTask.put(task.cut(), new Held(cut, upload));
        return upload;
    }

    void release(long cut) {
        Held held = Objects.requireNonNull(byTask.remove(cut));
        if (!held.cut().end().isDone()) {
            cuts.drop(held.cut());
        }
        held.use().onComplete(_ -> close(held.cut().end().join().export()));
    }

    void releaseAll() {
        List.copyOf(byTask.keySet()).forEach(this::release);
    }

    /** Closing may delete table files, so it does not run on the control loop. */
    private void close(@Nullable SlotExport export) {
        if (export != null) {
            var _ = Workers.run(context.owner(), export::close);
        }
    }
}
