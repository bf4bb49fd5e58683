package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.HeapScratch;
import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Store;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.WriteByReference;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.WorkerTask;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The lanes of three nodes, each a replica of all shards, on instant disks and links. Node 0 is the preferred home. */
final class ThreeLanes {
    static final Key KEY = key("key");
    static final BucketSettings QUORUM = BucketSettings.named("default");

    static final BucketSettings LED = BucketSettings.led("default");
    static final BucketSettings LARGEST_PAIRS =
            LED.with(new BucketTraits(false, false, BucketTraits.MAX_PAIR_BYTES, false));

    record Sent(int from, int to, ReplicationMessage message) {
        boolean isWrite() {
            return message instanceof WriteReplica
                    || message instanceof HashedWrite
                    || message instanceof WriteByReference;
        }
    }

    private record Input(int node, ReplicationInput input) {}

    static final class Disk implements WorkerTask.Worker {
        final Map<Key, KvObject> objects = new HashMap<>();
        final HashTree tree = new HashTree();
        final List<HeapScratch> files = new ArrayList<>();
        final TreeMap<byte[], Note> notes = new TreeMap<>(Arrays::compareUnsigned);

        /** The results of the deferred writes, which the lane gets with the next sync. */
        final List<ReplicationInput> deferred = new ArrayList<>();

        long deferredAtMs;
        boolean refusesObjects;
        boolean refusesNotes;
        boolean refusesScratch;
        boolean damagesScratch;
        boolean refusesListing;
        int listed;
        int pins;
        int writes;
        long noteBytes;
        long valueBytes;
        IntFunction<Scripts> scripts = Host.PLAIN::scripts;

        int valueBytes() {
            return objects.values().stream().mapToInt(KvObject::valueBytes).sum();
        }

        @Override
        public KvObject read(Key key) {
            return objects.getOrDefault(key, KvObject.ABSENT);
        }

        @Override
        public boolean list(int slot, Key from, BiPredicate<Key, KvObject> visitor) {
            List<Key> keys = objects.keySet().stream()
                    .filter(key -> key.slot() == slot && key.bucket() == from.bucket())
                    .filter(key -> Arrays.compareUnsigned(key.bytes(), from.bytes()) >= 0)
                    .sorted()
                    .toList();
            for (Key key : keys) {
                listed++;
                if (!visitor.test(key, read(key))) {
                    break;
                }
            }
            return !refusesListing;
        }

        @Override
        public WorkerTask.Pin pin(SlotRange slots) {
            var copy = new Disk();
            copy.objects.putAll(objects);
            pins++;
            return new WorkerTask.Pin() {
                @Override
                public KvObject read(Key key) {
                    return copy.read(key);
                }

                @Override
                public boolean list(int slot, Key from, BiPredicate<Key, KvObject> visitor) {
                    return copy.list(slot, from, visitor);
                }

                @Override
                public void close() {
                    pins--;
                }
            };
        }

        @Override
        public Scripts scripts(int bucket) {
            return scripts.apply(bucket);
        }

        @Override
        public Scratch newScratch() {
            if (refusesScratch) {
                throw new UncheckedIOException(new IOException("the disk is full"));
            }
            files.add(new HeapScratch());
            files.getLast().isDamaged = damagesScratch;
            return files.getLast();
        }
    }

    final List<Disk> disks = List.of(new Disk(), new Disk(), new Disk());
    final List<Sent> sent = new ArrayList<>();
    Predicate<Sent> lost = message -> false;
    long clocksAheadMs;

    /** The messages between leaders that are kept in {@link #withheld} until a test runs them. */
    Predicate<TransactionMessage> withholds = _ -> false;

    /** Those that fail at once, as if their shard had no majority. */
    Predicate<TransactionMessage> fails = _ -> false;

    ErrorCode failsWith = ErrorCode.QUORUM_UNAVAILABLE;

    final List<Runnable> withheld = new ArrayList<>();

    /** Runs whenever node 0 looks up a key. */
    Runnable beforeLoad = () -> {};

    /** Gets the tasks for worker threads. */
    Consumer<Runnable> workers = Runnable::run;

    BiConsumer<Integer, ReplicationEffect> others = (node, effect) -> {};

