package dev.kvorum.core.authority.command;

import dev.kvorum.core.access.User;
import dev.kvorum.core.authority.command.Command.AcceptLoss;
import dev.kvorum.core.authority.command.Command.AlterBucket;
import dev.kvorum.core.authority.command.Command.BarrierPassed;
import dev.kvorum.core.authority.command.Command.ChangeRing;
import dev.kvorum.core.authority.command.Command.ChooseVoters;
import dev.kvorum.core.authority.command.Command.DeclareBucket;
import dev.kvorum.core.authority.command.Command.DeclareLost;
import dev.kvorum.core.authority.command.Command.DeleteBucket;
import dev.kvorum.core.authority.command.Command.DeleteUser;
import dev.kvorum.core.authority.command.Command.Found;
import dev.kvorum.core.authority.command.Command.MoveHome;
import dev.kvorum.core.authority.command.Command.NewVolume;
import dev.kvorum.core.authority.command.Command.OpenSession;
import dev.kvorum.core.authority.command.Command.PutUser;
import dev.kvorum.core.authority.command.Command.RaiseFeatureLevel;
import dev.kvorum.core.authority.command.Command.Rebuilt;
import dev.kvorum.core.authority.command.Command.Recover;
import dev.kvorum.core.authority.command.Command.Register;
import dev.kvorum.core.authority.command.Command.Retire;
import dev.kvorum.core.authority.command.Command.SetSetting;
import dev.kvorum.core.authority.command.Command.SplitShards;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.ring.change.RingTarget;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.OptionalLong;

/** The binary form of commands: one byte for the kind, then the fields in order. A kind is never removed or reused. */
final class CommandCodec {

    private static final int FOUND = 1;
    private static final int REGISTER = 2;
    private static final int NEW_VOLUME = 3;
    private static final int BARRIER_PASSED = 4;
    private static final int DECLARE_LOST = 5;
    private static final int ACCEPT_LOSS = 6;
    private static final int RETIRE = 7;
    private static final int OPEN_SESSION = 8;
    private static final int DECLARE_BUCKET = 9;
    private static final int ALTER_BUCKET = 10;
    private static final int SET_SETTING = 11;
    private static final int RAISE_FEATURE_LEVEL = 12;
    private static final int CHOOSE_VOTERS = 13;
    private static final int RECOVER = 14;
    private static final int REBUILT = 15;
    private static final int CHANGE_RING = 16;
    private static final int SPLIT_SHARDS = 17;
    private static final int PUT_USER = 18;
    private static final int DELETE_USER = 19;
    private static final int MOVE_HOME = 20;
    private static final int CHANGE_JOBS = 21;
    private static final int DELETE_BUCKET = 22;
    private static final int PACE_MOVES = 23;
    private static final int NOTE_SILENT = 24;
    private static final int REPORTS = 25;
    private static final int CHANGE_THE_LOG = 26;
    private static final int CONFIGURE = 27;

    private static final int NO_PROOF = 0;
    private static final int COUNTER = 1;
    private static final int PLACE = 2;

    private static final long NO_OVERLAP = -1;

    private CommandCodec() {}

