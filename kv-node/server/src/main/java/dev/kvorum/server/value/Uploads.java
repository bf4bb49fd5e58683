package dev.kvorum.server.value;

import dev.kvorum.core.command.Upload;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Uploaded;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.scratch.IncomingValue;
import dev.kvorum.server.scratch.ScratchFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Sends the large strings of a request to their leader before the request itself, and passes all other requests on as
 * they are. Used on one event loop.
 */
public final class Uploads implements Requests {

    /** The others wait in their files. More would only lengthen the queues in which small writes wait too. */
    private static final int MAX_RUNNING = 2;

    private static final int CHUNKS_AT_ONCE = 4;

    /** The strings of one transaction must all outlive the upload of its last. */
    private static final int ANCHOR_MS = 300_000;

    private static final Failed NO_FILE = Failed.notApplied(
            ErrorCode.STORAGE_FULL, "the disk of this node has no room for the value while it is uploaded");

    private static final Failed DAMAGED = Failed.notApplied(
            ErrorCode.QUORUM_UNAVAILABLE,
            "the temporary file of the value is damaged: send it again, and check the disk of this node");

    private static final Failed UNWANTED = Failed.notApplied(
            ErrorCode.TIMEOUT,
            "a value above 4 MiB is written only if the client keeps its connection fully open until the reply,"
                    + " and within five minutes");

    private final Requests store;
    private final ScratchFiles files;
    private final ArrayDeque<Job> waiting = new ArrayDeque<>();
    private int running;

    public Uploads(Requests store, ScratchFiles files) {
        this.store = store;
        this.files = files;
    }

    @Override
    public void submit(ClientRequest request, ReplySink sink) {
        if (hasAny(request.operation())) {
            waiting.add(new Job(request, sink));
            beginMore();
        } else {
            store.submit(request, sink);
        }
    }

    private static boolean hasAny(Operation operation) {
        return operation instanceof Operation.Program program
                ? program.steps().stream().anyMatch(step -> hasAny(step.operation()))
                : Uploaded.of(operation) != null;
    }

    private void beginMore() {
        while (running < MAX_RUNNING && !waiting.isEmpty()) {
            running++;
            Job job = waiting.remove();
            Future<Void> done = Future.succeededFuture();
            for (int at = 0; at < job.steps.size(); at++) {
                int place = at;
                done = hasAny(job.steps.get(at).operation()) ? done.compose(_ -> job.upload(place)) : done;
            }
            done.onComplete((_, failure) -> {
                running--;
                job.end(failure);
                failAlike(job, failure);
                beginMore();
            });
        }
    }

    /** Each of the others for a slot that cannot be written would keep the uploads to healthy shards waiting too. */
    private void failAlike(Job job, @Nullable Throwable failure) {
        if (failure instanceof Retries.GaveUp gaveUp && gaveUp.isAfterRetries) {
            List<Job> alike = waiting.stream()
                    .filter(other ->
                            other.request.key().slot() == job.request.key().slot())
                    .toList();
            waiting.removeAll(alike);
            alike.forEach(other -> other.end(failure));
        }
    }

    private final class Job {

        final List<Step> steps;
        private final ClientRequest request;
        private final ReplySink sink;
        private final List<Upload> begun = new ArrayList<>();
        private final List<IncomingValue> values = new ArrayList<>();

        Job(ClientRequest request, ReplySink sink) {
            this.request = request;
            this.sink = sink;
            this.steps = new ArrayList<>(
                    request.operation() instanceof Operation.Program program
                            ? program.steps()
                            : List.of(new Step(request.key(), request.operation())));
        }

        /** Afterwards the step names the chunks instead of the file. */
        Future<Void> upload(int place) {
            Step step = steps.get(place);
            Uploaded value = Objects.requireNonNull(Uploaded.of(step.operation()));
            IncomingValue file = files.find(value.id());
            if (file == null) {
                return Future.failedFuture(new Retries.GaveUp(UNWANTED));
            }
            values.add(file);
            return read(file, value, 0)
                    .compose(contents -> Retries.ask(store, () -> {
                        begun.add(new Upload(
                                step.key(),
                                value.withId(ThreadLocalRandom.current().nextLong()),
                                ANCHOR_MS));
                        return onAnchor(begun.getLast(), begun.getLast().write(0, contents));
                    }))
                    .compose(_ -> {
                        steps.set(
                                place,
                                new Step(step.key(), begun.getLast().value().in(step.operation())));
                        return send(file, begun.getLast(), CHUNKS_AT_ONCE);
                    });
        }

        private Future<Void> send(IncomingValue file, Upload upload, int first) {
            if (first >= upload.value().chunks()) {
                return Future.succeededFuture();
            }
            return read(file, upload.value(), first)
                    .compose(contents -> Retries.ask(store, () -> onAnchor(upload, upload.write(first, contents))))
                    .compose(reply -> ((ClientReply.Ran) reply).end() == ClientReply.Ran.End.DONE
                            ? send(file, upload, first + CHUNKS_AT_ONCE)
                            : Future.failedFuture(new Retries.GaveUp(Upload.LOST)));
        }

        private Future<List<byte[]>> read(IncomingValue file, Uploaded value, int first) {
            int to = Math.min(value.length(), (first + CHUNKS_AT_ONCE) * value.chunkBytes());
            return !file.isWanted()
                    ? Future.failedFuture(new Retries.GaveUp(UNWANTED))
                    : file.read(first * value.chunkBytes(), to, value.chunkBytes());
        }

        private ClientRequest onAnchor(Upload upload, Operation operation) {
            return new ClientRequest(upload.anchor(), operation, request.levels(), null, 0, request.timeoutMs());
        }

        /** Whatever has become of the chunks, the request itself has not been sent if they have failed. */
        void end(@Nullable Throwable failure) {
            if (failure != null) {
                Failed ofFile = failure.getCause() instanceof Scratch.Damaged ? DAMAGED : NO_FILE;
                Failed why = failure instanceof Retries.GaveUp gaveUp ? gaveUp.failed : ofFile;
                onReply(Failed.notApplied(why.code(), why.detail()));
                return;
            }
            if (!values.stream().allMatch(IncomingValue::isWanted)) {
                onReply(UNWANTED);
                return;
            }
            Operation operation = request.operation() instanceof Operation.Program program
                    ? new Operation.Program(steps, program.watched(), program.onUnmet())
                    : steps.getFirst().operation();
            store.submit(request.withOperation(operation), this::onReply);
        }

        /** An anchor that the put has not taken would keep its chunks for minutes. */
        private void onReply(ClientReply reply) {
            Objects.requireNonNull(Vertx.currentContext())
                    .runOnContext(_ ->
                            begun.forEach(upload -> store.submit(onAnchor(upload, Upload.abandon()), _ -> {})));
            sink.reply(reply);
        }
    }
}
