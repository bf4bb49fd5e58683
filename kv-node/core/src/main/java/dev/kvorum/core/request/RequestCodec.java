package dev.kvorum.core.request;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The binary form of requests and replies, for requests that one node forwards to the node that coordinates them.
 * Receipts store replies and hashes of operations in this form, so it is part of the on-disk format too.
 */
public final class RequestCodec {

    private static final int READ = 1;
    private static final int PUT = 2;
    private static final int DELETE = 3;
    private static final int EXPIRE = 4;
    private static final int ADD = 5;
    private static final int APPEND = 6;
    private static final int PROGRAM = 7;
    private static final int CALL = 8;
    private static final int PARTICIPATE = 9;

    /** Marks a write that does not ask for the previous value. Below feature level 9, all writes ask for it. */
    private static final int RESULT_ONLY = 0x80;

    /** These may stand before the operation, in this order. */
    private static final int ID = 0x7E;

    private static final int EXPLAIN = 0x7F;
    private static final int CONNECTION = 0x7D;
    private static final int JOINED = 0x7C;
    private static final int REPLY_BYTES = 0x7B;
    private static final int FORMER_KEY = 0x75;

    private static final int VALUE = 1;
    private static final int WRITTEN = 2;
    private static final int CONDITION_FAILED = 3;
    private static final int FAILED = 4;
    private static final int DECIDED_VALUE = 5;
    private static final int RESULT = 6;
    private static final int RAN = 7;
    private static final int EXPLAINED = 8;
    private static final int ANSWERED = 9;
    private static final int PARTICIPATED = 10;
    private static final int NO_ROOM = 11;
    private static final int ANSWERED_WITH_USES = 20;
    private static final int LIBRARIES_OF_LINK = 30;

    /** Up to this size, a fingerprint covers the text of each call, so that receipts from below level 18 match. */
    private static final int MAX_HASHED_REPEATS_BYTES = 1 << 20;

    private RequestCodec() {}

    public static void write(ClientRequest request, WireWriter out) {
        request.key().write(out);
        request.levels().write(out);
        out.putVar(request.timeoutMs());
        writeContext(request.context(), request.contextHlc(), out);
        RequestId id = request.id();
        if (id != null) {
            id.write(out.putByte(ID));
        }
        if (request.explain()) {
            out.putByte(EXPLAIN);
        }
        if (request.connection() != 0) {
            out.putByte(CONNECTION).putInt(request.connection());
        }
        if (request.isJoined()) {
            out.putByte(JOINED);
        }
        if (request.replyBytes() != 0) {
            out.putByte(REPLY_BYTES).putVar(request.replyBytes());
        }
        Key formerKey = request.formerKey();
        if (formerKey != null) {
            formerKey.write(out.putByte(FORMER_KEY));
        }
        writeOperation(request.operation(), RESULT_ONLY, out);
    }

    /**
     * A hash of what the request does. It leaves out what may differ in a retry: levels, timeout, the context, the
     * user's rights, what {@code WATCH} saw, and the key to which it was routed.
     */
    public static long fingerprint(ClientRequest request) {
        WireWriter out = new WireWriter();
        request.keyOfReceipt().write(out);
        Operation essence = essence(request.operation());
        if (essence instanceof Operation.Program program
                && SharedTexts.repeatedBytes(program.steps()) <= MAX_HASHED_REPEATS_BYTES) {
            writeProgram(program, null, out.putByte(PROGRAM));
        } else {
            writeOperation(essence, RESULT_ONLY, out);
        }
        return RequestId.hash(out).getLong();
    }

    private static Operation essence(Operation operation) {
        if (operation instanceof Operation.Program program) {
            List<Step> steps = program.steps().stream()
                    .map(step -> new Step(step.key(), essence(step.operation())))
                    .toList();
            return new Operation.Program(steps, List.of(), program.onUnmet());
        }
        Uploaded large = Uploaded.of(operation);
        if (large != null) {
            return large.withId(0).in(operation);
        }
        return operation instanceof Operation.Call call
                ? new Operation.Call(call.words(), List.of(), false, Grant.ALL)
                : operation;
    }

