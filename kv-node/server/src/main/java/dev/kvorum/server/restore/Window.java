package dev.kvorum.server.restore;

import dev.kvorum.backup.Pacing;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.restore.RestoreCounts;
import dev.kvorum.core.backup.restore.Rewrite;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.node.backup.JobConfig;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.thread.Clock;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

/** Keeps a bounded number of a restore's writes in flight, and repeats those that fail for now. One thread. */
final class Window {

    private static final int MAX_WRITES = 128;
    private static final int MAX_BYTES = 1 << 20;
    private static final int AGAIN_MS = 200;
    private static final int PATIENCE_MS = 60_000;

    private record Sent(ClientRequest request, CompletableFuture<ClientReply> reply) {}

    private record Open(Sent sent, Sibling value) {}

    /** When the restore began, by the cluster's clock. */
    final long beganMs;

    private final Requests requests;
    private final Pacing pacing;
    private final Lock largeTurn;
    private final ArrayDeque<Open> open = new ArrayDeque<>();
    private long openBytes;
    private RestoreCounts tally = RestoreCounts.NONE;

    /** @param largeTurn lets one of the node's windows at a time send a large value */
    Window(Requests requests, Pacing pacing, Lock largeTurn, long beganMs) {
        this.beganMs = beganMs;
        this.largeTurn = largeTurn;
        this.requests = requests;
        this.pacing = pacing;
    }

    /** Sends the write of one key, and counts its reply later. */
    void add(ClientRequest request, Sibling value) {
        if (isLarge(request)) {
            count(Rewrite.count(request.key(), List.of(value), ask(request), beganMs));
            return;
        }
        while (open.size() >= MAX_WRITES || openBytes >= MAX_BYTES) {
            countOldest();
        }
        open.add(new Open(send(request), value));
        openBytes += request.operation().sizeBytes();
    }

    ClientReply askOnce(ClientRequest request) {
        ClientReply reply = ask(request);
        // If this fails, the receipt expires.
        requests.submit(Programs.release(request), _ -> {});
        return reply;
    }

    /** The value counts towards the restore's pace like one that is written. */
    ClientReply read(ClientRequest request) {
        ClientReply reply = ask(request);
        if (reply instanceof ClientReply.Value value) {
            spend(value.object().valueBytes());
        }
        return reply;
    }

    private void spend(long bytes) {
        if (!pacing.spend(bytes)) {
            throw new BackupFailure(Code.CANCELLED, "the restore was cancelled");
        }
    }

    private static boolean isLarge(ClientRequest request) {
        return request.operation().sizeBytes() > MAX_BYTES;
    }

    ClientReply ask(ClientRequest request) {
        if (!isLarge(request)) {
            return await(send(request));
        }
        largeTurn.lock();
        try {
            return await(send(request));
        } finally {
            largeTurn.unlock();
        }
    }

    void count(RestoreCounts more) {
        tally = tally.plus(more);
    }

    RestoreCounts finish() {
        while (!open.isEmpty()) {
            countOldest();
        }
        return tally;
    }

    private void countOldest() {
        Open oldest = open.remove();
        ClientRequest request = oldest.sent.request;
        openBytes -= request.operation().sizeBytes();
        count(Rewrite.count(request.key(), List.of(oldest.value), await(oldest.sent), beganMs));
    }

    private Sent send(ClientRequest request) {
        spend(request.operation().sizeBytes());
        var reply = new CompletableFuture<ClientReply>();
        requests.submit(request, reply::complete);
        // The loops of a node that stops answer nothing.
        var silence = ClientReply.Failed.unknown(ErrorCode.TIMEOUT, "this node gave no answer");
        return new Sent(
                request, reply.completeOnTimeout(silence, 2L * JobConfig.WRITE_TIMEOUT_MS, TimeUnit.MILLISECONDS));
    }

    /** The first repetition is at once, since all writes of the window may have failed for a cause that is over. */
    private ClientReply await(Sent sent) {
        long endMs = Clock.nowMs() + PATIENCE_MS;
        long pauseMs = 0;
        ClientReply reply = sent.reply.join();
        while (reply instanceof ClientReply.Failed failed && Rewrite.isPassing(failed)) {
            if (Clock.nowMs() >= endMs) {
                throw new BackupFailure(Code.WRITES_FAILED, failed.code().word() + ": " + failed.detail());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
            pauseMs = AGAIN_MS;
            reply = send(sent.request).reply.join();
        }
        return reply;
    }
}