    private final List<Feature> further;
    private final Map<Integer, LaneMachine> running = new TreeMap<>();
    private final ArrayDeque<Input> inputs = new ArrayDeque<>();
    private final Map<Long, ClientReply> replies = new HashMap<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private BucketSettings bucket;
    private ReplicationInput.RingChanged ring;
    private long nowMs = 1_000;
    private long requests;

    ThreeLanes(BucketSettings bucket, Feature... further) {
        this.further = List.of(further);
        this.bucket = bucket;
        ring = withFurther(ring(bucket, 1, 0));
        IntStream.range(0, 3).forEach(this::start);
        run(3_000);
    }

    static Key key(String name) {
        return new Key(0, name.getBytes(StandardCharsets.UTF_8));
    }

    static List<BucketSettings> modes() {
        return List.of(LED, QUORUM);
    }

    /** The Redis command in this line. */
    static Operation.Call command(String line) {
        Words words = Words.of(line.split(" ", -1));
        Spec spec = Objects.requireNonNull(Specs.inPrograms(words.name()));
        return new Operation.Call(
                words, spec.keys(words).stream().map(KEY::beside).toList(), spec.onlyReads(), Grant.ALL);
    }

    static ClientRequest call(String line) {
        return request(KEY, command(line));
    }

    static Operation.Put put(int bytes) {
        return put(bytes, Expiry.NEVER);
    }

    static Operation.Put put(int bytes, Expiry expiry) {
        return new Operation.Put(Kind.BYTES, "", new byte[bytes], expiry, Condition.NONE);
    }

    static Operation.Program program(List<Step> steps) {
        return new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
    }

    static NodeId id(int node) {
        return new NodeId(node, 0, node);
    }

    static ReplicationInput.RingChanged ring(BucketSettings bucket, long epoch, int splits) {
        List<RingNode> nodes = IntStream.range(0, 3)
                .mapToObj(i -> new RingNode(id(i), "n" + i, "z" + i, 1, "h" + i, new Ports(1, 2, 3, 4, 5)))
                .toList();
        List<ShardEntry> entries = IntStream.range(0, 8 << splits)
                .mapToObj(shard -> new ShardEntry(shard, epoch, List.of(id(0), id(1), id(2))))
                .toList();
        return new ReplicationInput.RingChanged(
                Ring.at("c", epoch, 3, nodes, new Ring.Shards(entries, splits)),
                List.of(bucket),
                entries.stream().map(Row::whole).toList(),
                new TreeSet<>(),
                EnumSet.of(
                        Feature.SLOT_AGREEMENT,
                        Feature.LEADERS,
                        Feature.REDIS,
                        Feature.FAILOVER,
                        Feature.PARTIAL_ROUNDS,
                        Feature.LONG_PROGRAMS,
                        Feature.SPILLING,
                        Feature.HELD_REPLIES,
                        Feature.DATABASES,
                        Feature.EXTENDED_COMMANDS));
    }

    private ReplicationInput.RingChanged withFurther(ReplicationInput.RingChanged usual) {
        EnumSet<Feature> features = EnumSet.copyOf(usual.features());
        features.addAll(further);
        return new ReplicationInput.RingChanged(usual.ring(), List.of(bucket), usual.rows(), new TreeSet<>(), features);
    }

    /** Turns on all features, and answers the scans and notes that sweeps need. */
    ThreeLanes sweeping() {
        var next = ring(bucket, 2, 0);
        ring = new ReplicationInput.RingChanged(
                next.ring(), List.of(bucket), next.rows(), new TreeSet<>(), Feature.upTo(Feature.KNOWN_LEVEL));
        running.keySet().forEach(node -> tell(node, ring));
        others = this::answerScansAndNotes;
        return this;
    }

    void answerScansAndNotes(int node, ReplicationEffect effect) {
        if (effect instanceof ReplicationEffect.WriteNotes write) {
            tell(node, new NotesWritten(write.id()));
        } else if (effect instanceof ReplicationEffect.Scan scan) {
            answer(node, scan);
        }
    }

    /** Gives the bucket other settings. The shards must not have been split. */
    void declare(BucketSettings changed) {
        bucket = changed;
        renewEpochs(0);
    }