    private static void writeOperation(Operation operation, int mark, WireWriter out) {
        switch (operation) {
            case Operation.Read _ -> out.putByte(READ);
            case Operation.Put put -> {
                out.putByte(PUT | mark).putByte(put.kind().code()).putText(put.contentType());
                writeExpiry(put.expiry(), out);
                writeCondition(put.condition(), out);
                out.putBytes(put.value());
            }
            case Operation.Delete delete -> writeCondition(delete.condition(), out.putByte(DELETE | mark));
            case Operation.Expire expire -> {
                out.putByte(EXPIRE | mark);
                writeExpiry(expire.expiry(), out);
                writeCondition(expire.condition(), out);
                expire.rule().write(out);
            }
            case Operation.Add(long amount) -> out.putByte(ADD | mark).putLong(amount);
            case Operation.Append(byte[] tail) -> out.putByte(APPEND | mark).putBytes(tail);
            case Operation.WithPrevious(Operation.Write write) -> writeOperation(write, 0, out);
            case Operation.Call call -> CallCodec.write(call, null, out.putByte(CALL));
            case Operation.Program program -> writeProgram(program, new SharedTexts(), out.putByte(PROGRAM));
            case Operation.Participate(var message) -> TransactionCodec.write(message, out.putByte(PARTICIPATE));
        }
    }

    private static void writeProgram(Operation.Program program, @Nullable SharedTexts texts, WireWriter out) {
        out.putVar(program.steps().size());
        for (Step step : program.steps()) {
            step.key().write(out);
            if (step.operation() instanceof Operation.Call call) {
                CallCodec.write(call, texts, out.putByte(CALL));
            } else {
                writeOperation(step.operation(), RESULT_ONLY, out);
            }
        }
        out.putVar(program.watched().size());
        for (Watched watched : program.watched()) {
            watched.key().write(out);
            out.putLong(watched.digest()).putByte(watched.wasLive() ? 1 : 0).putVar(watched.sinceMs());
        }
        out.putEnum(program.onUnmet());
    }

    public static ClientRequest readRequest(WireReader in) {
        Key key = Key.read(in);
        Levels levels = Levels.read(in);
        int timeoutMs = (int) in.getVar();
        Version context = in.getByte() == 0 ? null : Version.read(in);
        long contextHlc = in.getLong();
        int tag = in.getByte();
        RequestId id = tag == ID ? RequestId.read(in) : null;
        tag = id == null ? tag : in.getByte();
        boolean explain = tag == EXPLAIN;
        tag = explain ? in.getByte() : tag;
        int connection = tag == CONNECTION ? in.getInt() : 0;
        tag = tag == CONNECTION ? in.getByte() : tag;
        var use = tag == JOINED ? ClientRequest.Use.JOINED : ClientRequest.Use.PLAIN;
        tag = tag == JOINED ? in.getByte() : tag;
        long replyBytes = tag == REPLY_BYTES ? in.getVar() : 0;
        tag = tag == REPLY_BYTES ? in.getByte() : tag;
        Key formerKey = tag == FORMER_KEY ? Key.read(in) : null;
        tag = tag == FORMER_KEY ? in.getByte() : tag;
        Operation operation = tag == PROGRAM ? readProgram(in) : readOperation(tag, in);
        return new ClientRequest(
                key,
                operation,
                levels,
                context,
                contextHlc,
                timeoutMs,
                id,
                explain,
                connection,
                use,
                replyBytes,
                formerKey,
                null);
    }

    private static Operation.Program readProgram(WireReader in) {
        var texts = new SharedTexts();
        List<Step> steps = new ArrayList<>();
        for (int left = in.getCount(4); left > 0; left--) {
            Key key = Key.read(in);
            int tag = in.getByte();
            Operation operation = tag == CALL ? CallCodec.read(in, texts) : readOperation(tag, in);
            // One object fewer for each step of a large transaction.
            boolean isNamed = operation instanceof Operation.Call call
                    && !call.keys().isEmpty()
                    && call.keys().getFirst().equals(key);
            steps.add(new Step(isNamed ? ((Operation.Call) operation).keys().getFirst() : key, operation));
        }
        List<Watched> watched =
                in.getList(4, _ -> new Watched(Key.read(in), in.getLong(), in.getByte() != 0, in.getVar()));
        return new Operation.Program(steps, watched, in.getEnum(Operation.Program.OnUnmet.values()));
    }

    private static Operation readOperation(int tag, WireReader in) {
        if (tag == READ) {
            return new Operation.Read();
        }
        if (tag == CALL) {
            return CallCodec.read(in, new SharedTexts());
        }
        if (tag == PARTICIPATE) {
            return new Operation.Participate(TransactionCodec.readMessage(in));
        }
        Operation.Write write = readWrite(tag & ~RESULT_ONLY, in);
        return (tag & RESULT_ONLY) == 0 ? new Operation.WithPrevious(write) : write;
    }