    static void write(Command command, WireWriter out) {
        switch (command) {
            case Found(Bootstrap document) -> document.write(out.putByte(FOUND));
            case Register(Start start) -> start.write(out.putByte(REGISTER));
            case NewVolume anew -> write(anew, out);
            case BarrierPassed passed -> writePassed(passed, out);
            case Rebuilt copied -> writeRebuilt(copied, out);
            case Command.Reports gathered -> write(gathered, out);
            case DeclareLost lost -> write(lost, out);
            case AcceptLoss loss -> write(loss, out);
            case Retire(NodeId node, VolumeId volume) -> write(node, volume, out.putByte(RETIRE));
            case OpenSession(String operator) -> out.putByte(OPEN_SESSION).putText(operator);
            case DeclareBucket(BucketSettings settings) -> settings.write(out.putByte(DECLARE_BUCKET));
            case AlterBucket(BucketSettings settings) -> settings.write(out.putByte(ALTER_BUCKET));
            case Command.Configure change -> write(change, out);
            case DeleteBucket(String id) -> out.putByte(DELETE_BUCKET).putText(id);
            case SetSetting set -> write(set, out);
            case RaiseFeatureLevel raise -> write(raise, out);
            case ChooseVoters choice -> write(choice.voters(), write(choice.from(), out.putByte(CHOOSE_VOTERS)));
            case Recover recovery -> write(recovery, out);
            case ChangeRing change -> write(change, out);
            case Command.NoteSilent(List<NodeId> nodes) -> write(nodes, out.putByte(NOTE_SILENT));
            case SplitShards(int shards) -> out.putByte(SPLIT_SHARDS).putVar(shards);
            case MoveHome move -> write(move, out);
            case Command.PaceMoves(String change, MovePace pace, NodeId node) ->
                node.write(out.putByte(PACE_MOVES).putText(change).putEnum(pace));
            case Command.ChangeJobs(JobChange change) -> change.write(out.putByte(CHANGE_JOBS));
            case Command.ChangeTheLog(LogChange change) -> change.write(out.putByte(CHANGE_THE_LOG));
            case PutUser put -> write(put, out);
            case DeleteUser(String name) -> out.putByte(DELETE_USER).putText(name);
        }
    }

    private static void write(Command.Reports gathered, WireWriter out) {
        out.putByte(REPORTS).putList(gathered.reports(), report -> write(report, out));
    }

    private static void write(Command.Configure change, WireWriter out) {
        RedisConfig.writeValues(change.values(), out.putByte(CONFIGURE).putVar(change.bucket()));
        out.putByte(change.isFromMemory() ? 1 : 0);
    }

    private static void write(RaiseFeatureLevel raise, WireWriter out) {
        out.putByte(RAISE_FEATURE_LEVEL).putVar(raise.level());
    }

    private static void write(DeclareLost lost, WireWriter out) {
        write(lost.node(), lost.volume(), out.putByte(DECLARE_LOST)).putEnum(lost.cause());
    }

    private static void write(Recover recovery, WireWriter out) {
        write(recovery.voters(), out.putByte(RECOVER).putVar(recovery.generation()));
    }

    private static void write(MoveHome move, WireWriter out) {
        move.home().write(out.putByte(MOVE_HOME).putVar(move.shard()).putVar(move.epoch()));
    }

    private static void write(AcceptLoss loss, WireWriter out) {
        out.putByte(ACCEPT_LOSS).putVar(loss.shard()).putVar(loss.epoch());
    }

    private static void write(PutUser put, WireWriter out) {
        put.user().write(out.putByte(PUT_USER));
        out.putLong(put.askedAtMs()).putLong(put.overlapMs().orElse(NO_OVERLAP));
    }

    private static void write(SetSetting set, WireWriter out) {
        out.putByte(SET_SETTING).putEnum(set.setting()).putVar(set.value());
    }

    private static void write(ChangeRing change, WireWriter out) {
        out.putByte(CHANGE_RING)
                .putText(change.id())
                .putText(change.supersedes())
                .putLong(change.askedAtMs());
        change.target().write(out);
        change.target().writeBusiest(out);
    }

    private static void write(NewVolume anew, WireWriter out) {
        anew.start().write(out.putByte(NEW_VOLUME));
        write(anew.proof(), out);
    }

