package dev.kvorum.core.authority.command;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * The result of a {@link Command}, which its sender gets. If the command must not run twice, its result is stored, and
 * each retry gets the same one.
 */
public sealed interface CommandResult {

    /** The command was carried out, or there was nothing to do. {@code epoch} is the ring's epoch afterwards. */
    record Done(long epoch) implements CommandResult {}

    /**
     * The process that asked to register is accepted as a node of the cluster.
     *
     * @param node its id from now on. It differs from the id in the request if the node had lost its id and was
     *     recognised by its name
     * @param state {@code ACTIVE}, or {@code PENDING} if it came back on a new volume and must still rebuild its shards
     */
    record Registered(NodeId node, VolumeId volume, NodeState state, long epoch) implements CommandResult {}

    /**
     * The operator may change the cluster with commands that carry this session number, until another operator opens a
     * session and gets a higher one.
     */
    record SessionOpened(long number) implements CommandResult {}

    /**
     * A person has accepted that the shard may have lost acknowledged writes. It serves requests again, from its
     * complete replicas.
     *
     * @param without the incomplete replicas; writes that only they had acknowledged are given up
     */
    record LossAccepted(int shard, List<NodeId> without) implements CommandResult {
        public LossAccepted {
            without = List.copyOf(without);
        }
    }

    /** The user is as asked. A node that shows this revision of it, or a higher one, has applied the change. */
    record UserKept(long revision) implements CommandResult {}

    /** The command was refused and has changed nothing. The detail says why, and what to do next. */
    record Refused(RefusalCode code, String detail) implements CommandResult {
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
            case LossAccepted(int shard, List<NodeId> without) ->
                out.putByte(3).putVar(shard).putList(without, node -> node.write(out));
            case Refused(RefusalCode code, String detail) ->
                out.putByte(4).putEnum(code).putText(detail);
            case UserKept(long revision) -> out.putByte(5).putVar(revision);
        }
    }

    static CommandResult read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 0 -> new Done(in.getVar());
            case 1 -> new Registered(NodeId.read(in), VolumeId.read(in), in.getEnum(NodeState.values()), in.getVar());
            case 2 -> new SessionOpened(in.getVar());
            case 3 -> new LossAccepted(Texts.smallNumber(in), in.getList(NodeId.BYTES, NodeId::read));
            case 4 -> new Refused(in.getEnum(RefusalCode.values()), Texts.read(in, Texts.MAX_DETAIL_BYTES));
            case 5 -> new UserKept(in.getVar());
            default -> throw new MalformedException("unknown kind of answer " + kind);
        };
    }
}
