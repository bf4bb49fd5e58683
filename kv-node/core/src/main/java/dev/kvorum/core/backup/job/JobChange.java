package dev.kvorum.core.backup.job;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/** A change of {@link Jobs}. One that comes twice or too late changes nothing that matters. */
public sealed interface JobChange {
    /** Adds a job, unless there is one of this kind and name. */
    record Ask(String id, JobOrder order, long atMs) implements JobChange {}

    /**
     * Lets the next job begin.
     *
     * @param basis {@link Jobs#ended} before the store was listed. Otherwise an old listing could miss a backup
     * @param ranges ignored for a backup, which takes those of the shards
     */
    record Open(String id, long basis, Subject subject, List<SlotRange> ranges, long atMs) implements JobChange {
        public Open {
            ranges = List.copyOf(ranges);
        }
    }

    /** These ranges are done; the first report of each counts. Without any, it says that a node is advancing. */
    record Report(String id, List<RangeReport> ranges) implements JobChange {
        public Report {
            ranges = List.copyOf(ranges);
        }
    }

    /** Names what holds the job up. */
    record Complain(String id, Setback setback) implements JobChange {}

    /** Ends a job whose ranges are all done, and condemns the backups with these ids. */
    record Close(String id, List<String> expired, long atMs) implements JobChange {
        public Close {
            expired = List.copyOf(expired);
        }
    }

    /** Ends a job as failed. */
    record Fail(String id, Setback setback, long atMs) implements JobChange {}

    /** These condemned backups are gone from the store. */
    record Forget(List<String> ids) implements JobChange {
        public Forget {
            ids = List.copyOf(ids);
        }
    }

    default void write(WireWriter out) {
        switch (this) {
            case Ask(var id, var order, long atMs) -> {
                order.write(out.putByte(0).putText(id));
                out.putVar(atMs);
            }
            case Open(var id, long basis, var subject, var ranges, long atMs) -> {
                subject.write(out.putByte(1).putText(id).putVar(basis));
                Jobs.write(ranges, SlotRange::write, out).putVar(atMs);
            }
            case Report(var id, var done) ->
                Jobs.write(done, RangeReport::write, out.putByte(2).putText(id));
            case Complain(var id, var why) -> why.write(out.putByte(3).putText(id));
            case Close(var id, var expired, long atMs) ->
                Jobs.writeIds(expired, out.putByte(4).putText(id)).putVar(atMs);
            case Fail(var id, var why, long atMs) -> {
                why.write(out.putByte(5).putText(id));
                out.putVar(atMs);
            }
            case Forget(var ids) -> Jobs.writeIds(ids, out.putByte(6));
        }
    }

    static JobChange read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 0 -> new Ask(in.getText(), JobOrder.read(in), in.getVar());
            case 1 ->
                new Open(
                        in.getText(),
                        in.getVar(),
                        Subject.read(in),
                        Bootstrap.readList(in, 4, SlotRange::read),
                        in.getVar());
            case 2 -> new Report(in.getText(), Bootstrap.readList(in, 6, RangeReport::read));
            case 3 -> new Complain(in.getText(), Setback.read(in));
            case 4 -> new Close(in.getText(), Jobs.readIds(in), in.getVar());
            case 5 -> new Fail(in.getText(), Setback.read(in), in.getVar());
            case 6 -> new Forget(Jobs.readIds(in));
            default -> throw new MalformedException("unknown change of jobs " + kind);
        };
    }
}
