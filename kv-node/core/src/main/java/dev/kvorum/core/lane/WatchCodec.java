package dev.kvorum.core.lane;

import dev.kvorum.core.lane.WatchMessage.Accuracy;
import dev.kvorum.core.lane.WatchMessage.Changes;
import dev.kvorum.core.lane.WatchMessage.Clear;
import dev.kvorum.core.lane.WatchMessage.ClearSince;
import dev.kvorum.core.lane.WatchMessage.Cleared;
import dev.kvorum.core.lane.WatchMessage.Compare;
import dev.kvorum.core.lane.WatchMessage.Compared;
import dev.kvorum.core.lane.WatchMessage.Complete;
import dev.kvorum.core.lane.WatchMessage.CountKeys;
import dev.kvorum.core.lane.WatchMessage.CountReplicas;
import dev.kvorum.core.lane.WatchMessage.Counted;
import dev.kvorum.core.lane.WatchMessage.FindLogEnd;
import dev.kvorum.core.lane.WatchMessage.FindSharedLogEnd;
import dev.kvorum.core.lane.WatchMessage.Flush;
import dev.kvorum.core.lane.WatchMessage.FlushToList;
import dev.kvorum.core.lane.WatchMessage.Flushed;
import dev.kvorum.core.lane.WatchMessage.FromLeader;
import dev.kvorum.core.lane.WatchMessage.KeyChange;
import dev.kvorum.core.lane.WatchMessage.KeyCount;
import dev.kvorum.core.lane.WatchMessage.KeyState;
import dev.kvorum.core.lane.WatchMessage.KeysCounted;
import dev.kvorum.core.lane.WatchMessage.Lag;
import dev.kvorum.core.lane.WatchMessage.LogPosition;
import dev.kvorum.core.lane.WatchMessage.Logged;
import dev.kvorum.core.lane.WatchMessage.Marked;
import dev.kvorum.core.lane.WatchMessage.Names;
import dev.kvorum.core.lane.WatchMessage.NoStates;
import dev.kvorum.core.lane.WatchMessage.Poll;
import dev.kvorum.core.lane.WatchMessage.ReadLog;
import dev.kvorum.core.lane.WatchMessage.ReadStates;
import dev.kvorum.core.lane.WatchMessage.ReadView;
import dev.kvorum.core.lane.WatchMessage.Shown;
import dev.kvorum.core.lane.WatchMessage.States;
import dev.kvorum.core.lane.WatchMessage.StillCounting;
import dev.kvorum.core.lane.WatchMessage.ToLeader;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.view.ViewRead;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.View;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.BitSet;

/** The part of {@link ReplicationCodec} for a {@link WatchMessage}. A byte after the id tells which it is. */
final class WatchCodec {
    static final int KIND = 100;

    private static final int FLUSH = 0;
    private static final int POLL = 1;
    private static final int FLUSHED = 2;
    private static final int CHANGES = 3;
    private static final int UNANSWERED = 4;
    private static final int READ_STATES = 5;
    private static final int STATES = 6;
    private static final int NO_STATES = 7;
    private static final int COUNT_REPLICAS = 8;
    private static final int COUNTED = 9;
    private static final int COMPARE = 10;
    private static final int COMPARED = 11;
    private static final int COUNT_KEYS = 12;
    private static final int KEYS_COUNTED = 13;
    private static final int STILL_COUNTING = 14;
    private static final int FLUSH_TO_LIST = 15;
    private static final int COMPLETE = 16;
    private static final int FIND_LOG_END = 17;
    private static final int READ_LOG = 18;
    private static final int LOG_POSITION = 19;
    private static final int LOGGED = 20;
    private static final int CLEAR = 21;
    private static final int CLEAR_SINCE = 22;
    private static final int CLEARED = 23;
    private static final int MARKED = 24;
    private static final int FIND_SHARED_LOG_END = 25;
    private static final int READ_VIEW = 30;
    private static final int NAMES = 31;
    private static final int SHOWN = 32;

    private WatchCodec() {}

    static void write(WatchMessage message, WireWriter out) {
        out.putByte(KIND).putLong(message.id());
        switch (message) {
            case ToLeader asked -> writeQuestion(asked.question(), out);
            case FromLeader answered -> writeAnswer(answered.answer(), out);
            case ReadStates read ->
                writePoll(read.poll(), out.putByte(READ_STATES).putVar(read.epoch()));
            case States states -> writeStates(states, out.putByte(STATES));
            case NoStates _ -> out.putByte(NO_STATES);
            case Compare compare -> {
                compare.slots().write(out.putByte(COMPARE).putVar(compare.epoch()));
                out.putLong(compare.hash()).putEnum(compare.durability());
            }
            case Compared compared -> out.putByte(COMPARED).putByte(compared.isSame() ? 1 : 0);
        }
    }

