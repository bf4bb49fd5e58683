package dev.kvorum.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.NotesRead;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.Received;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.ReplicationMessage.ProbeAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketSettings.Conflict;
import dev.kvorum.core.ring.BucketSettings.Mode;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Fleet;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a lane of node 0 on a fake disk. Node 0 is the home of the only shard, whose other replicas are nodes 1 and 2.
 * Those two answer probes by themselves; the test supplies their answers to reads and writes.
 */
final class OneOfThree {

    static final Key KEY = new Key(0, "key".getBytes(StandardCharsets.UTF_8));

    final List<ReplicationEffect> effects = new ArrayList<>();
    final TreeSet<NodeId> deaf = new TreeSet<>();

    /**
     * Whether the peers report that they are steady, or that they are warming up. Steady nodes are preferred as homes.
     * If there is none, the first replica, node 0, is the home.
     */
    Pace peers = Pace.WARMING_UP;

    /** Whether the peers back node 0 as the shard's home as soon as it asks. */
    boolean yielding = true;

    /** How far the peers' wall clocks are ahead of node 0's. */
    long peersAheadMs;

    /** The shard's epoch, which the peers put into their answers. */
    long epoch = 1;

    List<BucketSettings> buckets = List.of(bucket("default", 2));

    /** The shards whose entry has changed, while some node may still be working under the old one. */
    final TreeSet<Integer> unsettled = new TreeSet<>();

    final EnumSet<Feature> features = EnumSet.noneOf(Feature.class);
    final TreeMap<byte[], Note> notes = new TreeMap<>(Arrays::compareUnsigned);

    boolean readsFail;
    boolean readsWait;
    boolean storesWait;
    boolean notesWait;
    boolean notesFail;

    /** If set, disk writes report a failure. Reads still find the written object, as they do after a failed fsync. */
    boolean storesFail;

    LaneMachine machine = new LaneMachine(id(0), ReplicationConfig.standard(), Lane.WHOLE, new SplittableRandom(7));
    private final ArrayDeque<ReplicationInput> late = new ArrayDeque<>();
    private final ArrayDeque<ReplicationInput> inputs = new ArrayDeque<>();
    private final Map<Key, KvObject> disk = new HashMap<>();
    private long nowMs = 1_000;
    private long requests;
    private @Nullable Yield claim;

    OneOfThree() {
        start();
        meetPeers();
        run(Admission.PATIENCE_MS);
        effects.clear();
    }

    /** A node 0 that has just started, and has no connections to its peers yet. */
    static OneOfThree justStarted() {
        OneOfThree fresh = new OneOfThree();
        fresh.machine = new LaneMachine(id(0), ReplicationConfig.standard(), Lane.WHOLE, new SplittableRandom(8));
        fresh.start();
        fresh.effects.clear();
        return fresh;
    }

    /** What the home of another cluster has stored after one write. */
    static KvObject someValue() {
        var other = new OneOfThree();
        other.runUntilIdle();
        return other.stored();
    }

    /** Restarts node 0 on the same disk. The new process has no connections to its peers yet. */
    void restart(RepairLimits limits) {
        machine = new LaneMachine(
                id(0), ReplicationConfig.standard().with(limits), Lane.WHOLE, new SplittableRandom(nowMs));
        machine.restore(List.copyOf(notes.headMap(new byte[] {Note.HINT}).values()));
        start();
        effects.clear();
    }

    /** Restarts node 0 on the same disk, with this ring as its first. */
    void restart(RepairLimits limits, ReplicationInput.RingChanged first) {
        machine = new LaneMachine(
                id(0), ReplicationConfig.standard().with(limits), Lane.WHOLE, new SplittableRandom(nowMs));
        machine.restore(notes.values().stream()
                .filter(note -> note.name()[0] != Note.HINT)
                .toList());
        effects.clear();
        step(first);
        step(new ReplicationInput.StandingChanged(Standing.VOTING));
    }

    private void start() {
        become(1, Loss.NONE);
        step(new ReplicationInput.StandingChanged(Standing.VOTING));
        step(new ReplicationInput.Tick(nowMs));
    }

    void meetPeers() {
        step(new ReplicationInput.MembersChanged(new TreeSet<>(List.of(id(1), id(2)))));
        step(new ReplicationInput.LinkOpened(id(1)));
        step(new ReplicationInput.LinkOpened(id(2)));
    }

    static NodeId id(int number) {
        return new NodeId(number, 0, number);
    }

    // ---- the replicas of the only shard

    /**
     * Tells node 0 of a new row of the shard. The peers use the same one from now on.
     *
     * @param at the row's epoch
     * @param loss whether acknowledged writes of the shard may have been lost
     * @param incomplete the numbers of the incomplete replicas
     */
    void become(long at, Loss loss, Integer... incomplete) {
        step(change(at, loss, incomplete));
    }

