package dev.kvorum.core.node.lane;

import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.redis.strings.StoredString;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@linkplain Answer.Streamed streamed} replies of writes readable for the clients of one event loop, however
 * slowly they read. A write cannot be repeated, so the parts of its reply are copied into a scratch file at the speed
 * of the network. Until the copy is complete, which on a full disk is never, the originals are leased.
 */
public final class OwedReplies {
    public static final int TICK_MS = 100;

    private static final int RENEW_MS = 2_000;
    private static final int RENEWALS_PER_TICK = 16;
    private static final int MAX_COPYING = 4;

    /** Larger parts are copied one at a time, because their memory is not charged. */
    private static final int LARGE_PART_BYTES = 512 << 10;

    /** Originals that have been out of reach for so long have lost their leases. */
    private static final int GIVE_UP_MS = 60_000;

    private static final int COPY_PATIENCE_MS = 4_000;

    /** How long a read waits for its copy to begin behind others. Its list has no lease, and stays for a minute. */
    private static final int QUEUE_PATIENCE_MS = 30_000;

    private static final ClientReply ABSENT = new ClientReply.Value(KvObject.ABSENT, 0, Achieved.NOTHING);

    /** What this class needs of its event loop. Each result comes in a later turn. */
    public interface Shell {
        /** Reads a key at its leader or holder. */
        void read(Key key, Consumer<ClientReply> then);

        Scratch newFile();

        /** Runs work that may block on another thread. The result is null if the file has failed. */
        <T> void onFile(Supplier<T> work, Consumer<@Nullable T> then);
    }

    private static final class Reply {
        final BooleanSupplier isOwed;
        final Scratch file;
        final Set<Key> parts = new LinkedHashSet<>();
        final Set<Key> leases = new LinkedHashSet<>();
        final Map<Key, Scratch.Extent> copied = new HashMap<>();
        final ArrayDeque<Key> toCopy = new ArrayDeque<>();
        final ArrayDeque<Key> toRenew = new ArrayDeque<>();

        /** Only lists report their end, so a reply with a string stays for as long as it is owed. */
        int unreadAnswers;

        long restsUntilMs;
        long renewedMs;
        long reachedMs;
        boolean isClosed;
        boolean hasFileFailed;

        /** Waits for the whole copy, as long as parts keep coming. */
        @Nullable
        Consumer<Boolean> whenCopied;

        long awaitedUntilMs;

        Reply(BooleanSupplier isOwed, Scratch file) {
            this.isOwed = isOwed;
            this.file = file;
        }
    }

    private final Shell shell;
    private final ArrayDeque<Reply> replies = new ArrayDeque<>();
    private final ArrayDeque<Runnable> retries = new ArrayDeque<>();
    private long nowMs;
    private int copying;
    private int lastPartBytes;

    /** Each try of a failed file fetches a part, so all replies together get one a tick while the files fail. */
    private boolean mayRetryFile;

    public OwedReplies(Shell shell) {
        this.shell = shell;
    }

    /** Whether this is a write whose reply may have parts. */
    public static boolean concerns(Operation operation) {
        return (operation instanceof Operation.WithPrevious
                        || operation instanceof Operation.Call
                        || operation instanceof Operation.Program)
                && !operation.onlyReads();
    }

    /** The streamed answers that a door can make of a reply. */
    public static List<Answer.Streamed> streamedIn(ClientRequest request, ClientReply reply) {
        List<Answer.Streamed> found = new ArrayList<>(0);
        if (reply instanceof ClientReply.Ran ran
                && ran.end() == ClientReply.Ran.End.DONE
                && request.operation() instanceof Operation.Program program) {
            for (int at = 0; at < Math.min(ran.steps().size(), program.steps().size()); at++) {
                collect(program.steps().get(at).key(), ran.steps().get(at), found);
            }
        } else {
            collect(request.key(), reply, found);
        }
        return found;
    }

    private static void collect(Key key, ClientReply reply, List<Answer.Streamed> found) {
        switch (reply) {
            case ClientReply.Answered it -> collect(it.answer(), found);
            case ClientReply.Written it -> collect(string(key, it.result().previous()), found);
            case ClientReply.Value it -> collect(string(key, it.object().latest()), found);
            case ClientReply.ConditionFailed it ->
                collect(string(key, it.object().latest()), found);
            case ClientReply.Ran it -> it.steps().forEach(step -> collect(key, step, found));
            case ClientReply.Participated _, Failed _ -> {}
        }
    }

