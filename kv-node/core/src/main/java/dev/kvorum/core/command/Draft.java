package dev.kvorum.core.command;

import dev.kvorum.core.redis.LimitPassed;
import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientReply.Ran;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.core.wire.WireWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import org.jspecify.annotations.Nullable;

/** The changes of one request while it runs. Nothing is stored before the request has ended. */
public final class Draft {

    /** About the heap for the reply to one step. */
    private static final int REPLY_BYTES = 160;

    /** The keys as the bucket's mode keeps them. */
    public interface Keys {

        /** A number that no other request that changes this slot gets. */
        long unique();

        /** The timestamp of the request's changes. */
        default long revision() {
            return unique();
        }

        /** Null if the run must stay in the slot of its first key. */
        default @Nullable Span span() {
            return null;
        }

        /** See {@link Programs.Times}. */
        default long shownUpTo() {
            return Long.MAX_VALUE;
        }

        /** Whether these keys are in memory. If not, they will be before the next run. */
        default boolean load(Collection<Key> wanted) {
            return true;
        }

        /** The object before the request. */
        KvObject object(Key key);

        /** The value of an edit with its dot and timestamp. All edits of a request get the same dot. */
        Sibling stamped(Edit edit);

        /** The object that holds {@code fresh}, the value of the key's last edit. */
        KvObject holding(Sibling fresh);
    }

    final Keys keys;
    final long nowMs;
    final Host host;
    final Effort effort;
    private final Map<Key, KvObject> changed = new LinkedHashMap<>();

    /** Null until the first Redis command. */
    private @Nullable DraftKeyspace keyspace;

    /** A receipt would outlive the scratch file of its answer. */
    boolean mayStreamLists;

    /** The keys that the store may lack, for listings. Null until the run lists keys. */
    @Nullable
    NavigableSet<Key> listed;

    public Draft(Keys keys, long nowMs, Host host, Effort effort) {
        this.keys = keys;
        this.nowMs = nowMs;
        this.host = host;
        this.effort = effort;
    }

    /** The new object of each key that was written. */
    public Map<Key, KvObject> changed() {
        return changed;
    }

    /** Runs the request. Throws {@link NotLoaded} after {@link Keys#load} has said no. */
    public ClientReply run(ClientRequest request, long horizonMs) {
        if (!Programs.isProgram(request.operation()) && !removesFields(request.key(), request.operation())) {
            ClientReply reply = runPlain(request.key(), request.operation());
            saveAll();
            return reply;
        }
        if (!host.settings(request.key()).isLed()
                && !Programs.named(request.key(), request.operation()).stream().allMatch(request.key()::equals)) {
            return Programs.CROSS_SLOT;
        }
        mayStreamLists = request.id() == null;
        ClientReply reply;
        do {
            reply = attempt(request, horizonMs);
        } while (reply == null);
        return reply;
    }

    /** Whether the last command is one that blocks, and has found nothing. */
    boolean wouldBlock() {
        return keyspace != null && keyspace.wouldBlock();
    }

    /** Returns null if the program must run again, to undo a command. */
    private @Nullable ClientReply attempt(ClientRequest request, long horizonMs) {
        effort.heldBytes = 0;

        try {
            return runAndSave(request, horizonMs);
        } catch (NotLoaded lacking) {
            throw lacking;
        } catch (ProgramAborted discard) {
            if (!Effort.CROWDED.equals(discard.failed)) {
                endIfGuessed();
            }
            forget();
            return discard.failed;
        } catch (LimitPassed passed) {
            return discarded(effort.refusal(passed));
        } catch (UncheckedIOException failure) {
            return discarded(effort.replyTo(failure));
        } catch (RuntimeException | StackOverflowError bug) {
            return discarded(unexpected(bug));
        }
    }

    private ClientReply runAndSave(ClientRequest request, long horizonMs) {
        ClientReply reply = request.operation() instanceof Operation.Program program
                ? runSteps(program, horizonMs)
                : runStep(request.key(), request.operation());
        endIfGuessed();
        saveAll();
        return reply;
    }

    private void saveAll() {
        if (keyspace != null) {
            keyspace.cells.saveAll();
        }
    }

    /** A draft has touched no state of the lane, so the node can go on. The exception's message might show a value. */
    static Failed unexpected(Throwable bug) {
        String place = Arrays.stream(bug.getStackTrace())
                .filter(frame -> !frame.getClassName().startsWith("java."))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        return Failed.notApplied(
                ErrorCode.BAD_REQUEST,
                "the command failed with " + bug.getClass().getSimpleName() + place + ": please report this");
    }

    private ClientReply runSteps(Operation.Program program, long horizonMs) {
        for (Watched watched : program.watched()) {
            if (!holds(watched, horizonMs)) {
                return new Ran(Ran.End.WATCH_BROKEN, List.of(), Achieved.NOTHING);
            }
        }
        List<ClientReply> replies = new ArrayList<>();
        long shownBytes = 0;
        for (Step step : program.steps()) {
            ClientReply reply = runStep(step.key(), step.operation());
            if (reply instanceof ClientReply.ConditionFailed && program.onUnmet() == Operation.Program.OnUnmet.ABORT) {
                return aborted(step.key(), replies.size());
            }
            replies.add(reply);
            shownBytes += reply instanceof ClientReply.Answered ? 0 : shownBytes(reply);
            if (shownBytes > effort.bounds.replyBytes()) {
                throw tooLarge("read", effort.bounds.replyBytes());
            }
            effort.keep(REPLY_BYTES);
        }
        return new Ran(Ran.End.DONE, replies, Achieved.NOTHING);
    }

