package dev.kvorum.core.replication;

import dev.kvorum.core.lane.LeaderMessage.Ticket;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage.Detour;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.memory.Charges;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.ring.NodeId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Where the answer to a request goes. */
sealed interface Origin extends Charges.Payer {

    /** The answer goes to a client that is connected to this node. */
    record Door(long requestId, boolean hasRoom) implements Origin {}

    /** The answer goes to another node, which forwarded the request. */
    record Peer(
            NodeId node, long id, Detour detour, @Nullable Ticket ticket, boolean hasRoom) implements Origin {}

    /** The answer goes to another part of this lane. */
    record Own(long id, Consumer<ClientReply> sink) implements Origin {}

    @Override
    default @Nullable NodeId receiver() {
        return this instanceof Peer peer ? peer.node() : null;
    }

    default void answer(LaneState here, ClientReply plain) {
        here.charges.onAnswered(this);
        ClientReply reply = here.explanations.isIdle() ? plain : here.explanations.end(this, plain, here.ring());
        switch (this) {
            case Door(long requestId, boolean _) -> here.emit(new ReplicationEffect.Reply(requestId, reply));
            case Peer peer ->
                here.send(peer.node(), new Forwarded(peer.id(), reply, peer.hasRoom(), here.recorder.carried()));
            case Own own -> own.sink().accept(reply);
        }
    }
}