    private static void collect(Answer answer, List<Answer.Streamed> found) {
        if (answer instanceof Answer.Array(List<Answer> elements)) {
            elements.forEach(element -> collect(element, found));
        } else if (answer instanceof Answer.Pairs(List<Answer> elements)) {
            elements.forEach(element -> collect(element, found));
        } else if (answer instanceof Answer.Streamed it) {
            found.add(it);
        }
    }

    private static Answer string(Key key, @Nullable Sibling value) {
        return StoredString.at(key, StoredString.answer(value));
    }

    /** Whether no {@link #onTick} is needed. */
    public boolean isIdle() {
        return replies.isEmpty() && retries.isEmpty();
    }

    /**
     * Takes the answers of one reply. The copy begins at the next tick, because a reply may show only a string's
     * length, and has left by then.
     *
     * @param isOwed false once the connection has sent the reply, or is closed
     */
    public void keep(long now, List<Answer.Streamed> answers, BooleanSupplier isOwed) {
        var reply = new Reply(isOwed, shell.newFile());
        answers.forEach(answer -> answer.parts().forEach(name -> reply.parts.add(new Key(answer.bucket(), name))));
        // A node of 0.3.0 would take the renewal of a list without a holder for its end.
        reply.parts.stream()
                .filter(part -> !SpilledAnswer.isPart(part) || SpilledAnswer.holderOf(part) != null)
                .forEach(part -> reply.leases.add(SpilledAnswer.withNumber(part, SpilledAnswer.RENEW)));
        reply.toCopy.addAll(reply.parts);
        reply.unreadAnswers = answers.size();
        reply.restsUntilMs = now + 1;
        reply.renewedMs = now;
        reply.reachedMs = now;
        replies.add(reply);
    }

    /**
     * Like {@link #keep}, for a read whose connection may owe the replies of writes behind it. Those would be lost if
     * this one broke off, so it must begin only when {@code then} is told that the copy is whole.
     */
    public void copyFirst(long now, List<Answer.Streamed> answers, BooleanSupplier isOwed, Consumer<Boolean> then) {
        keep(now, answers, isOwed);
        replies.getLast().whenCopied = then;
        replies.getLast().awaitedUntilMs = now + QUEUE_PATIENCE_MS;
    }

    private void reportCopy(Reply reply) {
        Consumer<Boolean> then = reply.whenCopied;
        boolean isWhole = reply.copied.size() == reply.parts.size();
        if (then != null && (isWhole || reply.isClosed || nowMs > reply.awaitedUntilMs)) {
            reply.whenCopied = null;
            retries.add(() -> then.accept(isWhole));
        }
    }

    /**
     * Reads a part, or the end of a list, for a client. Passing failures are retried.
     *
     * @return false if the key belongs to no owed reply; the sink is then not called
     */
    public boolean read(Key key, Consumer<ClientReply> sink) {
        boolean isEnd = SpilledAnswer.holderOf(key) != null && SpilledAnswer.numberOf(key) == SpilledAnswer.END;
        Key part = isEnd ? SpilledAnswer.withNumber(key, 0) : key;
        Reply reply = replies.stream()
                .filter(it -> it.parts.contains(part))
                .findFirst()
                .orElse(null);
        if (reply != null && isEnd) {
            reply.unreadAnswers--;
            sink.accept(ABSENT);
        } else if (reply != null) {
            read(reply, part, sink);
        }
        return reply != null;
    }

    private void read(Reply reply, Key part, Consumer<ClientReply> sink) {
        Scratch.Extent extent = reply.copied.get(part);
        if (reply.isClosed) {
            // Several replies may name the same chunk.
            if (!read(part, sink)) {
                shell.read(part, sink);
            }
        } else if (extent == null) {
            readOriginal(reply, part, sink);
        } else {
            shell.onFile(() -> KvObject.decode(reply.file.read(extent)), object -> {
                if (object == null) {
                    reply.copied.remove(part);
                    read(reply, part, sink);
                } else {
                    sink.accept(new ClientReply.Value(object, 0, Achieved.NOTHING));
                }
            });
        }
    }

    private void readOriginal(Reply reply, Key part, Consumer<ClientReply> sink) {
        ask(reply, part, answer -> {
            if (objectOf(answer) != null) {
                sink.accept(answer);
            } else if (reply.copied.containsKey(part) || mayPass(reply, answer)) {
                // The copy may have overtaken this read, and released the original.
                retries.add(() -> read(reply, part, sink));
            } else {
                sink.accept(ABSENT);
            }
        });
    }

