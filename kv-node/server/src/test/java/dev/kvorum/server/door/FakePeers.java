package dev.kvorum.server.door;

import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.node.link.InquiryMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/** The links of a fake node, which has no other nodes until a test joins it to some. Messages arrive at once. */
public final class FakePeers implements Peers {

    public final AtomicInteger questionsHeard = new AtomicInteger();
    private volatile NodeId own = FakeNode.id(0);
    private volatile Map<NodeId, FakePeers> all = new ConcurrentHashMap<>();
    private volatile BiConsumer<NodeId, InquiryMessage> receiver = (_, _) -> {};
    private volatile boolean isSilent;
    private volatile boolean isSuspect;

    /** Takes the place of the node with this id among these. */
    public void join(NodeId id, Map<NodeId, FakePeers> cluster) {
        own = id;
        all = cluster;
        cluster.put(id, this);
    }

    /** From now on the node hears nothing, while the others still take it for alive. */
    public void fallSilent() {
        isSilent = true;
    }

    public void hearAgain() {
        isSilent = false;
    }

    public void becomeSuspect() {
        isSuspect = true;
    }

    @Override
    public boolean isAlive(NodeId node) {
        FakePeers other = all.get(node);
        return other != null && !other.isSuspect;
    }

    @Override
    public List<NodeId> others() {
        return all.keySet().stream().filter(id -> !id.equals(own)).toList();
    }

    @Override
    public void send(NodeId to, InquiryMessage message) {
        FakePeers other = all.get(to);
        if (other != null && !other.isSilent) {
            WireWriter out = new WireWriter();
            new ControlMessage.Inquiry(message).write(out);
            var read = (ControlMessage.Inquiry) ControlMessage.read(new WireReader(out.toBytes()));
            other.questionsHeard.addAndGet(message instanceof InquiryMessage.Question ? 1 : 0);
            other.receiver.accept(own, read.message());
        }
    }

    @Override
    public void listen(BiConsumer<NodeId, InquiryMessage> next) {
        receiver = next;
    }
}
