package dev.kvorum.core.request;

import dev.kvorum.core.request.TransactionAnswer.DatabaseLocked;
import dev.kvorum.core.request.TransactionAnswer.Done;
import dev.kvorum.core.request.TransactionAnswer.Listed;
import dev.kvorum.core.request.TransactionAnswer.Locked;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage.Abort;
import dev.kvorum.core.request.TransactionMessage.Ask;
import dev.kvorum.core.request.TransactionMessage.Commit;
import dev.kvorum.core.request.TransactionMessage.ListKeys;
import dev.kvorum.core.request.TransactionMessage.Lock;
import dev.kvorum.core.request.TransactionMessage.LockDatabase;
import dev.kvorum.core.request.TransactionMessage.Prepare;
import dev.kvorum.core.request.TransactionMessage.Survey;
import dev.kvorum.core.request.TransactionMessage.WritePages;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/** The part of {@link RequestCodec} for the messages of transactions across slots. */
final class TransactionCodec {

    private static final int LOCK = 1;
    private static final int PREPARE = 2;
    private static final int COMMIT = 3;
    private static final int ABORT = 4;
    private static final int ASK = 5;
    private static final int LIST_KEYS = 6;
    private static final int WRITE_PAGES = 7;
    private static final int COMMIT_IN_INTERVAL = 8;
    private static final int SURVEY = 9;
    private static final int LOCK_DATABASE = 10;

    private static final int LOCKED = 1;
    private static final int DONE = 2;
    private static final int STATUS = 3;
    private static final int LISTED = 4;
    private static final int DONE_IN_INTERVAL = 5;
    private static final int DATABASE_LOCKED = 6;

    private TransactionCodec() {}

    static void write(TransactionMessage message, WireWriter out) {
        message.attempt().write(out);
        switch (message) {
            case Lock lock -> writeLock(lock, out.putByte(LOCK));
            case ListKeys list -> {
                writeLock(list.lock(), out.putByte(LIST_KEYS));
                list.filter().write(out);
                writeOptional(list.from(), out.putLong(list.time()));
            }
            case Survey survey -> {
                writeLock(survey.lock(), out.putByte(SURVEY));
                out.putVar(survey.bucket()).putEnum(survey.command());
            }
            case LockDatabase whole -> {
                writeLock(whole.lock(), out.putByte(LOCK_DATABASE));
                out.putVar(whole.bucket()).putEnum(whole.command()).putVar(whole.readers());
            }
            case Prepare prepare -> {
                out.putByte(PREPARE).putLong(prepare.stamp()).putLong(prepare.time());
                prepare.growth().write(out);
                out.putByte(prepare.keepsOwnSlot() ? 1 : 0);
                Changes.write(prepare.changes(), out);
            }
            case WritePages write ->
                Changes.write(write.objects(), out.putByte(WRITE_PAGES).putLong(write.stamp()));
            case Commit commit when commit.interval() == 0 -> out.putByte(COMMIT);
            case Commit(var _, long interval, boolean isAdopted) ->
                out.putByte(COMMIT_IN_INTERVAL).putVar(interval).putByte(isAdopted ? 1 : 0);
            case Abort _ -> out.putByte(ABORT);
            case Ask _ -> out.putByte(ASK);
        }
    }

    static TransactionMessage readMessage(WireReader in) {
        AttemptId attempt = AttemptId.read(in);
        int tag = in.getByte();
        return switch (tag) {
            case LOCK -> readLock(attempt, in);
            case LIST_KEYS -> new ListKeys(readLock(attempt, in), KeyFilter.read(in), in.getLong(), readOptional(in));
            case SURVEY -> new Survey(readLock(attempt, in), (int) in.getVar(), in.getEnum(WholeCommand.values()));
            case LOCK_DATABASE ->
                new LockDatabase(
                        readLock(attempt, in), (int) in.getVar(), in.getEnum(WholeCommand.values()), (int) in.getVar());
            case PREPARE ->
                new Prepare(attempt, in.getLong(), in.getLong(), Growth.read(in), in.getByte() != 0, Changes.read(in));
            case WRITE_PAGES -> new WritePages(attempt, in.getLong(), Changes.read(in));
            case COMMIT -> new Commit(attempt, 0, false);
            case COMMIT_IN_INTERVAL -> new Commit(attempt, in.getVar(), in.getByte() != 0);
            case ABORT -> new Abort(attempt);
            case ASK -> new Ask(attempt);
            default -> throw new MalformedException("transaction message " + tag);
        };
    }

