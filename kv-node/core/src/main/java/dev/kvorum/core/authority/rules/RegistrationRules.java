package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.CommandResult.Refused;
import dev.kvorum.core.authority.command.CommandResult.Registered;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.Charter;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.RingNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a process that has started may act as the node that it says it is.
 *
 * <p>Each volume has an id and counts how often it was started. A starting process registers that count and the
 * volume's commit number. If either is lower than before, the process runs on an old copy and is refused.
 *
 * <p>A node that lost its data comes back with a new volume. That replaces the former one only with a {@link Proof}
 * that no process uses the former one any more.
 */
final class RegistrationRules {

    private final Shards shards;

    RegistrationRules(Shards shards) {
        this.shards = shards;
    }

    // ---- a node whose volume has its content

    CommandResult register(StateDraft draft, Start start) {
        CommandResult foreign = foreign(draft, start);
        if (foreign != null) {
            return foreign;
        }
        NodeEntry node = draft.nodes.get(start.node().id());
        if (node == null) {
            return isOnRetiredVolume(draft, start) ? retired(start) : join(draft, start);
        }
        return again(draft, node, start);
    }

    /** A wiped node may be retired before it hears its former id. It then still asks under the id that it made up. */
    private static boolean isOnRetiredVolume(StateDraft draft, Start start) {
        NodeEntry holder = draft.holderOf(start.volume().volume());
        return holder != null
                && holder.state() == NodeState.RETIRED
                && holder.node().name().equals(start.node().name());
    }

    private CommandResult again(StateDraft draft, NodeEntry node, Start start) {
        CommandResult wrong = wrongVolume(draft, node, start);
        if (wrong == null) {
            wrong = wrongPlace(node, start);
        }
        return wrong != null ? wrong : begin(draft, node, start);
    }

    private @Nullable CommandResult foreign(StateDraft draft, Start start) {
        Charter charter = draft.charter;
        if (!start.clusterId().equals(charter.clusterId())) {
            return refuse(
                    RefusalCode.FOREIGN_CLUSTER,
                    named(start) + " belongs to cluster " + start.clusterId() + ", this is " + charter.clusterId()
                            + "; point it at its own cluster, or give it an empty volume");
        }
        if (start.generation() != Start.NO_GENERATION && start.generation() != charter.generation()) {
            return refuse(
                    RefusalCode.FOREIGN_GENERATION,
                    named(start) + " knows generation " + start.generation() + " of the cluster, this is generation "
                            + charter.generation() + "; it must adopt that first");
        }
        if (start.featureLevel() < draft.featureLevel) {
            return refuse(
                    RefusalCode.BUILD_TOO_OLD,
                    named(start) + " knows feature level " + start.featureLevel() + ", the cluster is at "
                            + draft.featureLevel + "; use a newer build");
        }
        return null;
    }

    private CommandResult join(StateDraft draft, Start start) {
        NodeEntry namesake = draft.named(start.node().name());
        if (namesake != null) {
            return refuse(
                    RefusalCode.NAME_TAKEN,
                    "the name of " + named(start) + " belongs to node " + namesake.id()
                            + "; start it on an empty volume to replace that node, or use another name");
        }
        CommandResult taken = taken(draft, start);
        if (taken != null) {
            return taken;
        }
        if (!makesRoom(draft)) {
            return refuse(
                    RefusalCode.BAD_REQUEST,
                    "the cluster has reached its limit of " + AuthorityState.MAX_NODES + " nodes");
        }
        draft.nextEpoch();
        VolumeStart volume = start.volume();
        draft.put(new NodeEntry(
                start.node(), NodeState.ACTIVE, volume, volume.volume(), start.featureLevel(), List.of()));
        return registered(draft, start);
    }

