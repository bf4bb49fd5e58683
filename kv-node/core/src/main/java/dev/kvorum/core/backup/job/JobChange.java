package dev.kvorum.core.backup.job;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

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

    /**
     * Creates the bucket into which a waiting restore writes, unless it exists. The job fails if that is refused. Needs
     * feature level 22.
     *
     * @param source the settings that the restored bucket has in the backup
     */
    record Declare(String id, BucketSettings source, long atMs) implements JobChange {}

    /**
     * These ranges are done; the first report of each counts. Without any, it says that a node is advancing.
     *
     * @param cut the {@link JointCut#number} under which they were begun
     */
    record Report(String id, int cut, List<RangeReport> ranges) implements JobChange {
        public Report {
            ranges = List.copyOf(ranges);
        }
    }

    /** This node's cuts of these shards have passed a stage of the joint cut with this number. */
    record Pass(String id, int cut, JointCut.Stage stage, NodeId node, SortedSet<Integer> shards) implements JobChange {
        public Pass {
            shards = Collections.unmodifiableSortedSet(new TreeSet<>(shards));
        }
    }

    /** Gives up all cuts because of this shard, unless the stage has ended, or the shard's range is done. */
    record Retake(String id, int cut, JointCut.Stage stage, int shard, String why, long atMs) implements JobChange {}

    /** Settles for a partial backup, if this joint cut is still catching up. */
    record Waive(String id, int cut) implements JobChange {}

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
                out.putList(ranges, each -> each.write(out)).putVar(atMs);
            }
            case Report(var id, int cut, var done) -> {
                out.putByte(cut == 0 ? 2 : 7).putText(id);
                (cut == 0 ? out : out.putInt(cut)).putList(done, each -> each.write(out));
            }
            case Complain(var id, var why) -> why.write(out.putByte(3).putText(id));
            case Close(var id, var expired, long atMs) ->
                out.putByte(4).putText(id).putList(expired, out::putText).putVar(atMs);
            case Fail(var id, var why, long atMs) -> {
                why.write(out.putByte(5).putText(id));
                out.putVar(atMs);
            }
            case Forget(var ids) -> out.putByte(6).putList(ids, out::putText);
            case Pass(var id, int cut, var stage, var node, var shards) -> {
                node.write(out.putByte(8).putText(id).putInt(cut).putEnum(stage));
                JointCut.writeShards(shards, out);
            }
            case Retake(var id, int cut, var stage, int shard, var why, long atMs) -> {
                out.putByte(9).putText(id).putInt(cut).putEnum(stage);
                out.putShort(shard).putText(why).putVar(atMs);
            }
            case Waive(var id, int cut) -> out.putByte(10).putText(id).putInt(cut);
            case Declare(var id, var source, long atMs) -> {
                source.write(out.putByte(11).putText(id));
                out.putVar(atMs);
            }
        }
    }

    static JobChange read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 0 -> new Ask(in.getText(), JobOrder.read(in), in.getVar());
            case 1 ->
                new Open(in.getText(), in.getVar(), Subject.read(in), in.getList(4, SlotRange::read), in.getVar());
            case 2 -> new Report(in.getText(), 0, in.getList(6, RangeReport::read));
            case 3 -> new Complain(in.getText(), Setback.read(in));
            case 4 -> new Close(in.getText(), in.getList(1, WireReader::getText), in.getVar());
            case 5 -> new Fail(in.getText(), Setback.read(in), in.getVar());
            case 6 -> new Forget(in.getList(1, WireReader::getText));
            case 7 -> new Report(in.getText(), in.getInt(), in.getList(6, RangeReport::read));
            case 8 -> new Pass(in.getText(), in.getInt(), readStage(in), NodeId.read(in), JointCut.readShards(in));
            case 9 -> new Retake(in.getText(), in.getInt(), readStage(in), in.getShort(), in.getText(), in.getVar());
            case 10 -> new Waive(in.getText(), in.getInt());
            case 11 -> new Declare(in.getText(), BucketSettings.read(in), in.getVar());
            default -> throw new MalformedException("unknown change of jobs " + kind);
        };
    }

    private static JointCut.Stage readStage(WireReader in) {
        return in.getEnum(JointCut.Stage.values());
    }
}