    private static Operation.Write readWrite(int tag, WireReader in) {
        return switch (tag) {
            case PUT -> {
                Kind kind = Kind.of(in.getByte());
                String contentType = in.getText();
                Expiry expiry = readExpiry(in);
                Condition condition = readCondition(in);
                yield new Operation.Put(kind, contentType, in.getBytes(), expiry, condition);
            }
            case DELETE -> new Operation.Delete(readCondition(in));
            case EXPIRE -> {
                Expiry expiry = readExpiry(in);
                Condition condition = readCondition(in);
                yield new Operation.Expire(expiry, condition, ExpiryRule.read(in));
            }
            case ADD -> new Operation.Add(in.getLong());
            case APPEND -> new Operation.Append(in.getBytes());
            default -> throw new MalformedException("operation " + tag);
        };
    }

    public static void write(ClientReply reply, WireWriter out) {
        Explanation explanation = reply.explanation();
        if (explanation != null) {
            explanation.write(out.putByte(EXPLAINED));
        }
        writeUnexplained(reply, out);
    }

    private static void writeUnexplained(ClientReply reply, WireWriter out) {
        switch (reply) {
            case ClientReply.Value value -> writeValue(value, out);
            case ClientReply.Written written -> writeWritten(written, out);
            case ClientReply.Answered answered -> writeAnswered(answered, out);
            case ClientReply.Participated(var answer, var achieved) ->
                writeAchieved(achieved, TransactionCodec.write(answer, out.putByte(PARTICIPATED)));
            case ClientReply.Ran ran -> {
                out.putByte(RAN).putEnum(ran.end()).putList(ran.steps(), step -> writeUnexplained(step, out));
                writeAchieved(ran.achieved(), out.putVar(ran.failedStep() + 1L));
            }
            case ClientReply.ConditionFailed failed -> {
                out.putByte(CONDITION_FAILED).putBytes(failed.object().encode()).putLong(failed.nowHlcMs());
                writeAchieved(failed.achieved(), out);
            }
            case ClientReply.Failed failed
            when failed.neededBytes() > 0 -> out.putByte(NO_ROOM).putVar(failed.neededBytes());
            case ClientReply.Failed failed ->
                out.putByte(FAILED)
                        .putEnum(failed.code())
                        .putEnum(failed.outcome())
                        .putText(failed.detail())
                        .putVar(failed.retryAfterMs());
        }
    }

    private static void writeAnswered(ClientReply.Answered answered, WireWriter out) {
        Answer.write(answered.answer(), out.putByte(answered.uses().isEmpty() ? ANSWERED : ANSWERED_WITH_USES));
        writeAchieved(answered.achieved(), out.putVar(answered.revision()));
        if (!answered.uses().isEmpty()) {
            out.putList(answered.uses(), use -> use.write(out));
        }
    }

    private static void writeValue(ClientReply.Value value, WireWriter out) {
        byte[] object = value.object().encode();
        if (out.shares(object.length) && holdsLibraries(value.object())) {
            writeAchieved(
                    value.achieved(),
                    out.putByte(LIBRARIES_OF_LINK).putShared(object).putLong(value.nowHlcMs()));
            out.putLong(value.decidedHlc());
            return;
        }
        out.putByte(value.decidedHlc() == 0 ? VALUE : DECIDED_VALUE);
        writeAchieved(value.achieved(), out.putBytes(object).putLong(value.nowHlcMs()));
        if (value.decidedHlc() != 0) {
            out.putLong(value.decidedHlc());
        }
    }

    private static boolean holdsLibraries(KvObject object) {
        Sibling latest = object.latest();
        return latest != null && latest.contentType().equals(Library.CONTENT_TYPE);
    }

    private static void writeWritten(ClientReply.Written written, WireWriter out) {
        KvObject before = written.before();
        written.context().write(out.putByte(before == null ? RESULT : WRITTEN));
        out.putLong(written.contextHlc()).putLong(written.digest());
        if (before == null) {
            written.result().write(out);
        } else {
            out.putBytes(before.encode());
        }
        writeAchieved(written.achieved(), out.putLong(written.nowHlcMs()));
    }

    private static ClientReply readWritten(int tag, WireReader in) {
        Version context = Version.read(in);
        long contextHlc = in.getLong();
        long digest = in.getLong();
        KvObject before = tag == WRITTEN ? KvObject.decode(in.getBytes()) : null;
        Result result = before == null ? Result.read(in) : Result.NOTHING;
        return new ClientReply.Written(context, contextHlc, digest, result, in.getLong(), readAchieved(in), before);
    }

    public static ClientReply readReply(WireReader in) {
        int tag = in.getByte();
        if (tag != EXPLAINED) {
            return readUnexplained(tag, in);
        }
        Explanation explanation = Explanation.read(in);
        return readUnexplained(in.getByte(), in).explainedBy(explanation);
    }