    /**
     * Returns whether one more node fits into the bounded list of nodes. If the list is full, first forgets a node that
     * has left the cluster. Otherwise a cluster that grows and shrinks every day would soon accept no new nodes.
     */
    private static boolean makesRoom(StateDraft draft) {
        if (draft.nodes.size() >= AuthorityState.MAX_NODES && draft.featureLevel >= Feature.RING_CHANGES.level()) {
            draft.nodes.values().stream()
                    .filter(node -> node.state() == NodeState.RETIRED)
                    .findFirst()
                    .ifPresent(node -> draft.nodes.remove(node.id()));
        }
        return draft.nodes.size() < AuthorityState.MAX_NODES;
    }

    private @Nullable CommandResult taken(StateDraft draft, Start start) {
        NodeEntry holder = draft.holderOf(start.volume().volume());
        return holder == null
                ? null
                : refuse(
                        RefusalCode.VOLUME_TAKEN,
                        "volume " + start.volume().volume() + " belongs to node " + holder.id() + "; give "
                                + named(start) + " an empty one");
    }

    private @Nullable CommandResult wrongVolume(StateDraft draft, NodeEntry node, Start start) {
        VolumeStart last = node.registered();
        if (node.state() == NodeState.RETIRED) {
            return retired(start);
        }
        boolean gone = node.former().contains(start.volume().volume())
                || (node.state() == NodeState.LOST && node.isOn(start.volume().volume()));
        if (gone) {
            return givenUp(start);
        }
        if (last == null) {
            return taken(draft, start);
        }
        if (!node.isOn(start.volume().volume())) {
            return refuse(
                    RefusalCode.IDENTITY_TAKEN,
                    named(start) + " lives on volume " + last.volume() + ", not on "
                            + start.volume().volume()
                            + "; if the registered volume is gone, declare it lost");
        }
        return last.isSameProcess(start.volume()) ? null : copied(last, start);
    }

    private static CommandResult retired(Start start) {
        return refuse(RefusalCode.NODE_RETIRED, named(start) + " was retired; give it an empty volume");
    }

    private CommandResult givenUp(Start start) {
        return refuse(
                RefusalCode.VOLUME_LOST,
                "volume " + start.volume().volume() + " of " + named(start)
                        + " was declared lost, so its data cannot be used; start with an empty volume");
    }

    private @Nullable CommandResult copied(VolumeStart last, Start start) {
        VolumeStart now = start.volume();
        if (now.boot() < last.boot()) {
            return refuse(
                    RefusalCode.OLD_COPY,
                    named(start) + " counts start " + now.boot() + " of volume " + now.volume() + ", start "
                            + last.boot() + " is registered: this is an older copy; it needs a new volume id");
        }
        if (now.syncedCommit() < last.syncedCommit()) {
            return refuse(
                    RefusalCode.OLD_COPY,
                    named(start) + " has synced commit " + now.syncedCommit() + ", commit " + last.syncedCommit()
                            + " was synced before: this is an older copy; it needs a new volume id");
        }
        if (now.boot() == last.boot()) {
            return refuse(
                    RefusalCode.IDENTITY_TAKEN,
                    named(start) + " counts start " + now.boot() + " of volume " + now.volume()
                            + ", and another process has registered that one: one of the two is a copy");
        }
        return null;
    }

    private static @Nullable CommandResult wrongPlace(NodeEntry node, Start start) {
        RingNode known = node.node();
        boolean same = known.name().equals(start.node().name())
                && known.zone().equals(start.node().zone());
        return same
                ? null
                : refuse(
                        RefusalCode.PLACE_DIFFERS,
                        "node " + known.id() + " is " + known.name() + " in " + known.zone() + ", not "
                                + start.node().name() + " in " + start.node().zone()
                                + "; give it back its name and zone");
    }

    private CommandResult begin(StateDraft draft, NodeEntry node, Start start) {
        NodeEntry begun = node.started(start.volume(), start.featureLevel());
        boolean first = begun.state() == NodeState.EXPECTED || begun.state() == NodeState.LOST;
        draft.put(first ? begun.with(NodeState.ACTIVE) : begun);
        move(draft, start.node());
        return registered(draft, start);
    }