    /** The input by which {@link #become} tells node 0. */
    ReplicationInput.RingChanged change(long at, Loss loss, Integer... incomplete) {
        return change(ring(at), loss, incomplete);
    }

    private ReplicationInput.RingChanged change(Ring ring, Loss loss, Integer... incomplete) {
        epoch = ring.epoch();
        ShardEntry entry = ring.entry(0);
        List<NodeId> complete = new ArrayList<>(entry.replicas());
        List.of(incomplete).forEach(number -> complete.remove(id(number)));
        return new ReplicationInput.RingChanged(
                ring, buckets, List.of(new Row(entry, complete, loss)), unsettled, features);
    }

    int hints() {
        return machine.hints().size();
    }

    /** Replaces node 2 with node 3 in the shard's replica set, under the epoch {@code at}. */
    void replaceLast(long at) {
        step(change(ring(at, 0, 1, 3), Loss.NONE));
    }

    /** Adds nodes 3 and 4 to the shard's replica set and raises W to 3, under the epoch {@code at}. */
    void growToFive(long at) {
        epoch = at;
        Ring ring = ring(at, 0, 1, 2, 3, 4);
        step(new ReplicationInput.RingChanged(ring, List.of(bucket("default", 3))));
        step(new ReplicationInput.MembersChanged(new TreeSet<>(List.of(id(1), id(2), id(3), id(4)))));
        IntStream.rangeClosed(1, 4).forEach(peer -> step(new ReplicationInput.LinkOpened(id(peer))));
    }

    /** Gives the place of node 0 in the shard's replica set to node 3, which is in the same zone. */
    void leaveShard(long at) {
        List<RingNode> nodes =
                IntStream.range(0, 4).mapToObj(i -> node(i, i % 3)).toList();
        var entry = new ShardEntry(0, at, List.of(id(1), id(3), id(2)));
        step(change(Ring.at("c", at, 3, nodes, List.of(entry)), Loss.NONE));
        step(new ReplicationInput.MembersChanged(new TreeSet<>(entry.replicas())));
        step(new ReplicationInput.LinkOpened(id(3)));
    }

    private static RingNode node(int number, int zone) {
        return new RingNode(id(number), "n" + number, "z" + zone, 1, "h" + number, Fleet.PORTS);
    }

    static Ring ring(long epoch) {
        return ring(epoch, 0, 1, 2);
    }

    private static Ring ring(long epoch, int... numbers) {
        List<RingNode> nodes = IntStream.of(numbers).mapToObj(i -> node(i, i)).toList();
        List<NodeId> replicas = nodes.stream().map(RingNode::id).toList();
        return Ring.at("c", epoch, numbers.length, nodes, List.of(new ShardEntry(0, epoch, replicas)));
    }

    static BucketSettings bucket(String name, int write) {
        return new BucketSettings(name, Mode.QUORUM, Conflict.SIBLINGS, Level.exactly(2), Level.exactly(write), false);
    }

    // ---- time and inputs

    void pass(int ms) {
        nowMs += ms;
    }

    /** Advances the clock by {@code ms}, with a timer tick every 10 ms. */
    void run(int ms) {
        for (int passed = 0; passed < ms; passed += 10) {
            pass(10);
            step(new ReplicationInput.Tick(nowMs));
        }
    }

    void step(ReplicationInput input) {
        inputs.add(input);
        for (ReplicationInput next = inputs.poll(); next != null; next = inputs.poll()) {
            machine.step(nowMs, next, this::perform);
        }
    }

    void hear(NodeId from, ReplicationMessage message) {
        step(new Received(from, message));
    }

    private void note(ReplicationEffect effect) {
        effects.add(effect);
        if (effect instanceof ReplicationEffect.Send(NodeId ignored, Yield asked)) {
            claim = asked;
        }
    }

    private void perform(ReplicationEffect effect) {
        note(effect);
        switch (effect) {
            case ReplicationEffect.Load(long loadId, Key key) ->
                (readsWait ? late : inputs)
                        .add(
                                readsFail
                                        ? new ReplicationInput.LoadFailed(loadId)
                                        : new ReplicationInput.Loaded(loadId, disk.getOrDefault(key, KvObject.ABSENT)));
            case ReplicationEffect.Store(long storeId, Key key, KvObject object, var _, var _, var _, var _) -> {
                disk.put(key, object);
                (storesWait ? late : inputs)
                        .add(
                                storesFail
                                        ? new ReplicationInput.StoreFailed(storeId)
                                        : new ReplicationInput.Stored(storeId));
            }
            case ReplicationEffect.Send(NodeId to, Probe probe)
            when !deaf.contains(to) ->
                inputs.add(new Received(to, new ProbeAnswer(probe.id(), Standing.VOTING, peers, nowMs + peersAheadMs)));
            case ReplicationEffect.Send(NodeId to, Yield(long claim, long ignored, int shard))
            when yielding && !deaf.contains(to) -> inputs.add(new Received(to, new Yielded(claim, shard)));
            default -> performOnNotes(effect);
        }
    }

