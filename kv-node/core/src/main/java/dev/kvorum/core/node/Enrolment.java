package dev.kvorum.core.node;

import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.node.EnrolmentEffect.Adopt;
import dev.kvorum.core.node.EnrolmentEffect.End;
import dev.kvorum.core.node.EnrolmentEffect.Forsake;
import dev.kvorum.core.node.EnrolmentEffect.Join;
import dev.kvorum.core.node.EnrolmentEffect.Known;
import dev.kvorum.core.node.EnrolmentEffect.ProposeRecovery;
import dev.kvorum.core.node.EnrolmentEffect.Rename;
import dev.kvorum.core.node.EnrolmentEffect.Stay;
import dev.kvorum.core.node.EnrolmentEffect.Supersede;
import dev.kvorum.core.node.EnrolmentEffect.ToNode;
import dev.kvorum.core.node.EnrolmentInput.Decided;
import dev.kvorum.core.node.EnrolmentInput.Forgotten;
import dev.kvorum.core.node.EnrolmentInput.Leads;
import dev.kvorum.core.node.EnrolmentInput.Recovered;
import dev.kvorum.core.node.EnrolmentInput.Refused;
import dev.kvorum.core.node.EnrolmentInput.Registered;
import dev.kvorum.core.node.EnrolmentInput.Waits;
import dev.kvorum.core.node.EnrolmentInput.WordOfOthers;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.step.Machine;
import java.util.function.Consumer;

/**
 * Decides whether this process may act as a member of its cluster, and which ring it uses. The decision follows from
 * what the authority and other nodes report about this process.
 *
 * <p>If the volume has kept its data, the process serves at once with the ring that it last adopted. If the data were
 * lost, it waits until the authority has registered the new volume. An older ring still says that this node is complete
 * in its shards, so reads would rely on data that are gone.
 */
public final class Enrolment implements Machine<EnrolmentInput, EnrolmentEffect> {

    /** Whether the process found the node's data on its volume, or starts on a new one. */
    public enum Volume {
        /** The volume still has the data that the previous process left. */
        KEPT,
        /** The volume is new: it replaces one whose data were lost. */
        ANEW
    }

    private final NodeId self;
    private final VolumeId volumeId;
    private final Volume volume;
    private final long generation;
    private Leftovers.Past past = Leftovers.Past.NONE;
    private boolean joined;
    private boolean registered;
    private boolean suspended;
    private boolean ended;

    /**
     * Creates the state of a process that has not joined its cluster yet.
     *
     * @param generation the generation of the authority in which this process takes part
     */
    public Enrolment(NodeId self, VolumeId volumeId, Volume volume, long generation) {
        this.self = self;
        this.volumeId = volumeId;
        this.volume = volume;
        this.generation = generation;
    }

    /**
     * Whether this process has been shut out of the authority, for example because its data cannot be trusted. This is
     * final for the process.
     */
    public boolean hasEnded() {
        return ended;
    }

    @Override
    public void step(long nowMs, EnrolmentInput input, Consumer<? super EnrolmentEffect> out) {
        if (ended) {
            return;
        }
        switch (input) {
            case Decided(Ring ring, AuthorityState state) -> onDecided(ring, state, out);
            case EnrolmentInput.Found(Leftovers.Past found) -> past = found;
            case Leads(AuthorityState durable) -> onLeads(durable, out);
            case Registered(CommandResult.Registered answer) -> onRegistered(answer.node(), out);
            case Waits(RefusalCode code, String reason) -> onWaits(code, reason, out);
            case Refused(RefusalCode code, String detail) -> onRefused(code, detail, out);
            case EnrolmentInput.Retired(NodeId node) -> onRetired(node, out);
            case Forgotten(String what) -> end(what, new Forsake(what), out);
            case WordOfOthers(GreetingVerdict verdict) -> onWordOfOthers(verdict, out);
            case Recovered(long next) ->
                end("restarts to lead generation " + next + " after a forced recovery", new Supersede(next), out);
        }
    }