    private static void writeQuestion(WatchMessage.Question question, WireWriter out) {
        switch (question) {
            case Flush flush -> flush.slots().write(out.putByte(FLUSH));
            case Poll poll -> writePoll(poll, out.putByte(POLL));
            case CountReplicas count -> {
                count.slots().write(out.putByte(COUNT_REPLICAS));
                out.putVar(count.wanted()).putEnum(count.durability()).putVar(count.weakAgeMs());
            }
            case FindLogEnd find -> {
                find.slots().write(out.putByte(FIND_LOG_END).putVar(find.bucket()));
                out.putByte(find.logsExpiries() ? 1 : 0);
            }
            case FindSharedLogEnd find -> {
                find.slots().write(out.putByte(FIND_SHARED_LOG_END).putVar(find.bucket()));
                out.putBytes(find.logged().toByteArray())
                        .putBytes(find.expiring().toByteArray());
            }
            case ReadLog read -> {
                read.slots().write(out.putByte(READ_LOG).putVar(read.bucket()));
                writePosition(read.after(), out).putEnum(read.lag());
            }
            case CountKeys count -> {
                count.slots().write(out.putByte(COUNT_KEYS));
                out.putVar(count.bucket()).putEnum(count.accuracy()).putVar(count.sinceMs());
            }
            case FlushToList flush -> {
                flush.slots().write(out.putByte(FLUSH_TO_LIST));
                out.putVar(flush.bucket());
            }
            case ReadView read -> {
                read.part().write(read.view().write(out.putByte(READ_VIEW)));
                read.read().write(out);
            }
            case Clear clear -> {
                clear.slots().write(out.putByte(CLEAR));
                writeSince(clear.since(), out.putVar(clear.bucket()));
            }
        }
    }

    private static void writeAnswer(WatchMessage.Answer answer, WireWriter out) {
        switch (answer) {
            case Flushed flushed -> out.putByte(FLUSHED).putLong(flushed.time());
            case Changes changes -> {
                RepairCodec.writeObjects(changes.objects(), out.putByte(CHANGES));
                writeBookmark(changes.next(), out);
                out.putEnum(changes.lag());
            }
            case Unanswered why -> out.putByte(UNANSWERED).putEnum(why);
            case Counted counted -> out.putByte(COUNTED).putVar(counted.replicas());
            case LogPosition position -> writePosition(position, out.putByte(LOG_POSITION));
            case Logged logged -> out.putByte(LOGGED).putList(logged.changes(), change -> writeChange(change, out));
            case KeysCounted counted ->
                out.putByte(KEYS_COUNTED).putList(counted.databases(), count -> writeCount(count, out));
            case StillCounting still -> out.putByte(STILL_COUNTING).putVar(still.sinceMs());
            case Complete complete -> writeComplete(complete, out.putByte(COMPLETE));
            case Marked marked -> writeMarked(marked, out.putByte(MARKED));
            case ClearSince since -> writeSince(since, out.putByte(CLEAR_SINCE));
            case Names names -> {
                out.putByte(NAMES).putList(names.keys(), key -> key.write(out));
                RepairCodec.writeKey(names.next(), out);
            }
            case Shown shown -> RepairCodec.writeObjects(shown.objects(), out.putByte(SHOWN));
            case Cleared _ -> out.putByte(CLEARED);
        }
    }

