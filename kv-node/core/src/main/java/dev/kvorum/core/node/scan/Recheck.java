package dev.kvorum.core.node.scan;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Value;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.step.Machine;
import dev.kvorum.core.version.Sibling;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads some keys of one page to find out which of them stay in it. A key that only some replicas have listed was
 * either written or deleted while a replica was away, and only the versions that a read compares can tell which. It
 * runs where the client is served, so that its reads pass the same gate as the client's own.
 */
public final class Recheck implements Machine<RecheckInput, RecheckEffect> {
    static final int READS_AT_ONCE = 32;

    private final List<Key> keys;
    private final Levels levels;
    private final int timeoutMs;
    private final Predicate<Value> stays;
    private final Set<Key> dropped = new LinkedHashSet<>();
    private int asked;
    private int answered;
    private boolean failed;

    private Recheck(List<Key> keys, Levels levels, int timeoutMs, Predicate<Value> stays) {
        this.keys = keys;
        this.levels = levels;
        this.timeoutMs = timeoutMs;
        this.stays = stays;
    }

    /** For clients that see siblings: a key stays if any of them is live. */
    public static Recheck bySiblings(List<Key> keys, Levels levels, int timeoutMs) {
        return new Recheck(
                keys,
                levels,
                timeoutMs,
                value -> !value.object().live(value.nowHlcMs()).isEmpty());
    }

    /** For clients that see only the newest sibling: a key stays if that is live and wanted. */
    public static Recheck byNewest(List<Key> keys, Levels levels, int timeoutMs, Predicate<Sibling> wanted) {
        return new Recheck(keys, levels, timeoutMs, value -> {
            Sibling newest = value.object().newest(value.nowHlcMs());
            return newest != null && wanted.test(newest);
        });
    }

    @Override
    public void step(long nowMs, RecheckInput input, Consumer<? super RecheckEffect> out) {
        switch (input) {
            case RecheckInput.Begin() -> goOn(out);
            case RecheckInput.Answered(Key key, ClientReply reply) -> onAnswered(key, reply, out);
        }
    }

    private void onAnswered(Key key, ClientReply reply, Consumer<? super RecheckEffect> out) {
        if (failed) {
            return;
        }
        if (reply instanceof ClientReply.Failed failure) {
            failed = true;
            out.accept(new RecheckEffect.Fail(failure));
            return;
        }
        if (!(reply instanceof Value value && stays.test(value))) {
            dropped.add(key);
        }
        if (++answered == asked) {
            goOn(out);
        }
    }

    private void goOn(Consumer<? super RecheckEffect> out) {
        if (asked == keys.size()) {
            out.accept(new RecheckEffect.Done(dropped));
            return;
        }
        asked = Math.min(keys.size(), asked + READS_AT_ONCE);
        for (Key key : keys.subList(answered, asked)) {
            out.accept(
                    new RecheckEffect.Read(new ClientRequest(key, new Operation.Read(), levels, null, 0, timeoutMs)));
        }
    }
}