    void renewEpochs(int splits) {
        ring = withFurther(ring(bucket, ring.ring().epoch() + 1, splits));
        running.keySet().forEach(node -> tell(node, ring));
    }

    void start(int node) {
        var machine = new LaneMachine(id(node), ReplicationConfig.standard(), Lane.WHOLE, random.split());
        machine.runScriptsBy(disks.get(node)::scripts);
        machine.restore(List.copyOf(disks.get(node).notes.values()));
        tell(node, ring);
        tell(node, new ReplicationInput.StandingChanged(Standing.VOTING));
        tell(node, new ReplicationInput.Tick(nowMs));
        tell(node, new ReplicationInput.MembersChanged(new TreeSet<>(List.of(id(0), id(1), id(2)))));
        for (int peer : running.keySet()) {
            tell(node, new ReplicationInput.LinkOpened(id(peer)));
            tell(peer, new ReplicationInput.LinkOpened(id(node)));
        }
        running.put(node, machine);
    }

    void kill(int node) {
        running.remove(node);
        disks.get(node).deferred.clear();
        running.keySet().forEach(peer -> tell(peer, new ReplicationInput.LinkClosed(id(node))));
        run(0);
    }

    long nowMs() {
        return nowMs;
    }

    LaneMachine machine(int node) {
        return Objects.requireNonNull(running.get(node));
    }

    /** Lets a long program on node 0 keep only so many bytes of pages in memory. */
    void spillBeyond(long bytes) {
        machine(0).chargeTo(new NodeMemory() {
            @Override
            public long spillBytes() {
                return bytes;
            }
        });
    }

    /** Lets a program on node 0 use only so many bytes. */
    void limitPrograms(long bytes) {
        machine(0).chargeTo(new NodeMemory() {
            @Override
            public long programBytes() {
                return bytes;
            }
        });
    }

    Leaders leaders(int node) {
        return Objects.requireNonNull(running.get(node)).leaders();
    }

    void tell(int node, ReplicationInput input) {
        inputs.add(new Input(node, input));
    }

    /** Queues a request, and returns the number for {@link #reply}. */
    long submit(int node, Key key, Operation operation) {
        return submit(node, request(key, operation));
    }

    /** Submits a Redis command under its first key. */
    long submit(int node, String line) {
        Operation.Call call = command(line);
        return submit(node, call.keys().getFirst(), call);
    }

    static ClientRequest request(Key key, Operation operation) {
        return SampleRequests.of(key, operation, 2, 2);
    }

    boolean recordsNothing() {
        return running.values().stream()
                .allMatch(machine -> machine.explanations().isIdle());
    }

    long submit(int node, ClientRequest request) {
        tell(node, new ReplicationInput.Submit(++requests, request));
        return requests;
    }

    boolean isAnswered(long request) {
        return replies.containsKey(request);
    }

    /** Runs until the request is answered. */
    ClientReply reply(long request) {
        run(0);
        for (int ticks = 0; ticks < 300 && !isAnswered(request); ticks++) {
            run(10);
        }
        return Objects.requireNonNull(replies.get(request), "no answer");
    }

    /** Waits for the answer to a Redis command, whose request must not fail. */
    Answer answerTo(long request) {
        assertThat(reply(request).failure()).isNull();
        return ((ClientReply.Answered) reply(request)).answer();
    }

    /** The result of an increment, which must succeed. */
    long number(long request) {
        assertThat(reply(request).failure()).isNull();
        return ((ClientReply.Written) reply(request)).result().number();
    }

    /** Runs the commands as one transaction, and returns their answers, with all parts of the streamed ones. */
    List<Answer> exec(int node, List<Operation> operations) {
        List<Step> steps = operations.stream().map(each -> new Step(KEY, each)).toList();
        ClientReply reply = reply(submit(node, KEY, program(steps)));
        assertThat(reply.failure()).isNull();
        return ((ClientReply.Ran) reply)
                .steps().stream()
                        .map(step -> whole(node, ((ClientReply.Answered) step).answer()))
                        .toList();
    }