    static WatchMessage read(long id, WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case FLUSH -> new ToLeader(id, new Flush(SlotRange.read(in)));
            case POLL -> new ToLeader(id, readPoll(in));
            case FLUSHED -> new FromLeader(id, new Flushed(in.getLong()));
            case CHANGES ->
                new FromLeader(
                        id, new Changes(RepairCodec.readObjects(in), readBookmark(in), in.getEnum(Lag.values())));
            case UNANSWERED -> new FromLeader(id, in.getEnum(Unanswered.values()));
            case READ_STATES -> new ReadStates(id, in.getVar(), readPoll(in));
            case STATES ->
                new States(id, in.getList(Long.BYTES, _ -> readState(in)), RepairCodec.readKey(in), in.getVar());
            case NO_STATES -> new NoStates(id);
            case COUNT_REPLICAS -> new ToLeader(id, readCountReplicas(in));
            case COUNTED -> new FromLeader(id, new Counted((int) in.getVar()));
            case FIND_LOG_END ->
                new ToLeader(id, new FindLogEnd((int) in.getVar(), SlotRange.read(in), in.getByte() == 1));
            case FIND_SHARED_LOG_END -> new ToLeader(id, readFindShared(in));
            case READ_LOG -> new ToLeader(id, readReadLog(in));
            case LOG_POSITION -> new FromLeader(id, readPosition(in));
            case LOGGED ->
                new FromLeader(id, new Logged(in.getList(Long.BYTES, _ -> new KeyChange(Key.read(in), in.getLong()))));
            case COMPARE ->
                new Compare(id, in.getVar(), SlotRange.read(in), in.getLong(), in.getEnum(Durability.values()));
            case COMPARED -> new Compared(id, in.getByte() == 1);
            case COUNT_KEYS ->
                new ToLeader(
                        id,
                        new CountKeys(
                                SlotRange.read(in), (int) in.getVar(), in.getEnum(Accuracy.values()), in.getVar()));
            case KEYS_COUNTED -> new FromLeader(id, new KeysCounted(in.getList(5, WatchCodec::readCount)));
            case STILL_COUNTING -> new FromLeader(id, new StillCounting(in.getVar()));
            case FLUSH_TO_LIST -> new ToLeader(id, new FlushToList(SlotRange.read(in), (int) in.getVar()));
            case COMPLETE -> new FromLeader(id, readComplete(in));
            case MARKED -> new FromLeader(id, new Marked(in.getLong(), in.getByte() == 0 ? null : readComplete(in)));
            case CLEAR -> new ToLeader(id, new Clear(SlotRange.read(in), (int) in.getVar(), readSince(in)));
            case CLEAR_SINCE -> new FromLeader(id, readSince(in));
            case READ_VIEW -> new ToLeader(id, new ReadView(AttemptId.read(in), View.Part.read(in), ViewRead.read(in)));
            case NAMES -> new FromLeader(id, new Names(in.getList(2, Key::read), RepairCodec.readKey(in)));
            case SHOWN -> new FromLeader(id, new Shown(RepairCodec.readObjects(in)));
            case CLEARED -> new FromLeader(id, new Cleared());
            default -> throw new MalformedException("unknown kind of watch message " + kind);
        };
    }

    private static CountReplicas readCountReplicas(WireReader in) {
        return new CountReplicas(SlotRange.read(in), (int) in.getVar(), in.getEnum(Durability.values()), in.getVar());
    }

    private static void writeComplete(Complete complete, WireWriter out) {
        complete.leader().write(out);
        out.putVar(complete.epoch());
    }

    private static Complete readComplete(WireReader in) {
        return new Complete(NodeId.read(in), in.getVar());
    }

    private static void writeMarked(Marked marked, WireWriter out) {
        Complete complete = marked.complete();
        out.putLong(marked.mark()).putByte(complete == null ? 0 : 1);
        if (complete != null) {
            writeComplete(complete, out);
        }
    }

    private static void writeSince(ClearSince since, WireWriter out) {
        since.term().write(out).putLong(since.time());
    }

    private static ClearSince readSince(WireReader in) {
        return new ClearSince(Term.read(in), in.getLong());
    }

    private static void writeCount(KeyCount count, WireWriter out) {
        out.putByte(count.database()).putVar(count.slots());
        out.putVar(count.keys()).putVar(count.expiring()).putVar(count.meanTtlMs());
    }

    private static KeyCount readCount(WireReader in) {
        return new KeyCount(in.getByte(), (int) in.getVar(), in.getVar(), in.getVar(), in.getVar());
    }

    private static WireWriter writePosition(LogPosition position, WireWriter out) {
        return out.putLong(position.session()).putLong(position.logId()).putVar(position.offset());
    }

    private static ReadLog readReadLog(WireReader in) {
        return new ReadLog((int) in.getVar(), SlotRange.read(in), readPosition(in), in.getEnum(Lag.values()));
    }

    private static FindSharedLogEnd readFindShared(WireReader in) {
        return new FindSharedLogEnd((int) in.getVar(), SlotRange.read(in), readBuckets(in), readBuckets(in));
    }

    private static BitSet readBuckets(WireReader in) {
        return BitSet.valueOf(in.getBytes()).get(0, Key.BUCKETS);
    }

    private static LogPosition readPosition(WireReader in) {
        return new LogPosition(in.getLong(), in.getLong(), in.getVar());
    }

    private static void writeChange(KeyChange change, WireWriter out) {
        change.key().write(out);
        out.putLong(change.revision());
    }

    private static void writePoll(Poll poll, WireWriter out) {
        poll.selection().write(out);
        writeBookmark(poll.bookmark(), out);
        out.putVar(poll.pageBytes()).putEnum(poll.lag());
    }

    private static Poll readPoll(WireReader in) {
        return new Poll(Selection.read(in), readBookmark(in), (int) in.getVar(), in.getEnum(Lag.values()));
    }

    private static void writeBookmark(Bookmark bookmark, WireWriter out) {
        Bookmark.Scanning scan = bookmark.scan();
        out.putLong(bookmark.after()).putLong(bookmark.cursor()).putLong(bookmark.feedId());
        out.putByte(scan == null ? 0 : 1);
        if (scan != null) {
            RepairCodec.writeKey(scan.reached(), out.putLong(scan.flushed()).putLong(scan.cursor()));
        }
    }

    private static Bookmark readBookmark(WireReader in) {
        return new Bookmark(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getByte() == 0 ? null : new Bookmark.Scanning(in.getLong(), in.getLong(), RepairCodec.readKey(in)));
    }

    private static void writeStates(States states, WireWriter out) {
        out.putVar(states.keys().size());
        for (KeyState state : states.keys()) {
            state.key().write(out);
            ReplicationCodec.writeObject(
                    state.object(), out.putLong(state.revision()).putVar(state.expiresAtMs()));
        }
        RepairCodec.writeKey(states.reached(), out);
        out.putVar(states.horizonMs());
    }

    private static KeyState readState(WireReader in) {
        return new KeyState(Key.read(in), in.getLong(), in.getVar(), ReplicationCodec.readObject(in));
    }
}
