package dev.kvorum.core.command;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientReply.Ran;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The changes of one request while it runs. Nothing is stored before the request has ended. */
public final class Draft {

    /** The most bytes that a program may change, and the most that its reply may show. */
    public static final int MOST_BYTES = 1 << 20;

    /** The keys as the bucket's mode keeps them. */
    public interface Keys {

        /** The object before the request. */
        KvObject object(Key key);

        /** The value of an edit with its dot and timestamp. All edits of a request get the same dot. */
        Sibling stamped(Edit edit);

        /** The object that holds {@code fresh}, the value of the key's last edit. */
        KvObject holding(Sibling fresh);
    }

    private final Keys keys;
    private final long nowMs;
    private final Map<Key, KvObject> changed = new LinkedHashMap<>();

    public Draft(Keys keys, long nowMs) {
        this.keys = keys;
        this.nowMs = nowMs;
    }

    /** The new object of each key that was written. */
    public Map<Key, KvObject> changed() {
        return changed;
    }

    public ClientReply run(Operation.Program program, long horizonMs) {
        for (Watched watched : program.watched()) {
            if (!watched.isUnchanged(keys.object(watched.key()), nowMs, horizonMs)) {
                return new Ran(Ran.End.WATCH_BROKEN, List.of(), Achieved.NOTHING);
            }
        }
        List<ClientReply> replies = new ArrayList<>();
        long shownBytes = 0;
        for (Step step : program.steps()) {
            ClientReply reply = run(step.key(), step.operation());
            if (reply instanceof ClientReply.ConditionFailed && program.onUnmet() == Operation.Program.OnUnmet.ABORT) {
                return aborted(step.key(), replies.size());
            }
            replies.add(reply);
            shownBytes += shownBytes(reply);
            if (shownBytes > MOST_BYTES) {
                return discarded("read");
            }
        }
        return changedBytes() > MOST_BYTES ? discarded("change") : new Ran(Ran.End.DONE, replies, Achieved.NOTHING);
    }

    ClientReply run(Key key, Operation operation) {
        KvObject own = changed.get(key);
        KvObject before = own != null ? own : keys.object(key);
        if (!(operation instanceof Operation.Write write)) {
            return new ClientReply.Value(before.withoutReceipts(), nowMs, Achieved.NOTHING);
        }
        Edit edit = Meaning.of(write, key, before, nowMs);
        if (edit == null) {
            return new ClientReply.ConditionFailed(before.withoutReceipts(), nowMs, Achieved.NOTHING);
        }
        Sibling fresh = keys.stamped(edit);
        KvObject after = keys.holding(fresh);
        changed.put(key, after);
        Version context = after.contextAfterWrite(Version.EMPTY, fresh.dot());
        Result result = Meaning.result(write, edit, before, nowMs);
        return new ClientReply.Written(context, fresh.hlc(), after.digest(), result, nowMs, Achieved.NOTHING, null);
    }

    /** Shows the key as it was before the program, because what earlier steps made of it is never stored. */
    private ClientReply aborted(Key key, int step) {
        changed.clear();
        var unmet = new ClientReply.ConditionFailed(keys.object(key), nowMs, Achieved.NOTHING);
        return new Ran(Ran.End.ABORTED, List.of(unmet), step, Achieved.NOTHING);
    }

    private ClientReply discarded(String verb) {
        changed.clear();
        return tooLarge(verb);
    }

    static Failed tooLarge(String verb) {
        return Failed.notApplied(
                ErrorCode.VALUE_TOO_LARGE, "a transaction may " + verb + " at most " + MOST_BYTES + " bytes: split it");
    }

    private long changedBytes() {
        return changed.entrySet().stream()
                .mapToLong(each ->
                        (long) each.getKey().bytes().length + each.getValue().sizeBytes())
                .sum();
    }

    private static int shownBytes(ClientReply reply) {
        WireWriter out = new WireWriter();
        RequestCodec.write(reply, out);
        return out.size();
    }
}
