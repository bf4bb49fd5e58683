package dev.kvorum.server.control;

import dev.kvorum.core.membership.MemberView;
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
import io.vertx.core.Context;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends inquiries over the control links, once the node has them. */
final class InquiryLinks implements Peers {

    private final Context context;
    private final NodeView node;
    private final Supplier<MemberView> members;
    private volatile BiConsumer<NodeId, InquiryMessage> receiver = (_, _) -> {};
    private @Nullable ControlLinks links;

    InquiryLinks(Context context, NodeView node, Supplier<MemberView> members) {
        this.context = context;
        this.node = node;
        this.members = members;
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
        MemberView view = members.get();
        return founded.state().nodes().keySet().stream()
                .filter(id -> !id.equals(own.id()) && !founded.state().isRetired(id))
                .filter(id -> view.member(id)
                        .filter(it -> it.state() == MemberState.ALIVE || it.state() == MemberState.SUSPECT)
                        .isPresent())
                .toList();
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