    /**
     * Records the address that a registering node reports. The weight that it reports is ignored, so that a node cannot
     * change its own share of the shards.
     */
    private static void move(StateDraft draft, RingNode place) {
        NodeEntry node = draft.node(place.id());
        RingNode known = node.node();
        RingNode moved =
                new RingNode(known.id(), known.name(), known.zone(), known.weight(), place.host(), place.ports());
        if (!moved.equals(known)) {
            draft.put(node.at(moved));
            draft.nextEpoch();
        }
    }

    private static CommandResult registered(StateDraft draft, Start start) {
        NodeEntry node = draft.node(start.node().id());
        return new Registered(node.id(), start.volume().volume(), node.state(), draft.epoch);
    }

    // ---- a node on a new volume

    CommandResult newVolume(StateDraft draft, Start asked, Proof proof) {
        CommandResult foreign = foreign(draft, asked);
        if (foreign != null) {
            return foreign;
        }
        NodeEntry byId = draft.nodes.get(asked.node().id());
        NodeEntry node = byId != null ? byId : draft.named(asked.node().name());
        if (node == null) {
            return refuse(
                    RefusalCode.NODE_UNKNOWN,
                    "no node has the id or the name of " + named(asked) + "; register it as new");
        }
        Start start = as(node, asked);
        if (node.isOn(start.volume().volume())) {
            return again(draft, node, start);
        }
        CommandResult wrong = wrongClaim(draft, node, start, proof);
        return wrong != null ? wrong : beginAnew(draft, node, start);
    }

    private @Nullable CommandResult wrongClaim(StateDraft draft, NodeEntry node, Start start, Proof proof) {
        if (node.state() == NodeState.RETIRED) {
            return refuse(RefusalCode.NODE_RETIRED, named(start) + " was retired; register a node of another id");
        }
        CommandResult wrong = node.former().contains(start.volume().volume()) ? givenUp(start) : taken(draft, start);
        if (wrong == null) {
            wrong = wrongPlace(node, start);
        }
        if (wrong == null && !proves(node, start, proof)) {
            wrong = refuse(
                    RefusalCode.IDENTITY_TAKEN,
                    named(start)
                            + " lives on another volume, and nothing shows that it is gone; declare it lost if it is");
        }
        return wrong;
    }

    private boolean proves(NodeEntry node, Start start, Proof proof) {
        VolumeStart last = node.registered();
        if (last == null || node.state() == NodeState.LOST) {
            return true;
        }
        return switch (proof) {
            case Proof.None() -> false;
            case Proof.Counter(VolumeId former, long boot) -> last.volume().equals(former) && boot > last.boot();
            case Proof.Place(VolumeStart against) ->
                last.isSameProcess(against)
                        && node.node().host().equals(start.node().host())
                        && node.node().ports().equals(start.node().ports());
        };
    }

    private CommandResult beginAnew(StateDraft draft, NodeEntry node, Start start) {
        boolean rebuilds = !draft.shardsOf(node.id()).isEmpty();
        NodeEntry begun = node.withoutVolume()
                .started(start.volume(), start.featureLevel())
                .with(rebuilds ? NodeState.PENDING : NodeState.ACTIVE);
        draft.put(begun);
        draft.removeVoter(node.id());
        shards.rebuild(draft, node.id());
        move(draft, start.node());
        return registered(draft, start);
    }

    /**
     * A copy of the registration {@code asked} with the id under which the cluster knows the node. A node that lost its
     * id with its volume has made up a new one, and was recognised by its name.
     */
    private static Start as(NodeEntry node, Start asked) {
        RingNode place = asked.node();
        return new Start(
                asked.clusterId(),
                asked.generation(),
                new RingNode(node.id(), place.name(), place.zone(), place.weight(), place.host(), place.ports()),
                asked.volume(),
                asked.featureLevel());
    }

    private static String named(Start start) {
        return "node " + start.node().name() + " (" + start.node().id().shortName() + ")";
    }

    private static CommandResult refuse(RefusalCode code, String detail) {
        return new Refused(code, detail);
    }
}
