package dev.kvorum.core.authority;

import dev.kvorum.core.authority.GreetingVerdict.Behind;
import dev.kvorum.core.authority.GreetingVerdict.OwnAmnesia;
import dev.kvorum.core.authority.GreetingVerdict.Refused;
import dev.kvorum.core.authority.GreetingVerdict.Superseded;
import dev.kvorum.core.authority.GreetingVerdict.Welcome;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Texts;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * The first message on a link, in both directions. By it a node recognises a peer of another cluster, or one that runs
 * on an old copy of its volume, before it relies on that peer.
 *
 * @param ringHash the hash of the sender's ring, whose epoch is {@code epoch}
 * @param volume the sender's volume, with its present commit number
 * @param witnessed the highest commit number that the sender has seen from the receiver's volume
 */
public record Greeting(
        String clusterId,
        long generation,
        long epoch,
        long ringHash,
        NodeId node,
        VolumeStart volume,
        Witnessed witnessed) {

    /**
     * The last commit number that the sender has seen from this volume of the receiver. If the receiver is at a lower
     * number later, it has lost synced data.
     *
     * @param commit 0 when the sender knows of none
     */
    public record Witnessed(VolumeId volume, long commit) {

        boolean isAbove(VolumeStart start) {
            return volume.equals(start.volume()) && commit > start.syncedCommit();
        }
    }

    /** Reads a greeting that {@link #write} wrote. */
    public static Greeting read(WireReader in) {
        return new Greeting(
                Texts.read(in, Texts.MAX_NAME_BYTES),
                in.getVar(),
                in.getVar(),
                in.getLong(),
                NodeId.read(in),
                VolumeStart.read(in),
                new Witnessed(VolumeId.read(in), in.getVar()));
    }

    public void write(WireWriter out) {
        out.putText(clusterId).putVar(generation).putVar(epoch).putLong(ringHash);
        node.write(out);
        volume.write(out);
        witnessed.volume().write(out);
        out.putVar(witnessed.commit());
    }

    /**
     * Checks the greeting of an already accepted peer again, after the cluster's state has changed. The check for lost
     * writes is skipped. This node has seen the peer sync more writes since the greeting, so the greeting's older
     * commit number would look like data loss.
     *
     * @param known the replicated state that this node uses now
     */
    public GreetingVerdict judgeAgain(Greeting other, AuthorityState known) {
        var nothing = new Witnessed(witnessed.volume(), 0);
        return new Greeting(clusterId, generation, epoch, ringHash, node, volume, nothing).judge(other, known);
    }

    /**
     * Decides whether to trust the node at the other end of a link, by comparing its greeting with this one.
     *
     * @param known the replicated state that this node uses now, which lists each node's registered volume
     */
    public GreetingVerdict judge(Greeting other, AuthorityState known) {
        if (!clusterId.equals(other.clusterId)) {
            return refuse(
                    RefusalCode.FOREIGN_CLUSTER,
                    other + " belongs to cluster " + other.clusterId + ", this one to " + clusterId);
        }
        if (node.equals(other.node)) {
            return refuse(RefusalCode.IDENTITY_TAKEN, other + " has the same id as this node");
        }
        if (other.generation < generation) {
            return refuse(
                    RefusalCode.FOREIGN_GENERATION,
                    other + " is of generation " + other.generation + ", but a forced recovery began generation "
                            + generation + "; it must adopt that first");
        }
        return other.generation > generation ? new Superseded(other.generation) : judgeMember(other, known);
    }

    private GreetingVerdict judgeMember(Greeting other, AuthorityState known) {
        if (epoch == other.epoch && ringHash != other.ringHash) {
            return refuse(RefusalCode.CLUSTER_CONFLICT, other + " holds another ring at the same epoch " + epoch);
        }
        if (other.witnessed.isAbove(volume)) {
            return new OwnAmnesia(other + " has seen commit " + other.witnessed.commit()
                    + " of this volume, which is at " + volume.syncedCommit() + ": an older copy");
        }
        if (witnessed.isAbove(other.volume)) {
            return refuse(
                    RefusalCode.OLD_COPY,
                    other + " is at commit " + other.volume.syncedCommit() + ", this node has seen "
                            + witnessed.commit());
        }
        return other.epoch > epoch ? new Behind() : judgeVolume(other, known);
    }

    private static GreetingVerdict judgeVolume(Greeting other, AuthorityState known) {
        NodeEntry entry = known.node(other.node);
        VolumeStart last = entry == null ? null : entry.registered();
        if (entry == null || last == null) {
            return new Welcome();
        }
        if (!entry.isCurrent() || entry.former().contains(other.volume.volume())) {
            return refuse(RefusalCode.VOLUME_LOST, other + " is on a volume that was declared lost");
        }
        if (!entry.isOn(other.volume.volume())) {
            return refuse(RefusalCode.IDENTITY_TAKEN, other + " lives on volume " + last.volume() + " as registered");
        }
        if (other.volume.boot() < last.boot()) {
            return refuse(
                    RefusalCode.OLD_COPY, other + " is an older copy: start " + last.boot() + " is already registered");
        }
        boolean copied = other.volume.boot() == last.boot() && other.volume.nonce() != last.nonce();
        return copied
                ? refuse(
                        RefusalCode.IDENTITY_TAKEN,
                        other + " may be a copy: another process has registered the same start")
                : new Welcome();
    }

    private static GreetingVerdict refuse(RefusalCode code, String detail) {
        return new Refused(code, detail);
    }

    @Override
    public String toString() {
        return "node " + node + " on volume " + volume.volume() + " (start " + volume.boot() + ")";
    }
}
