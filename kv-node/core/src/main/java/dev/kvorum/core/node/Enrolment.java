package dev.kvorum.core.node;

import dev.kvorum.core.authority.Answer;
import dev.kvorum.core.authority.AuthorityState;
import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.RefusalCode;
import dev.kvorum.core.authority.VolumeId;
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
 * Decides whether this process may act as a member of its cluster, and which ring it uses. It goes by what the
 * authority (the cluster's Raft group) and other nodes say about this process.
 *
 * <p>If the volume has kept its data, the process serves at once with the ring that it last adopted. If the data were
 * lost, it waits until the authority has registered the new volume. An older ring still lists this node as a complete
 * replica, so reads would rely on data that are gone.
 */
public final class Enrolment implements Machine<EnrolmentInput, EnrolmentEffect> {

    /** What the process found on its volume. */
    public enum Volume {
        /** The volume has the data that the previous process left. */
        KEPT,
        /** The volume is empty: it replaces one whose data were lost. */
        ANEW
    }

    private final NodeId self;
    private final VolumeId volumeId;
    private final Volume volume;
    private final long generation;
    private boolean joined;
    private boolean registered;
    private boolean suspended;
    private boolean ended;

    /**
     * @param generation the generation of the cluster in which this process takes part; each forced recovery of the
     *     authority begins a new one
     */
    public Enrolment(NodeId self, VolumeId volumeId, Volume volume, long generation) {
        this.self = self;
        this.volumeId = volumeId;
        this.volume = volume;
        this.generation = generation;
    }

    /** Whether a reason has been found for which this process must no longer take part in the authority. */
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
            case Leads(AuthorityState durable) -> onLeads(durable, out);
            case Registered(Answer.Registered answer) -> onRegistered(answer.node(), out);
            case Waits(RefusalCode code, String reason) -> onWaits(code, reason, out);
            case Refused(RefusalCode code, String detail) -> onRefused(code, detail, out);
            case Forgotten(String what) -> end(what, new Forsake(what), out);
            case WordOfOthers(GreetingVerdict verdict) -> onWordOfOthers(verdict, out);
            case Recovered(long next) -> end("becomes the first of generation " + next, new Supersede(next), out);
        }
    }

    private void onDecided(Ring ring, AuthorityState state, Consumer<? super EnrolmentEffect> out) {
        boolean ofThisGroup = state.charter().generation() == generation;
        if (!ofThisGroup || (volume == Volume.ANEW && !state.isCurrent(self, volumeId))) {
            return;
        }
        out.accept(joined ? new Adopt(ring, state) : new Join(ring, state));
        if (!joined && registered && volume == Volume.ANEW) {
            out.accept(new Known());
        }
        joined = true;
    }

    /**
     * Called when this node leads the authority. After a forced recovery, the new group must first agree on its
     * generation. Until then no node uses its state.
     */
    private void onLeads(AuthorityState durable, Consumer<? super EnrolmentEffect> out) {
        if (durable.isFounded() && durable.charter().generation() < generation) {
            out.accept(new ProposeRecovery(generation));
        }
    }

    private void onRegistered(NodeId known, Consumer<? super EnrolmentEffect> out) {
        if (!known.equals(self)) {
            end("becomes node " + known, new Rename(known), out);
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
     * Called when the authority does not register this process yet. While another process runs under this node's
     * identity, this process must not use its data.
     */
    private void onWaits(RefusalCode code, String reason, Consumer<? super EnrolmentEffect> out) {
        if (code == RefusalCode.IDENTITY_TAKEN && !suspended) {
            suspended = true;
            out.accept(new ToNode(new NodeInput.Suspended(reason)));
        }
    }

    private void onRefused(RefusalCode code, String detail, Consumer<? super EnrolmentEffect> out) {
        if (code == RefusalCode.OLD_COPY || code == RefusalCode.VOLUME_LOST) {
            end(detail, new Forsake(detail), out);
        } else {
            end(code.word() + ": " + detail, new Stay(), out);
        }
    }

    private void onWordOfOthers(GreetingVerdict verdict, Consumer<? super EnrolmentEffect> out) {
        if (verdict instanceof GreetingVerdict.OwnAmnesia(String detail)) {
            end(detail, new Forsake(detail), out);
        } else if (verdict instanceof GreetingVerdict.Superseded(long next)) {
            end("the cluster was recovered as generation " + next, new Supersede(next), out);
        }
    }

    /** Fences the node at once, so that its data are not used any more while the reason is written to disk. */
    private void end(String why, End end, Consumer<? super EnrolmentEffect> out) {
        ended = true;
        out.accept(new ToNode(new NodeInput.Fenced(why)));
        out.accept(end);
    }
}