    /** Fetches the parts of a streamed answer, as the client's node does. */
    Answer whole(int node, Answer answer) {
        if (!(answer instanceof Answer.Streamed streamed)) {
            return answer instanceof Answer.Array(List<Answer> all)
                    ? Answer.array(all.stream().map(each -> whole(node, each)).toList())
                    : answer;
        }
        List<byte[]> parts = streamed.parts().stream()
                .map(name -> Objects.requireNonNull(part(node, streamed, name)).value())
                .toList();
        if (streamed.isString()) {
            WireWriter string = new WireWriter();
            parts.forEach(page -> string.putRaw(ChunkedString.content(page)));
            return Answer.bulk(Arrays.copyOfRange(
                    string.toBytes(), streamed.skippedBytes(), streamed.skippedBytes() + (int) streamed.count()));
        }
        assertThat(part(node, streamed, SpilledAnswer.endOf(streamed))).isNull();
        List<Answer> all = parts.stream()
                .flatMap(part -> SpilledAnswer.elements(part).stream())
                .toList();
        assertThat(all).hasSize((int) streamed.count());
        return streamed.type() == '*'
                ? Answer.array(all)
                : streamed.type() == '~' ? new Answer.Members(all) : new Answer.Pairs(all);
    }

    @Nullable
    Sibling part(int node, Answer.Streamed answer, byte[] name) {
        return ((ClientReply.Value) reply(submit(node, new Key(answer.bucket(), name), new Operation.Read())))
                .object()
                .newest(0);
    }

    /** The pages on this node's disk that no key links, and the links that lead to no page. */
    List<PageId> strayPages(int node) {
        Set<Key> pages = new HashSet<>();
        ArrayDeque<Key> linked = new ArrayDeque<>();
        Consumer<Key> follow =
                key -> Orphans.linksOf(disks.get(node).read(key)).forEach(id -> linked.add(key.hidden(id.name())));
        disks.get(node).objects.forEach((key, object) -> {
            if (!key.isHidden()) {
                follow.accept(key);
            } else if (object.newest(0) != null && PageId.named(key.bytes()) != null) {
                pages.add(key);
            }
        });
        Set<Key> strays = new HashSet<>();
        for (Key page = linked.poll(); page != null; page = linked.poll()) {
            if (pages.remove(page)) {
                follow.accept(page);
            } else {
                strays.add(page);
            }
        }
        strays.addAll(pages);
        return strays.stream()
                .map(page -> Objects.requireNonNull(PageId.named(page.bytes())))
                .toList();
    }

    /** Answers a scan of this node's disk with a single page. */
    void answer(int node, ReplicationEffect.Scan scan) {
        Key after = scan.after();
        List<StoredObject> page = disks.get(node).objects.entrySet().stream()
                .filter(one -> scan.slots().contains(one.getKey().slot())
                        && !one.getValue().isAbsent())
                .filter(one -> after == null || Key.STORE_ORDER.compare(one.getKey(), after) > 0)
                .sorted(Map.Entry.comparingByKey(Key.STORE_ORDER))
                .map(one -> new StoredObject(one.getKey(), one.getValue()))
                .toList();
        tell(node, new ReplicationInput.Scanned(scan.scanId(), page, ReplicationMessage.End.LAST));
    }

    /** The objects that were sent to replicas, with or without hashes. */
    List<WriteReplica> writes() {
        return sent.stream()
                .filter(one -> one.isWrite() && !(one.message instanceof WriteByReference))
                .map(one -> one.message instanceof HashedWrite hashed ? hashed.write() : (WriteReplica) one.message)
                .toList();
    }

    long count(Class<?> kind) {
        return sent.stream().map(Sent::message).filter(kind::isInstance).count();
    }

    void run(int ms) {
        drain();
        for (int passed = 0; passed < ms; passed += 10) {
            nowMs += 10;
            running.keySet().stream()
                    .filter(node -> nowMs >= disks.get(node).deferredAtMs + Durability.DEFERRED_MS)
                    .forEach(this::sync);
            running.keySet().forEach(node -> tell(node, new ReplicationInput.Tick(nowMs + clocksAheadMs)));
            drain();
        }
    }

