package dev.kvorum.core.explain;

import dev.kvorum.core.lane.Term;
import dev.kvorum.core.request.Explanation;
import dev.kvorum.core.request.Explanation.Asked;
import dev.kvorum.core.request.Explanation.Locking;
import dev.kvorum.core.request.Explanation.Purpose;
import dev.kvorum.core.request.Explanation.Source;
import dev.kvorum.core.request.Explanation.State;
import dev.kvorum.core.request.Explanation.Times;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What has been done so far for one request that wants an explanation. It decides nothing. */
final class Recording implements Recorder {

    /** Keeps the explanation of a request small that starts over many times. */
    private static final int MAX_ASKED = 32;

    private static final class Question {
        final NodeId node;
        final Purpose purpose;
        final long id;
        final long askedUs;
        State state = State.PENDING;
        boolean isAwaited = true;
        long tookUs;
        String version = "";

        /** An answer without an object has the version of any other answer with this digest. */
        @Nullable
        Long digest;

        boolean isSameAsOwn;

        Question(NodeId node, Purpose purpose, long id, long askedUs) {
            this.node = node;
            this.purpose = purpose;
            this.id = id;
            this.askedUs = askedUs;
        }
    }

    final Key key;
    final int shard;
    final Set<Object> topics = new LinkedHashSet<>();

    private final Explanations lane;
    private final List<Question> questions = new ArrayList<>();
    private final Map<Long, String> versions = new HashMap<>();
    private final Set<NodeId> polled = new LinkedHashSet<>();
    private Source source = Source.NONE;
    private String ownVersion = "";
    private @Nullable NodeId forwardedTo;
    private @Nullable Term term;
    private long round;
    private Purpose writing = Purpose.WRITE;
    private Locking locking = Locking.NONE;
    private boolean isLoading;
    private long countedUs;
    private long syncUs;
    private long lookUpUs;
    private long networkUs;
    private long queueUs;

    Recording(Explanations lane, Key key, int shard) {
        this.lane = lane;
        this.key = key;
        this.shard = shard;
        this.countedUs = lane.nowUs();
    }

    // ---- what the protocols tell

    @Override
    public void follow(long id) {
        lane.subscribe(id, this);
    }

    @Override
    public void followRepair(long id) {
        writing = Purpose.REPAIR;
        follow(id);
    }

    @Override
    public void awaitOwn() {
        lane.subscribe(key, this);
        ask(lane.self, Purpose.READ, 0, null);
    }

    @Override
    public void onOwn(KvObject object) {
        lane.unsubscribe(key, this);
        for (Question question : answer(lane.self, State.ANSWERED, asked -> asked.id == 0)) {
            question.version = note(object);
            ownVersion = ownVersion.isEmpty() ? question.version : ownVersion;
            source = source == Source.NONE ? Source.MEMORY : source;
        }
    }

    @Override
    public void awaitMajority(Term led, long number) {
        term = led;
        round = number;
        polled.clear();
        lane.subscribe(shard, this);
    }

    @Override
    public void onHeld() {
        count();
        questions.forEach(question -> question.isAwaited = false);
        forwardedTo = null;
        term = null;
    }

    @Override
    public void onLockWait(long ms) {
        locking = locking.then(new Locking(ms * 1_000, 0, 0, 0));
    }

    @Override
    public void onCrossed(int slots, int attempts, int convoy) {
        locking = locking.then(new Locking(0, slots, attempts, convoy));
    }

    // ---- what the lane's effects and inputs show

    void onLoad(long loadId) {
        count();
        isLoading = true;
        lane.unsubscribe(key, this);
        follow(loadId);
    }

    void onLoaded(Source found) {
        count();
        isLoading = false;
        source = source == Source.NONE ? found : source;
    }

    void onForwarded(NodeId to) {
        count();
        forwardedTo = to;
    }

    void onWrite(NodeId to, long id, KvObject object) {
        ask(to, writing, id, object);
    }

    void ask(NodeId node, Purpose purpose, long id, @Nullable KvObject sent) {
        count();
        boolean isRepeated = questions.stream().anyMatch(one -> one.isAwaited && one.id == id && one.node.equals(node));
        if (!isRepeated && questions.size() < MAX_ASKED) {
            questions.add(new Question(node, purpose, id, countedUs));
            questions.getLast().version = sent == null ? "" : note(sent);
        }
    }

