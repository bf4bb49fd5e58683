package dev.kvorum.core.lane;

import dev.kvorum.core.lane.ReplicationMessage.CacheNews;
import dev.kvorum.core.lane.ReplicationMessage.Comparing;
import dev.kvorum.core.lane.ReplicationMessage.DeadKey;
import dev.kvorum.core.lane.ReplicationMessage.HandOver;
import dev.kvorum.core.lane.ReplicationMessage.HintKept;
import dev.kvorum.core.lane.ReplicationMessage.HintsDropped;
import dev.kvorum.core.lane.ReplicationMessage.KeepHint;
import dev.kvorum.core.lane.ReplicationMessage.LaneStalled;
import dev.kvorum.core.lane.ReplicationMessage.SweepDone;
import dev.kvorum.core.lane.ReplicationMessage.SweepStep;
import dev.kvorum.core.lane.ReplicationMessage.Upkeep;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/** The part of {@link ReplicationCodec} for the messages of hinted handoff and of sweeps. */
final class UpkeepCodec {
    private static final int KEEP_HINT = 20;
    private static final int HINT_KEPT = 21;
    private static final int HAND_OVER = 22;
    private static final int HINTS_DROPPED = 23;
    private static final int SWEEP_STEP = 24;
    private static final int SWEEP_DONE = 25;
    private static final int FOR_BROKER = 101;
    private static final int CACHE_NEWS = 110;
    private static final int LANE_STALLED = 44;

    private UpkeepCodec() {}

    static void write(Upkeep message, WireWriter out) {
        switch (message) {
            case Comparing comparing -> RepairCodec.write(comparing, out);
            case WatchMessage watch -> WatchCodec.write(watch, out);
            case ReplicationMessage.ForBroker(byte[] encoded) ->
                out.putByte(FOR_BROKER).putLong(message.id()).putBytes(encoded);
            case LaneStalled(long id, long forMs) ->
                out.putByte(LANE_STALLED).putLong(id).putVar(forMs);
            case CacheNews news -> {
                out.putByte(CACHE_NEWS).putLong(news.id()).putVar(news.bucket());
                out.putVar(news.bytes()).putVar(news.evictedKeys()).putList(news.usedKeys(), out::putInt);
            }
            case KeepHint hint -> {
                hint.replica().write(out.putByte(KEEP_HINT).putLong(hint.id()));
                hint.key().write(out);
                out.putBytes(hint.object().encode());
            }
            case HintKept(long id, NodeId replica) ->
                replica.write(out.putByte(HINT_KEPT).putLong(id));
            case HandOver(WriteReplica write) ->
                ReplicationCodec.writeReplica(write, out.putByte(HAND_OVER).putLong(write.id()));
            case HintsDropped(long id, int shard) ->
                out.putByte(HINTS_DROPPED).putLong(id).putVar(shard);
            case SweepStep step -> {
                out.putByte(SWEEP_STEP).putLong(step.id()).putVar(step.epoch()).putVar(step.shard());
                writeKeys(step.keys(), out.putEnum(step.stage()).putVar(step.horizonMs()));
            }
            case SweepDone(long id, List<DeadKey> held) ->
                writeKeys(held, out.putByte(SWEEP_DONE).putLong(id));
        }
    }

    static ReplicationMessage read(int kind, long id, WireReader in) {
        return switch (kind) {
            case KEEP_HINT -> new KeepHint(id, NodeId.read(in), Key.read(in), KvObject.decode(in.getBytes()));
            case HINT_KEPT -> new HintKept(id, NodeId.read(in));
            case HAND_OVER -> new HandOver(ReplicationCodec.readWriteReplica(id, in));
            case HINTS_DROPPED -> new HintsDropped(id, (int) in.getVar());
            case SWEEP_STEP ->
                new SweepStep(
                        id,
                        in.getVar(),
                        (int) in.getVar(),
                        in.getEnum(SweepStep.Stage.values()),
                        in.getVar(),
                        readKeys(in));
            case SWEEP_DONE -> new SweepDone(id, readKeys(in));
            case CACHE_NEWS ->
                new CacheNews(
                        id, (int) in.getVar(), in.getVar(), in.getVar(), in.getList(Integer.BYTES, WireReader::getInt));
            case LANE_STALLED -> new LaneStalled(id, in.getVar());
            case FOR_BROKER -> new ReplicationMessage.ForBroker(in.getBytes());
            case WatchCodec.KIND -> WatchCodec.read(id, in);
            default -> RepairCodec.read(kind, id, in);
        };
    }

    private static void writeKeys(List<DeadKey> keys, WireWriter out) {
        out.putVar(keys.size());
        for (DeadKey dead : keys) {
            dead.key().write(out);
            out.putLong(dead.digest());
        }
    }

    private static List<DeadKey> readKeys(WireReader in) {
        return in.getList(Long.BYTES, _ -> new DeadKey(Key.read(in), in.getLong()));
    }
}