    private void onDecided(Ring ring, AuthorityState state, Consumer<? super EnrolmentEffect> out) {
        if (state.isRetired(self)) {
            onRetired(self, out);
            return;
        }
        boolean ofThisGroup = state.charter().generation() == generation;
        if (!ofThisGroup || (volume == Volume.ANEW && !state.isCurrent(self, volumeId))) {
            return;
        }
        if (!joined && !past.states().isEmpty() && endsForLeftovers(ring, state, out)) {
            return;
        }
        out.accept(new ToNode(new NodeInput.Rebuilds(state.rebuilds(self))));
        out.accept(joined ? new Adopt(ring, state) : new Join(ring, state));
        if (!joined && registered && volume == Volume.ANEW) {
            out.accept(new Known());
        }
        joined = true;
    }

    /**
     * Compares the node's data with the first ring of a new generation, before the node serves by that ring. Returns
     * true if they differ, and the process ends for that.
     */
    private boolean endsForLeftovers(Ring ring, AuthorityState state, Consumer<? super EnrolmentEffect> out) {
        Leftovers leftovers = Leftovers.of(self, past, ring, state);
        if (leftovers.notes(past).isEmpty()) {
            out.accept(new EnrolmentEffect.ForgetPast());
            return false;
        }
        String why = "the forced recovery lost track of shard moves: this node holds "
                + leftovers.strays().size() + " shards that are not its own, and lacks "
                + leftovers.gaps().size();
        end(why, new EnrolmentEffect.KeepLeftovers(leftovers, why), out);
        return true;
    }

    /**
     * Called when this node is the Raft leader. If the replicated state still has the generation from before a recovery
     * by force, the leader proposes the new one. Until that is committed, nodes take the state for that of the
     * abandoned generation, and ignore it.
     */
    private void onLeads(AuthorityState durable, Consumer<? super EnrolmentEffect> out) {
        if (durable.isFounded() && durable.charter().generation() < generation) {
            out.accept(new ProposeRecovery(generation));
        }
    }

    private void onRegistered(NodeId known, Consumer<? super EnrolmentEffect> out) {
        if (!known.equals(self)) {
            ended = true;
            out.accept(new ToNode(new NodeInput.Renamed(known)));
            out.accept(new Rename(known));
            return;
        }
        registered = true;
        if (joined || volume == Volume.KEPT) {
            out.accept(new Known());
        }
        if (suspended) {
            suspended = false;
            out.accept(new ToNode(new NodeInput.Resumed()));
        }
    }

    /**
     * Called when the authority postpones the registration of this process. If the reason is that another process runs
     * under this node's identity, this process stops using its data until it is registered.
     */
    private void onWaits(RefusalCode code, String reason, Consumer<? super EnrolmentEffect> out) {
        if (code == RefusalCode.IDENTITY_TAKEN && !suspended) {
            suspended = true;
            out.accept(new ToNode(new NodeInput.Suspended(reason)));
        }
    }

    private void onRefused(RefusalCode code, String detail, Consumer<? super EnrolmentEffect> out) {
        if (code == RefusalCode.NODE_RETIRED) {
            onRetired(self, out);
        } else if (code == RefusalCode.OLD_COPY || code == RefusalCode.VOLUME_LOST) {
            end(detail, new Forsake(detail), out);
        } else {
            end(code.word() + ": " + detail, new Stay(), out);
        }
    }

    private void onRetired(NodeId node, Consumer<? super EnrolmentEffect> out) {
        if (node.equals(self)) {
            out.accept(new ToNode(new NodeInput.Retired()));
            out.accept(new EnrolmentEffect.FallSilent());
            End end = registered ? new EnrolmentEffect.KeepRetirement() : new EnrolmentEffect.StartOver();
            end(RefusalCode.NODE_RETIRED.word() + ": it has left the cluster, and can be stopped", end, out);
        }
    }

    private void onWordOfOthers(GreetingVerdict verdict, Consumer<? super EnrolmentEffect> out) {
        if (verdict instanceof GreetingVerdict.OwnAmnesia(String detail)) {
            end(detail, new Forsake(detail), out);
        } else if (verdict instanceof GreetingVerdict.Superseded(long next)) {
            end("the cluster was recovered as generation " + next, new Supersede(next), out);
        }
    }

    /**
     * Shuts this process out of the cluster. It first stops all use of the node's data, because the effect {@code end}
     * may take time to write the reason to disk.
     */
    private void end(String why, End end, Consumer<? super EnrolmentEffect> out) {
        ended = true;
        out.accept(new ToNode(new NodeInput.Fenced(why)));
        out.accept(end);
    }
}