    private void performOnNotes(ReplicationEffect effect) {
        if (effect instanceof ReplicationEffect.WriteNotes write && notesFail) {
            inputs.add(new ReplicationInput.NotesFailed(write.id()));
        } else if (effect instanceof ReplicationEffect.WriteNotes(long id, List<Note> written)) {
            written.forEach(note ->
                    notes.compute(note.name(), (name, former) -> note.content().length == 0 ? null : note));
            (notesWait ? late : inputs).add(new NotesWritten(id));
        } else if (effect instanceof ReplicationEffect.ReadNotes(long id, Note.Range range)) {
            inputs.add(new NotesRead(
                    id, List.copyOf(notes.subMap(range.from(), range.to()).values())));
        }
    }

    /** The last message in which node 0 asked a replica to back it. */
    Yield claim() {
        return Objects.requireNonNull(claim);
    }

    /** Delivers a probe in which the peer says whether it is steady or warming up. */
    void saysPace(int peer, Pace pace) {
        hear(id(peer), new Probe(1, Standing.VOTING, pace, nowMs));
    }

    /** Completes the oldest of the disk reads and writes that the fake disk is holding back. */
    void finishOne() {
        step(late.remove());
    }

    // ---- what clients and peers say

    long put(String value, @Nullable Version context) {
        return submit(
                new Operation.Put(Kind.BYTES, "", value.getBytes(StandardCharsets.UTF_8), Expiry.NEVER, Condition.NONE),
                context);
    }

    long get() {
        return submit(new Operation.Read(), null);
    }

    long ask(ClientRequest request) {
        step(new ReplicationInput.Submit(++requests, request));
        return requests;
    }

    private long submit(Operation operation, @Nullable Version context) {
        return ask(request(operation, context));
    }

    static ClientRequest request(Operation operation, @Nullable Version context) {
        return new ClientRequest(KEY, operation, new Levels(2, 2, Durability.FSYNC, 1), context, 0, 2_000);
    }

    /** Answers, with this object, every read request that node 0 has sent to another replica. */
    void answerReads(KvObject object) {
        for (var asked : sent(ReadReplica.class)) {
            hear(asked.to(), new ReadAnswer(asked.message().id(), epoch, object.digest(), object));
        }
    }

    /** Acknowledges all writes that were sent to other replicas. */
    void acknowledgeWrites() {
        for (var asked : sent(WriteReplica.class)) {
            hear(asked.to(), new WriteAck(asked.message().id(), epoch));
        }
    }

    /**
     * Writes the key once and completes that write. A new home reads a key from the other replicas before it first
     * overwrites it, so the test's own writes then need no such read.
     */
    void runUntilIdle() {
        put("first", null);
        answerReads(KvObject.ABSENT);
        acknowledgeWrites();
        effects.clear();
    }

    // ---- what the machine did

    /** The messages of this kind that node 0 has sent since the test last cleared {@code effects}. */
    <M extends ReplicationMessage> List<Sent<M>> sent(Class<M> kind) {
        List<Sent<M>> sent = new ArrayList<>();
        for (ReplicationEffect effect : effects) {
            if (effect instanceof ReplicationEffect.Send(NodeId to, ReplicationMessage message)
                    && kind.isInstance(message)) {
                sent.add(new Sent<>(to, kind.cast(message)));
            }
        }
        return sent;
    }

    /** The nodes to which the messages of {@link #sent} went, in the same order. */
    <M extends ReplicationMessage> List<NodeId> receivers(Class<M> kind) {
        return sent(kind).stream().map(Sent::to).toList();
    }

    /** The effects of this kind since the test last cleared {@code effects}. */
    <T> List<T> of(Class<T> kind) {
        return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** The reasons of the refusals that node 0 has sent. */
    List<Refused.Reason> refusals() {
        return sent(Refused.class).stream().map(sent -> sent.message().reason()).toList();
    }

    /** The reply to this request, which must be of the given kind. */
    <R extends ClientReply> R reply(long request, Class<R> kind) {
        assertThat(replyTo(request)).isInstanceOf(kind);
        return kind.cast(Objects.requireNonNull(replyTo(request)));
    }

    record Sent<M extends ReplicationMessage>(NodeId to, M message) {}

    @Nullable
    ClientReply replyTo(long request) {
        ClientReply found = null;
        for (ReplicationEffect effect : effects) {
            if (effect instanceof ReplicationEffect.Reply(long id, ClientReply reply) && id == request) {
                found = reply;
            }
        }
        return found;
    }

    /**
     * The epochs for which node 0 has reported that it has settled. Covers the time since the test last cleared
     * {@code effects}.
     */
    List<Long> settled() {
        return of(ReplicationEffect.Settled.class).stream()
                .map(ReplicationEffect.Settled::epoch)
                .toList();
    }

    KvObject stored() {
        return disk.getOrDefault(KEY, KvObject.ABSENT);
    }
}