    void onAnswer(NodeId from, long id, State state) {
        answer(from, state, asked -> asked.id == id);
    }

    void onRead(NodeId from, long id, long digest, @Nullable KvObject object) {
        if (object != null) {
            note(object);
        }
        answer(from, State.ANSWERED, asked -> asked.id == id).forEach(question -> question.digest = digest);
    }

    void onSame(NodeId from, long id) {
        answer(from, State.ANSWERED, asked -> asked.id == id).forEach(question -> question.isSameAsOwn = true);
    }

    /** A Propose of this round was sent, or a Confirm if the round is 0. Only the first for each replica is shown. */
    void onMajorityAsked(NodeId to, long id, Term asked, long number) {
        Purpose purpose = number == 0 ? Purpose.CONFIRM : Purpose.PROPOSE;
        if (awaits(asked, number) && polled.add(to)) {
            ask(to, purpose, id, null);
            follow(id);
        }
    }

    void onAccepted(NodeId from, Term accepted, long number) {
        if (awaits(accepted, number)) {
            answer(from, State.ANSWERED, asked -> asked.purpose == Purpose.PROPOSE);
        }
    }

    void onConfirmed(NodeId from, Term confirmed, long id) {
        if (awaits(confirmed, 0)) {
            answer(from, State.ANSWERED, asked -> asked.purpose == Purpose.CONFIRM && asked.id <= id);
        }
    }

    private boolean awaits(Term other, long number) {
        return other.equals(term) && (round == 0 ? number == 0 : number >= round);
    }

    private List<Question> answer(NodeId from, State state, Predicate<Question> meant) {
        count();
        List<Question> answered = questions.stream()
                .filter(one -> one.isAwaited && one.node.equals(from) && meant.test(one))
                .toList();
        for (Question question : answered) {
            question.state = state;
            question.isAwaited = false;
            question.tookUs = countedUs - question.askedUs;
        }
        return answered;
    }

    private String note(KvObject object) {
        return versions.computeIfAbsent(
                object.digest(),
                first -> object.isAbsent() ? "absent" : object.version().toString());
    }

    /** Books the time since the last event to what the request was waiting for. */
    private void count() {
        long passedUs = Math.max(0, lane.nowUs() - countedUs);
        countedUs += passedUs;
        if (questions.stream().anyMatch(this::isOwnWrite)) {
            syncUs += passedUs;
        } else if (isLoading) {
            lookUpUs += passedUs;
        } else if (forwardedTo != null
                || questions.stream().anyMatch(one -> one.isAwaited && !one.node.equals(lane.self))) {
            networkUs += passedUs;
        } else {
            queueUs += passedUs;
        }
    }

    private boolean isOwnWrite(Question one) {
        return one.isAwaited
                && one.node.equals(lane.self)
                && one.purpose != Purpose.READ
                && one.purpose != Purpose.CONFIRM;
    }

    // ---- the end

    /** The explanation, which includes that of the node to which the request was forwarded, if it gave one. */
    Explanation end(@Nullable Explanation further, Function<NodeId, String> names) {
        count();
        List<String> path = new ArrayList<>(List.of(names.apply(lane.self)));
        if (further != null) {
            path.addAll(further.path());
            Times times = around(further.times());
            return new Explanation(
                    path, further.shard(), further.source(), further.asked(), times, locking.then(further.locking()));
        }
        if (forwardedTo != null) {
            path.add(names.apply(forwardedTo));
        }
        List<Asked> asked = questions.stream()
                .map(one -> new Asked(names.apply(one.node), one.purpose, one.state, versionOf(one), one.tookUs))
                .toList();
        return new Explanation(path, shard, source, asked, new Times(syncUs, lookUpUs, networkUs, queueUs), locking);
    }

    private Times around(Times further) {
        return new Times(
                syncUs + further.syncUs(),
                lookUpUs + further.lookUpUs(),
                Math.max(0, networkUs - further.totalUs()) + further.networkUs(),
                queueUs + further.queueUs());
    }

    private String versionOf(Question question) {
        if (question.digest != null) {
            return versions.getOrDefault(question.digest, "");
        }
        return question.isSameAsOwn ? ownVersion : question.version;
    }
}
