package dev.kvorum.core.authority;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * The authority's answer to a command. If the command is remembered, each retry gets the same answer. The authority is
 * the Raft group that decides nodes, shards and buckets.
 */
public sealed interface Answer {

    /** The command was carried out, or there was nothing to do. The ring has this epoch now. */
    record Done(long epoch) implements Answer {}

    /**
     * The node is registered and may act.
     *
     * @param node its id from now on; differs from the id in its request when it was recognised by its name
     * @param state active, or pending when its new volume lacks data
     */
    record Registered(NodeId node, VolumeId volume, NodeState state, long epoch) implements Answer {}

    /** The operator may change the cluster under this session number until another operator opens a session. */
    record SessionOpened(long number) implements Answer {}

    /**
     * A possible loss of data was accepted, and the shard goes on with the replicas that are left.
     *
     * @param without replicas whose acknowledgements no longer count
     */
    record LossAccepted(int shard, List<NodeId> without) implements Answer {
        public LossAccepted {
            without = List.copyOf(without);
        }
    }

    /** The command was refused and has changed nothing. The detail says why, and what to do next. */
    record Refused(RefusalCode code, String detail) implements Answer {
        public Refused {
            detail = Texts.cut(detail);
        }
    }

    default void write(WireWriter out) {
        switch (this) {
            case Done(long epoch) -> out.putByte(0).putVar(epoch);
            case Registered(NodeId node, VolumeId volume, NodeState state, long epoch) -> {
                node.write(out.putByte(1));
                volume.write(out);
                out.putEnum(state).putVar(epoch);
            }
            case SessionOpened(long number) -> out.putByte(2).putVar(number);
            case LossAccepted(int shard, List<NodeId> without) -> {
                out.putByte(3).putVar(shard).putVar(without.size());
                without.forEach(node -> node.write(out));
            }
            case Refused(RefusalCode code, String detail) ->
                out.putByte(4).putEnum(code).putText(detail);
        }
    }

    static Answer read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 0 -> new Done(in.getVar());
            case 1 -> new Registered(NodeId.read(in), VolumeId.read(in), in.getEnum(NodeState.values()), in.getVar());
            case 2 -> new SessionOpened(in.getVar());
            case 3 -> new LossAccepted(Texts.smallNumber(in), Texts.list(in, NodeId.BYTES, NodeId::read));
            case 4 -> new Refused(in.getEnum(RefusalCode.values()), Texts.read(in, Texts.MOST_DETAIL_BYTES));
            default -> throw new MalformedException("unknown kind of answer " + kind);
        };
    }
}