    private static ClientReply readUnexplained(int tag, WireReader in) {
        if (tag != RAN) {
            return readReply(tag, in);
        }
        ClientReply.Ran.End end = in.getEnum(ClientReply.Ran.End.values());
        List<ClientReply> steps = in.getList(4, _ -> readReply(in.getByte(), in));
        return new ClientReply.Ran(end, steps, (int) in.getVar() - 1, readAchieved(in));
    }

    private static ClientReply readReply(int tag, WireReader in) {
        return switch (tag) {
            case VALUE, DECIDED_VALUE, LIBRARIES_OF_LINK -> {
                KvObject object = KvObject.decode(tag == LIBRARIES_OF_LINK ? in.getShared() : in.getBytes());
                long nowHlcMs = in.getLong();
                yield new ClientReply.Value(object, nowHlcMs, readAchieved(in), tag == VALUE ? 0 : in.getLong());
            }
            case ANSWERED -> new ClientReply.Answered(Answer.read(in), List.of(), in.getVar(), readAchieved(in));
            case ANSWERED_WITH_USES ->
                new ClientReply.Answered(
                        Answer.read(in), List.of(), in.getVar(), readAchieved(in), in.getList(1, KeyUse::read));
            case PARTICIPATED -> new ClientReply.Participated(TransactionCodec.readAnswer(in), readAchieved(in));
            case WRITTEN, RESULT -> readWritten(tag, in);
            case CONDITION_FAILED -> {
                KvObject object = KvObject.decode(in.getBytes());
                long nowHlcMs = in.getLong();
                yield new ClientReply.ConditionFailed(object, nowHlcMs, readAchieved(in));
            }
            case NO_ROOM -> ReplyLimit.NO_ROOM.needing(in.getVar());
            case FAILED -> {
                ErrorCode code = in.getEnum(ErrorCode.values());
                Outcome outcome = in.getEnum(Outcome.values());
                String detail = in.getText();
                yield new ClientReply.Failed(code, outcome, detail, (int) in.getVar());
            }
            default -> throw new MalformedException("reply " + tag);
        };
    }

    private static void writeContext(@Nullable Version context, long hlc, WireWriter out) {
        out.putByte(context == null ? 0 : 1);
        if (context != null) {
            context.write(out);
        }
        out.putLong(hlc);
    }

    private static void writeExpiry(Expiry expiry, WireWriter out) {
        switch (expiry) {
            case Expiry.Never() -> out.putByte(0);
            case Expiry.After(long ttlMs) -> out.putByte(1).putLong(ttlMs);
            case Expiry.At(long epochMs) -> out.putByte(2).putLong(epochMs);
            case Expiry.Keep() -> out.putByte(3);
        }
    }

    private static Expiry readExpiry(WireReader in) {
        int tag = in.getByte();
        return switch (tag) {
            case 0 -> Expiry.NEVER;
            case 1 -> new Expiry.After(in.getLong());
            case 2 -> new Expiry.At(in.getLong());
            case 3 -> new Expiry.Keep();
            default -> throw new MalformedException("expiry " + tag);
        };
    }

    private static void writeCondition(Condition condition, WireWriter out) {
        switch (condition) {
            case Condition.None() -> out.putByte(0);
            case Condition.Absent() -> out.putByte(1);
            case Condition.Present() -> out.putByte(2);
            case Condition.Matches(long digest) -> out.putByte(3).putLong(digest);
            case Condition.Evictable(long digest) -> out.putByte(4).putLong(digest);
        }
    }

    private static Condition readCondition(WireReader in) {
        int tag = in.getByte();
        return switch (tag) {
            case 0 -> Condition.NONE;
            case 1 -> new Condition.Absent();
            case 2 -> new Condition.Present();
            case 3 -> new Condition.Matches(in.getLong());
            case 4 -> new Condition.Evictable(in.getLong());
            default -> throw new MalformedException("condition " + tag);
        };
    }

    private static void writeAchieved(Achieved achieved, WireWriter out) {
        out.putByte(achieved.replicas())
                .putByte(achieved.zones())
                .putEnum(achieved.durability())
                .putEnum(achieved.repair())
                .putVar(achieved.epoch());
    }

    private static Achieved readAchieved(WireReader in) {
        int replicas = in.getByte();
        int zones = in.getByte();
        Durability durability = in.getEnum(Durability.values());
        Achieved.Repair repair = in.getEnum(Achieved.Repair.values());
        return new Achieved(replicas, zones, durability, in.getVar(), repair);
    }
}