    static WireWriter write(TransactionAnswer answer, WireWriter out) {
        switch (answer) {
            case Locked locked -> writeLocked(locked, out.putByte(LOCKED));
            case Listed listed -> {
                writeLocked(listed.locked(), out.putByte(LISTED));
                out.putList(listed.keys(), each -> {
                    each.key().write(out);
                    out.putEnum(each.kind()).putLong(each.endMs());
                });
                out.putLong(listed.count()).putLong(listed.skipped()).putLong(listed.steps());
                writeOptional(listed.next(), out);
            }
            case DatabaseLocked whole -> {
                writeLocked(whole.locked(), out.putByte(DATABASE_LOCKED));
                whole.leader().write(out);
                out.putLong(whole.keys());
            }
            case Done(SlotRange slots, long interval) when interval == 0 -> slots.write(out.putByte(DONE));
            case Done(SlotRange slots, long interval) -> {
                slots.write(out.putByte(DONE_IN_INTERVAL));
                out.putVar(interval);
            }
            case Status status -> out.putByte(STATUS).putEnum(status);
        }
        return out;
    }

    static TransactionAnswer readAnswer(WireReader in) {
        int tag = in.getByte();
        return switch (tag) {
            case LOCKED -> readLocked(in);
            case LISTED ->
                new Listed(
                        readLocked(in),
                        in.getList(3, TransactionCodec::readListedKey),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        readOptional(in));
            case DATABASE_LOCKED -> new DatabaseLocked(readLocked(in), NodeId.read(in), in.getLong());
            case DONE -> new Done(SlotRange.read(in));
            case DONE_IN_INTERVAL -> new Done(SlotRange.read(in), in.getVar());
            case STATUS -> in.getEnum(Status.values());
            default -> throw new MalformedException("transaction answer " + tag);
        };
    }

    private static void writeLock(Lock lock, WireWriter out) {
        lock.slots().write(out);
        out.putLong(lock.stamp()).putLong(lock.ageMs());
        out.putVar((long) lock.withheld() << 1 | (lock.isShared() ? 1 : 0));
        out.putList(lock.keys(), key -> key.write(out));
    }

    private static Lock readLock(AttemptId attempt, WireReader in) {
        SlotRange slots = SlotRange.read(in);
        long stamp = in.getLong();
        long ageMs = in.getLong();
        long flags = in.getVar();
        return new Lock(attempt, slots, stamp, ageMs, (flags & 1) != 0, in.getList(2, Key::read), (int) (flags >> 1));
    }

    private static void writeLocked(Locked locked, WireWriter out) {
        out.putLong(locked.stamp()).putLong(locked.time()).putLong(locked.horizonMs());
        out.putList(locked.objects(), object -> out.putBytes(object.encode()));
    }

    private static Locked readLocked(WireReader in) {
        return new Locked(in.getLong(), in.getLong(), in.getLong(), in.getList(1, Changes::readObject));
    }

    private static ListedKey readListedKey(WireReader in) {
        return new ListedKey(Key.read(in), in.getEnum(Kind.values()), in.getLong());
    }

    private static void writeOptional(@Nullable Key key, WireWriter out) {
        out.putByte(key == null ? 0 : 1);
        if (key != null) {
            key.write(out);
        }
    }

    private static @Nullable Key readOptional(WireReader in) {
        return in.getByte() == 0 ? null : Key.read(in);
    }
}
