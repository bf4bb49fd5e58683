package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LongMap;
import dev.kvorum.core.lane.state.Replica;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;

/** What the journals of one lane share: the replica's promises, and the loads and publications that await answers. */
public final class Journals {

    public final Promises promises;
    final List<Leading.Listener> listeners = new ArrayList<>();
    final LongMap<HeldKeys.Load> loads = new LongMap<>();
    final LongMap<Publishing.Publication> publications = new LongMap<>();

    private final LaneState here;

    public Journals(LeaderLane lane, Replica replica) {
        this.here = lane.here;
        this.promises = new Promises(lane, replica);
    }

    public void listen(Leading.Listener listener) {
        listeners.add(listener);
    }

    /** Whether a read of rule 7 from before the round may still store its object (rule 11). */
    public boolean hasAny(Settling.Round round, long lastId) {
        return loads.anyUpTo(lastId, load -> round.concerns(load.shard()));
    }

    public void onReadAnswer(NodeId from, ReadAnswer answer) {
        HeldKeys.Load load = loads.get(answer.id());
        KvObject object = answer.object();
        if (load != null && object != null) {
            load.onAnswer(from, answer.epoch(), object, Scope.KEY);
        }
    }

    public void onSame(NodeId from, Same same) {
        HeldKeys.Load load = loads.get(same.id());
        if (load != null) {
            load.onAnswer(from, same.epoch(), KvObject.ABSENT, same.scope());
        }
    }

    public void onAck(NodeId from, WriteAck ack) {
        Publishing.Publication publication = publications.get(ack.id());
        if (publication != null) {
            publication.onAck(from, ack.epoch());
        }
    }

    public void onRefused(NodeId from, Refused refused) {
        Publishing.Publication publication = publications.get(refused.id());
        if (publication != null && refused.reason() == Refused.Reason.BEFORE_HORIZON) {
            publication.onBeforeHorizon(from);
        } else if (publication != null && refused.reason() == Refused.Reason.NOT_COMPLETE) {
            publication.onNotFound(from);
        }
    }

    public void onDurable(long id) {
        Publishing.Publication publication = publications.get(id);
        if (publication == null) {
            loads.remove(id);
        } else {
            publication.onHeld(here.self);
        }
    }

    public void onNotDurable(long id) {
        Publishing.Publication publication = publications.get(id);
        if (publication == null) {
            loads.remove(id);
        } else {
            publication.onTurnFailed();
        }
    }
}
