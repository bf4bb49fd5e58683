package dev.kvorum.core.explain;

import dev.kvorum.core.lane.LeaderMessage.Accepted;
import dev.kvorum.core.lane.LeaderMessage.Confirm;
import dev.kvorum.core.lane.LeaderMessage.Confirmed;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.LeaderMessage.ProposePart;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.HintKept;
import dev.kvorum.core.lane.ReplicationMessage.KeepHint;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Explanation.Purpose;
import dev.kvorum.core.request.Explanation.Source;
import dev.kvorum.core.request.Explanation.State;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.version.KvObject;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The recordings of one lane. Passes each effect and input to those that have subscribed to its id, key or shard. While
 * no request wants an explanation, each call returns after one comparison.
 */
public final class Explanations {

    final NodeId self;

    private final Map<Object, Recording> byOrigin = new HashMap<>();
    private final Map<Object, Set<Recording>> byTopic = new HashMap<>();
    private LongSupplier clockUs;

    public Explanations(NodeId self, LongSupplier clockUs) {
        this.self = self;
        this.clockUs = clockUs;
    }

    /** Most requests end within one of the lane's milliseconds, so a shell may give a finer clock. */
    public void timeBy(LongSupplier finerUs) {
        clockUs = finerUs;
    }

    long nowUs() {
        return clockUs.getAsLong();
    }

    /** Begins to record for the request whose answer goes to {@code origin}, unless that has begun. */
    public void begin(Object origin, Key key, int shard) {
        byOrigin.computeIfAbsent(origin, first -> new Recording(this, key, shard));
    }

    public Recorder of(Object origin) {
        Recording recording = byOrigin.isEmpty() ? null : byOrigin.get(origin);
        return recording == null ? Recorder.NONE : recording;
    }

    /** Ends the request's recording, and returns its reply with the explanation. */
    public ClientReply end(Object origin, ClientReply reply, Ring ring) {
        Recording recording = byOrigin.get(origin);
        forget(origin);
        return recording == null ? reply : reply.explainedBy(recording.end(reply.explanation(), id -> name(ring, id)));
    }

    /** Ends the recording of a request that this node will not answer. */
    public void forget(Object origin) {
        Recording recording = byOrigin.remove(origin);
        if (recording != null) {
            List.copyOf(recording.topics).forEach(topic -> unsubscribe(topic, recording));
        }
    }

    /** Whether nothing is being recorded. */
    public boolean isIdle() {
        return byOrigin.isEmpty() && byTopic.isEmpty();
    }

    private static String name(Ring ring, NodeId id) {
        RingNode node = ring.node(id);
        return node == null ? id.toString() : node.name();
    }

    void subscribe(Object topic, Recording recording) {
        recording.topics.add(topic);
        byTopic.computeIfAbsent(topic, first -> new LinkedHashSet<>()).add(recording);
    }

    void unsubscribe(Object topic, Recording recording) {
        Set<Recording> subscribed = byTopic.get(topic);
        if (subscribed != null && subscribed.remove(recording) && subscribed.isEmpty()) {
            byTopic.remove(topic);
        }
    }

    private void tell(Object topic, Consumer<Recording> news) {
        Set<Recording> subscribed = byTopic.get(topic);
        if (subscribed != null) {
            List.copyOf(subscribed).forEach(news);
        }
    }

    // ---- effects

    public void onEffect(ReplicationEffect effect) {
        if (!byTopic.isEmpty() && effect instanceof ReplicationEffect.Load(long loadId, Key key)) {
            tell(key, one -> one.onLoad(loadId));
        }
    }

    /** This node hands the object of the operation with this id to its own disk. */
    public void onStoring(long id, KvObject object) {
        if (!byTopic.isEmpty()) {
            tell(id, one -> one.onWrite(self, id, object));
        }
    }

    public void onSent(NodeId to, ReplicationMessage message) {
        if (!byTopic.isEmpty()) {
            tellSent(to, message.id(), message instanceof HashedWrite hashed ? hashed.write() : message);
        }
    }

    private void tellSent(NodeId to, long id, ReplicationMessage message) {
        if (message instanceof ReadReplica || message instanceof HashedRead) {
            tell(id, one -> one.ask(to, Purpose.READ, id, null));
        } else if (message instanceof WriteReplica write) {
            tell(id, one -> one.onWrite(to, id, write.object()));
        } else if (message instanceof KeepHint hint) {
            tell(id, one -> one.ask(to, Purpose.HINT, id, hint.object()));
        } else if (message instanceof Forward) {
            tell(id, one -> one.onForwarded(to));
        } else if (message instanceof Propose propose) {
            tell(
                    propose.shard(),
                    one -> one.onMajorityAsked(
                            to, id, propose.journal().term(), propose.journal().round()));
        } else if (message instanceof ProposePart(long _, int shard, var part, var _)) {
            tell(shard, one -> one.onMajorityAsked(to, id, part.term(), part.round()));
        } else if (message instanceof LeaderMessage.ProposeByReference propose) {
            tellSent(to, id, propose.rest());
        } else if (message instanceof Confirm confirm) {
            for (ShardTerm asked : confirm.terms()) {
                tell(asked.shard(), one -> one.onMajorityAsked(to, id, asked.term(), 0));
            }
        }
    }

    // ---- inputs

    public void onInput(ReplicationInput input) {
        if (byTopic.isEmpty()) {
            return;
        }
        if (input instanceof ReplicationInput.Received(NodeId from, ReplicationMessage message)) {
            onReceived(from, message);
        } else if (input instanceof ReplicationInput.Loaded loaded) {
            tell(loaded.loadId(), one -> one.onLoaded(loaded.source()));
        } else if (input instanceof ReplicationInput.LoadFailed(long loadId)) {
            tell(loadId, one -> one.onLoaded(Source.NONE));
            tell(loadId, one -> one.onAnswer(self, 0, State.REFUSED));
        }
    }

    /** The disk's answer to {@link #onStoring}. */
    public void onStored(long id, State state) {
        if (!byTopic.isEmpty()) {
            tell(id, one -> one.onAnswer(self, id, state));
        }
    }

    public void onReceived(NodeId from, ReplicationMessage message) {
        if (!byTopic.isEmpty()) {
            tellReceived(from, message.id(), message);
        }
    }

    private void tellReceived(NodeId from, long id, ReplicationMessage message) {
        if (message instanceof ReadAnswer answer) {
            tell(id, one -> one.onRead(from, id, answer.digest(), answer.object()));
        } else if (message instanceof Same) {
            tell(id, one -> one.onSame(from, id));
        } else if (message instanceof WriteAck || message instanceof HintKept) {
            tell(id, one -> one.onAnswer(from, id, State.ANSWERED));
        } else if (message instanceof Refused) {
            tell(id, one -> one.onAnswer(from, id, State.REFUSED));
        } else if (message instanceof Accepted accepted) {
            tell(accepted.shard(), one -> one.onAccepted(from, accepted.term(), accepted.round()));
        } else if (message instanceof Confirmed confirmed) {
            confirmed.terms().forEach(kept -> tell(kept.shard(), one -> one.onConfirmed(from, kept.term(), id)));
        }
    }
}