    private boolean holds(Watched watched, long horizonMs) {
        Key key = watched.key();
        Span span = keys.span();
        return watched.isUnchanged(
                        keys.object(key),
                        nowMs,
                        span == null ? horizonMs : span.horizonMs().applyAsLong(key))
                && !(hasExpiredFields(key) && keyspace(key).hasExpiredSince(key, watched.sinceMs()));
    }

    private ClientReply runStep(Key key, Operation operation) {
        if (operation instanceof Operation.Call call) {
            return keyspace(key).run(key, call);
        }
        if (removesFields(key, operation)) {
            keyspace(key).removeExpiredFields(key);
        }
        if (keyspace != null) {
            keyspace.cells.close(key);
        }
        return runPlain(key, operation);
    }

    private boolean removesFields(Key key, Operation operation) {
        return operation instanceof Operation.Read read && read.removesFields() && hasExpiredFields(key);
    }

    private boolean hasExpiredFields(Key key) {
        Sibling value = object(key).newest(nowMs);
        return value != null && value.hasExpiredFields(nowMs);
    }

    private DraftKeyspace keyspace(Key inSlot) {
        if (keyspace == null) {
            keyspace = new DraftKeyspace(new Cells(this, inSlot));
        }
        return keyspace;
    }

    DraftPages pages(Key inSlot) {
        return keyspace(inSlot).cells.pagesOf(inSlot);
    }

    /** The object of a loaded key, with the changes so far. */
    KvObject object(Key key) {
        KvObject own = changed.get(key);
        return own != null ? own : keys.object(key);
    }

    /** Called for each key that the run changes. */
    void onChange(Key key) {
        if (listed != null && !key.isHidden()) {
            listed.add(key);
        }
    }

    void change(Key key, Edit edit) {
        changed.put(key, keys.holding(keys.stamped(edit)));
    }

    private ClientReply runPlain(Key key, Operation operation) {
        KvObject before = object(key);
        Sibling value = before.latest();
        if (value != null && value.kind() == Kind.CHUNKED && !(operation instanceof Operation.Append)) {
            pages(key).onShown();
        }
        if (!(operation instanceof Operation.Write write)) {
            return new ClientReply.Value(before.withoutReceipts(), nowMs, Achieved.NOTHING);
        }
        if (write.plain() instanceof Operation.Modify) {
            effort.spend(before.valueBytes() / 8);
        }
        Edit edit = ChunkedWrites.of(this, write, key, before);
        if (edit == null) {
            return new ClientReply.ConditionFailed(shownIfUnmet(write, key, before), nowMs, Achieved.NOTHING);
        }
        Sibling fresh = keys.stamped(edit);
        KvObject after = keys.holding(fresh);
        KvObject former = changed.put(key, after);
        onChange(key);
        effort.keep(after.aboutBytes() - (former == null ? 0L : former.aboutBytes()));
        Version context = after.contextAfterWrite(Version.EMPTY, fresh.dot());
        Result result = WriteRules.result(write, edit, before, nowMs);
        return new ClientReply.Written(context, fresh.hlc(), after.digest(), result, nowMs, Achieved.NOTHING, null);
    }

    /** Only {@code EXPIRE} and its relatives have a rule, and they answer with a number. */
    private KvObject shownIfUnmet(Operation.Write write, Key key, KvObject before) {
        boolean needsNoValue = write instanceof Operation.Expire expire
                && !expire.rule().equals(ExpiryRule.NONE)
                && host.settings(key).isLed()
                && host.has(Feature.RENEWALS);
        return needsNoValue ? Renewal.withheld(before) : before.withoutReceipts();
    }

    /** Shows the key as it was before the program, because what earlier steps made of it is never stored. */
    private ClientReply aborted(Key key, int step) {
        endIfGuessed();
        forget();
        var unmet = new ClientReply.ConditionFailed(keys.object(key), nowMs, Achieved.NOTHING);
        return new Ran(Ran.End.ABORTED, List.of(unmet), step, Achieved.NOTHING);
    }

    /** Neither the result nor the failure of a run counts if it rests on a guess. */
    private void endIfGuessed() {
        if (keyspace != null && keyspace.cells.hasGuessed()) {
            throw new NotLoaded();
        }
    }

    private Failed discarded(Failed why) {
        endIfGuessed();
        forget();
        return why;
    }

    private void forget() {
        changed.clear();
        Spill spill = host.spill();
        if (spill != null) {
            spill.close();
        }
        keyspace = keyspace == null ? null : keyspace.anew();
    }

    static LimitPassed tooLarge(String verb, long mostBytes) {
        return new LimitPassed("a command or transaction may " + verb + " at most " + mostBytes + " bytes: split it");
    }

    private static int shownBytes(ClientReply reply) {
        WireWriter out = new WireWriter();
        RequestCodec.write(reply, out);
        return out.size();
    }
}
