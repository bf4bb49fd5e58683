package dev.kvorum.server.control;

import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.node.link.InquiryMessage;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.Identity;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Peers;
import dev.kvorum.server.peer.ControlLinks;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Sends inquiries over the control links, once the node has them. */
final class InquiryLinks implements Peers {

    /** For so long after its start, this node may just not have heard yet of another that runs. */
    private static final int FIRST_GOSSIP_MS = 4_000;

    private final Context context;
    private final NodeView node;
    private final ControlLoop control;
    private volatile BiConsumer<NodeId, InquiryMessage> receiver = (_, _) -> {};
    private @Nullable ControlLinks links;

    InquiryLinks(Context context, NodeView node, ControlLoop control) {
        this.context = context;
        this.node = node;
        this.control = control;
    }

    /** Called on the control loop. */
    void begin(EnrolmentShell enrolment) {
        links = enrolment.links();
        enrolment.inquiries = (from, message) -> receiver.accept(from, message);
    }

    @Override
    public List<NodeId> others() {
        CurrentRing founded = node.founded();
        Identity own = node.identity();
        if (founded == null || own == null || !founded.has(Feature.INQUIRIES)) {
            return List.of();
        }
        return founded.state().nodes().keySet().stream()
                .filter(id -> !id.equals(own.id()) && !founded.state().isRetired(id))
                .filter(id -> isAlive(id) || stateOf(id).equals(Optional.of(MemberState.SUSPECT)))
                .toList();
    }

    @Override
    public boolean isAlive(NodeId id) {
        return stateOf(id)
                .map(MemberState.ALIVE::equals)
                .orElseGet(() -> Clock.nowMs() - control.begunMs() < FIRST_GOSSIP_MS);
    }

    private Optional<MemberState> stateOf(NodeId id) {
        return control.view().member(id).map(member -> member.state());
    }

    @Override
    public void send(NodeId to, InquiryMessage message) {
        context.runOnContext(_ -> {
            if (links != null) {
                links.send(to, new ControlMessage.Inquiry(message));
            }
        });
    }

    @Override
    public void listen(BiConsumer<NodeId, InquiryMessage> next) {
        receiver = next;
    }
}