    private void ask(Reply reply, Key key, Consumer<ClientReply> then) {
        shell.read(key, answer -> {
            if (!(answer instanceof Failed failed) || failed.code() == ErrorCode.OVERLOADED) {
                reply.reachedMs = Math.max(reply.reachedMs, nowMs);
            }
            then.accept(answer);
        });
    }

    private boolean mayPass(Reply reply, ClientReply answer) {
        return answer instanceof Failed failed
                && failed.code() != ErrorCode.BUCKET_UNKNOWN
                && nowMs - reply.reachedMs < GIVE_UP_MS;
    }

    private static @Nullable KvObject objectOf(ClientReply answer) {
        return answer instanceof ClientReply.Value value && value.object().newest(0) != null ? value.object() : null;
    }

    public void onTick(long now) {
        nowMs = now;
        mayRetryFile = true;
        for (Reply reply : replies) {
            if (reply.unreadAnswers > 0 && reply.isOwed.getAsBoolean()) {
                renew(reply);
            } else {
                reply.isClosed = true;
                reply.file.close();
                release(reply);
            }
            reportCopy(reply);
        }
        replies.removeIf(reply -> reply.isClosed);
        while (!retries.isEmpty()) {
            retries.remove().run();
        }
        copyMore();
    }

    private void renew(Reply reply) {
        if (reply.leases.isEmpty() && reply.whenCopied != null) {
            // Without leases, a wait behind other copies says nothing about the leader.
            reply.reachedMs = nowMs;
        }
        if (reply.toRenew.isEmpty() && nowMs - reply.renewedMs >= RENEW_MS) {
            reply.renewedMs = nowMs;
            reply.toRenew.addAll(reply.leases);
        }
        for (int left = Math.min(RENEWALS_PER_TICK, reply.toRenew.size()); left > 0; left--) {
            ask(reply, reply.toRenew.remove(), _ -> {});
        }
    }

    /** The leases of chunks run out by themselves. */
    private void release(Reply reply) {
        for (Key lease : reply.leases) {
            if (SpilledAnswer.holderOf(lease) != null) {
                shell.read(SpilledAnswer.withNumber(lease, SpilledAnswer.RELEASE), _ -> {});
            }
        }
        reply.leases.clear();
    }

    /** The oldest reply goes first, so that a holder that must stop leaves as few incomplete as possible. */
    private void copyMore() {
        int most = lastPartBytes > LARGE_PART_BYTES ? 1 : MAX_COPYING;
        for (Reply reply : replies) {
            // A holder that does not answer its renewals must not keep the others' parts waiting.
            boolean isReady = nowMs >= reply.restsUntilMs && nowMs - reply.reachedMs < 3 * RENEW_MS;
            while (isReady && copying < most && !reply.toCopy.isEmpty() && (mayRetryFile || !reply.hasFileFailed)) {
                mayRetryFile &= !reply.hasFileFailed;
                copy(reply, reply.toCopy.remove());
            }
        }
    }

    private void copy(Reply reply, Key part) {
        copying++;
        reply.awaitedUntilMs = Math.min(reply.awaitedUntilMs, nowMs + COPY_PATIENCE_MS);
        ask(reply, part, answer -> {
            KvObject object = objectOf(answer);
            if (object == null) {
                onCopied(reply, part, null, answer instanceof Failed ? TICK_MS : RENEW_MS);
            } else {
                shell.onFile(() -> reply.file.append(object.encode()), extent -> {
                    mayRetryFile |= reply.hasFileFailed && extent != null;
                    reply.hasFileFailed = extent == null;
                    onCopied(reply, part, extent, RENEW_MS);
                });
            }
        });
    }

    private void onCopied(Reply reply, Key part, Scratch.@Nullable Extent extent, int retryMs) {
        copying--;
        if (extent == null) {
            reply.toCopy.addFirst(part);
            reply.restsUntilMs = nowMs + retryMs;
        } else {
            reply.copied.put(part, extent);
            reply.awaitedUntilMs = nowMs + COPY_PATIENCE_MS;
            lastPartBytes = extent.length();
        }
        if (reply.copied.size() == reply.parts.size()) {
            release(reply);
        }
        copyMore();
    }
}