    private void drain() {
        int resumptions = 0;
        while (!inputs.isEmpty()) {
            Input next = inputs.remove();
            resumptions = next.input instanceof ReplicationInput.Resumed ? resumptions + 1 : 0;
            if (resumptions > 1_000_000) {
                throw new AssertionError("node " + next.node + " resumes endlessly, which would block its event loop");
            }
            LaneMachine machine = running.get(next.node);
            if (machine != null) {
                machine.step(nowMs, next.input, effect -> perform(next.node, effect));
            }
        }
    }

    private void perform(int node, ReplicationEffect effect) {
        Disk disk = disks.get(node);
        switch (effect) {
            case ReplicationEffect.Send(NodeId to, ReplicationMessage message) ->
                send(new Sent(node, to.low(), message));
            case ReplicationEffect.Request request -> pass(node, request);
            case ReplicationEffect.Reply(long id, ClientReply reply)
            when id < 0 -> tell(node, new ReplicationInput.Replied(-id, reply));
            case ReplicationEffect.Reply(long id, ClientReply reply) -> replies.put(id, reply);
            case ReplicationEffect.Resume(long id) -> tell(node, new ReplicationInput.Resumed(id));
            case ReplicationEffect.Load(long id, Key key) -> {
                if (node == 0) {
                    beforeLoad.run();
                }
                tell(node, new ReplicationInput.Loaded(id, disk.objects.getOrDefault(key, KvObject.ABSENT)));
            }
            case ReplicationEffect.ReadHashes(long id, List<SlotRange> ranges) ->
                tell(node, new ReplicationInput.HashesRead(id, disk.tree.hashes(ranges)));
            case Store store -> afterSync(node, store.durability(), store(disk, store));
            case ReplicationEffect.SyncDeferred _ -> sync(node);
            case ReplicationEffect.WriteJournals(long id, List<Note> notes, Durability durability) -> {
                disk.writes++;
                if (!disk.refusesNotes) {
                    notes.forEach(note ->
                            disk.notes.compute(note.name(), (_, _) -> note.content().length == 0 ? null : note));
                    disk.noteBytes += notes.stream().mapToLong(Note::sizeBytes).sum();
                }
                var result = disk.refusesNotes ? new ReplicationInput.NotesFailed(id) : new NotesWritten(id);
                afterSync(node, durability, result);
            }
            case ReplicationEffect.RunOnWorker(long id, WorkerTask task) -> {
                Runnable run = () -> {
                    task.run(disk);
                    tell(node, new ReplicationInput.Resumed(id));
                };
                workers.accept(run);
            }
            default -> others.accept(node, effect);
        }
    }

    private void afterSync(int node, Durability durability, ReplicationInput result) {
        Disk disk = disks.get(node);
        disk.deferredAtMs = disk.deferred.isEmpty() ? nowMs : disk.deferredAtMs;
        disk.deferred.add(result);
        if (durability != Durability.DEFERRED) {
            sync(node);
        }
    }

    private void sync(int node) {
        disks.get(node).deferred.forEach(result -> tell(node, result));
        disks.get(node).deferred.clear();
    }

    private void pass(int node, ReplicationEffect.Request request) {
        Runnable submit = () -> tell(node, new ReplicationInput.Submit(-request.id(), request.request()));
        TransactionMessage message = ((Operation.Participate) request.request().operation()).message();
        if (fails.test(message)) {
            var failed = ClientReply.Failed.notApplied(failsWith, "no majority");
            tell(node, new ReplicationInput.Replied(request.id(), failed));
        } else if (withholds.test(message)) {
            withheld.add(submit);
        } else {
            submit.run();
        }
    }

    private void send(Sent one) {
        sent.add(one);
        if (!lost.test(one)) {
            tell(one.to, new ReplicationInput.Received(id(one.from), one.message));
        }
    }

    private static ReplicationInput store(Disk disk, Store store) {
        if (disk.refusesObjects) {
            return new ReplicationInput.StoreFailed(store.storeId());
        }
        disk.writes++;
        disk.valueBytes += store.keepsValue() ? 0 : store.object().valueBytes();
        disk.objects.put(store.key(), store.object());
        disk.tree.apply(store.key().slot(), store.hashChange());
        return new ReplicationInput.Stored(store.storeId());
    }
}