    static Command read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case CHANGE_JOBS -> new Command.ChangeJobs(JobChange.read(in));
            case CHANGE_THE_LOG -> new Command.ChangeTheLog(LogChange.read(in));
            case CONFIGURE ->
                new Command.Configure(Texts.smallNumber(in), RedisConfig.readValues(in), in.getByte() == 1);
            default -> read(kind, in);
        };
    }

    private static Command read(int kind, WireReader in) {
        return switch (kind) {
            case FOUND -> new Found(Bootstrap.read(in));
            case REGISTER -> new Register(Start.read(in));
            case NEW_VOLUME -> new NewVolume(Start.read(in), readProof(in));
            case BARRIER_PASSED, REBUILT, PACE_MOVES -> readReport(kind, in);
            case REPORTS -> new Command.Reports(in.getList(NodeId.BYTES, each -> readReport(each.getByte(), each)));
            case DECLARE_LOST -> new DeclareLost(NodeId.read(in), VolumeId.read(in), in.getEnum(Cause.values()));
            case ACCEPT_LOSS -> new AcceptLoss(Texts.smallNumber(in), in.getVar());
            case RETIRE -> new Retire(NodeId.read(in), VolumeId.read(in));
            case OPEN_SESSION -> new OpenSession(Texts.read(in, Texts.MAX_NAME_BYTES));
            case DECLARE_BUCKET -> new DeclareBucket(BucketSettings.read(in));
            case ALTER_BUCKET -> new AlterBucket(BucketSettings.read(in));
            case DELETE_BUCKET -> new DeleteBucket(in.getText());
            case SET_SETTING -> new SetSetting(in.getEnum(ClusterSetting.values()), in.getVar());
            case RAISE_FEATURE_LEVEL -> new RaiseFeatureLevel(Texts.smallNumber(in));
            case CHOOSE_VOTERS -> new ChooseVoters(readNodes(in), readNodes(in));
            case CHANGE_RING ->
                new ChangeRing(
                        in.getText(),
                        in.getText(),
                        in.getLong(),
                        RingTarget.read(in).readBusiest(in));
            case NOTE_SILENT -> new Command.NoteSilent(readNodes(in));
            case SPLIT_SHARDS -> new SplitShards(Texts.smallNumber(in));
            case MOVE_HOME -> new MoveHome(Texts.smallNumber(in), in.getVar(), NodeId.read(in));
            case PUT_USER -> new PutUser(User.read(in), in.getLong(), overlap(in.getLong()));
            case DELETE_USER -> new DeleteUser(in.getText());
            case RECOVER -> new Recover(in.getVar(), readNodes(in));
            default -> throw new MalformedException("unknown command kind " + kind);
        };
    }

    private static Command.Report readReport(int kind, WireReader in) {
        return switch (kind) {
            case BARRIER_PASSED -> new BarrierPassed(NodeId.read(in), VolumeId.read(in), readShards(in));
            case REBUILT -> new Rebuilt(NodeId.read(in), VolumeId.read(in), readShards(in));
            case PACE_MOVES -> new Command.PaceMoves(in.getText(), in.getEnum(MovePace.values()), NodeId.read(in));
            default -> throw new MalformedException("unknown report kind " + kind);
        };
    }

    private static OptionalLong overlap(long ms) {
        return ms == NO_OVERLAP ? OptionalLong.empty() : OptionalLong.of(ms);
    }

    private static List<ShardEpoch> readShards(WireReader in) {
        return in.getList(2, ShardEpoch::read);
    }

    private static void writePassed(BarrierPassed passed, WireWriter out) {
        writeShards(passed.shards(), write(passed.node(), passed.volume(), out.putByte(BARRIER_PASSED)));
    }

    private static void writeRebuilt(Rebuilt copied, WireWriter out) {
        writeShards(copied.shards(), write(copied.node(), copied.volume(), out.putByte(REBUILT)));
    }

    private static void writeShards(List<ShardEpoch> shards, WireWriter out) {
        out.putList(shards, shard -> shard.write(out));
    }

    private static WireWriter write(NodeId node, VolumeId volume, WireWriter out) {
        node.write(out);
        volume.write(out);
        return out;
    }

    private static void write(Proof proof, WireWriter out) {
        switch (proof) {
            case Proof.None() -> out.putByte(NO_PROOF);
            case Proof.Counter(VolumeId former, long boot) -> {
                former.write(out.putByte(COUNTER));
                out.putVar(boot);
            }
            case Proof.Place(VolumeStart against) -> against.write(out.putByte(PLACE));
        }
    }

    private static Proof readProof(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case NO_PROOF -> new Proof.None();
            case COUNTER -> new Proof.Counter(VolumeId.read(in), in.getVar());
            case PLACE -> new Proof.Place(VolumeStart.read(in));
            default -> throw new MalformedException("unknown proof " + kind);
        };
    }

    private static WireWriter write(List<NodeId> nodes, WireWriter out) {
        return out.putList(nodes, node -> node.write(out));
    }

    private static List<NodeId> readNodes(WireReader in) {
        return in.getList(NodeId.BYTES, NodeId::read);
    }
}
