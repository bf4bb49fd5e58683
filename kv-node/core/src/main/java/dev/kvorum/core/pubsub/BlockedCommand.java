package dev.kvorum.core.pubsub;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.redis.Blocking;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * One blocking command at its door. It tries its keys in turn, waits, and tries a key again when that is woken. The
 * shell reports each event, and then asks for what comes {@link #next}.
 *
 * <p>A pop cannot be withdrawn, and a push may overtake it after its client has left. So a key that is not expected to
 * have an element is first probed with {@code EXISTS}. Streams are not: a group's entries stay pending.
 *
 * <p>The pops of one key share an id, because an empty one leaves no receipt. A pop whose outcome is unknown is
 * repeated before anything else happens, even beyond the timeout, because only its receipt may hold the element.
 *
 * <p>Nil says that the keys were empty. So at the timeout, a key that has failed or has not been seen for long is tried
 * once more, and the command fails if that does.
 */
public final class BlockedCommand {
    public static final long NEVER = Long.MAX_VALUE;

    static final int GIVE_WAY_MS = 5;
    static final int PAUSE_MS = 100;
    static final int MAX_DOUBT_MS = 60_000;

    /** Longer than the time between the probes of a line's first client, which thus needs none at its timeout. */
    private static final int MAX_UNSEEN_MS = 1_500;

    private static final List<ErrorCode> PASSING =
            List.of(ErrorCode.QUORUM_UNAVAILABLE, ErrorCode.TIMEOUT, ErrorCode.OVERLOADED, ErrorCode.STARTING);

    /** What the shell does next. */
    public sealed interface Next {}

    /** Submits this command, and reports its reply. */
    public record Try(Words words, @Nullable RequestId id) implements Next {}

    /** Joins the lines of the {@link #topics}, and asks again. */
    public record Join() implements Next {}

    /** Goes to the end of those lines, and asks again. */
    public record StepBack() implements Next {}

    /** Asks again at this time, or after the next event. */
    public record Rest(long untilMs) implements Next {}

    /** Ends the command with this answer. */
    public record End(Answer answer) implements Next {}

    /** Ends the command with this failure. */
    public record Fail(Failed failed) implements Next {}

    private final Spec spec;
    private final Blocking blocking;
    private final List<Topic> topics;
    private final BitSet due = new BitSet();

    /** The keys whose next try is a pop, not a probe. */
    private final BitSet filled = new BitSet();

    /** For each key, the number in the id of its pops. */
    private final long[] numbers;

    /** For each key, when a try was last answered. */
    private final long[] seenMs;

    /** The keys whose last try has failed for a passing reason. */
    private final BitSet unreached = new BitSet();

    private @Nullable Failed outage;
    private boolean isOutOfTime;
    private boolean hidesOutage;
    private Words words;
    private @Nullable RequestId series;
    private long deadlineMs;
    private @Nullable Answer stopped;
    private int pinnedKeys;
    private int present;
    private boolean triesAllKeys;
    private boolean spansSlots;
    private boolean mustStepBack;
    private boolean isTrying;
    private boolean mayProbe;
    private boolean isProbing;
    private boolean isClientGone;
    private boolean hasJoined;
    private boolean hasDoubted;
    private boolean hasClientLeft;
    private long pausedUntilMs = Long.MIN_VALUE;
    private @Nullable Failed doubt;
    private long doubtEndsMs;
    private @Nullable Answer read;
    private @Nullable Next end;

    /**
     * Throws {@link CommandError} if the words are wrong.
     *
     * @param series unique to this command; null if its tries get no ids
     */
    public BlockedCommand(long nowMs, int bucket, Spec spec, Words words, @Nullable RequestId series) {
        this.spec = spec;
        this.blocking = Objects.requireNonNull(spec.blocking());
        this.words = words;
        this.series = spec.onlyReads() ? null : series;
        long timeoutMs = blocking.timeoutMs(words);
        this.deadlineMs = timeoutMs == 0 ? NEVER : nowMs + Math.min(timeoutMs, Expiry.MAX_MS);
        Topic.Kind ofPop = spec.group() == Spec.Group.LIST ? Topic.Kind.LIST : Topic.Kind.ZSET;
        Topic.Kind kind = isOfStreams() ? Topic.Kind.STREAM : ofPop;
        byte[] group = blocking.group(words);
        this.topics = blocking.keys(words).stream()
                .map(key -> Topic.of(bucket, kind, key))
                .map(key -> group == null ? key : key.ofGroup(group))
                .toList();
        this.numbers = LongStream.range(0, topics.size()).toArray();
        this.seenMs = new long[topics.size()];
        due.set(0, topics.size());
        filled.set(0, topics.size());
        mayProbe = !isOfStreams();
    }

    public List<Topic> topics() {
        return topics;
    }

    /** Whether a pop may have taken an element, or may yet take one. */
    public boolean isInDoubt() {
        return doubt != null;
    }

    public boolean hasJoined() {
        return hasJoined;
    }

    /**
     * Delays the first try if each key has a line on this node, whose first client may just have been woken. Joining
     * the line untried would be fairer, but then a busy line would never end, and serve one pop in each round trip.
     */
    public void giveWay(long nowMs, Predicate<Topic> hasLine) {
        if (!spec.onlyReads() && topics.stream().allMatch(hasLine)) {
            pausedUntilMs = nowMs + GIVE_WAY_MS;
        }
    }

    /** Makes each try one request for all keys, so that it never sees a half of a transaction that fills several. */
    public void tryKeysTogether() {
        triesAllKeys = topics.size() > 1;
        spansSlots = spec.keys(words).size() > 1;
    }

    /** Makes the first tries probes too. That costs a round trip if a key has an element. */
    public void probeFirst() {
        filled.clear();
    }

    /** For a bucket in which a read may miss an element, or fail, where a pop would not. */
    public void popWithoutProbes() {
        mayProbe = false;
    }

    /** The key that has given an element to this command, or null. */
    public @Nullable Topic servedKey() {
        if (read != null && triesAllKeys && read instanceof Answer.Array(List<Answer> named) && !isOfStreams()) {
            List<Answer> keys = blocking.keys(words).stream().map(Answer::bulk).toList();
            return topics.get(Math.max(0, keys.indexOf(named.getFirst())));
        }
        return read == null ? null : topics.get(present);
    }

    public void onWake(Topic key, WakeCause cause) {
        int index = topics.indexOf(key);
        if (index >= 0) {
            due.set(index);
            filled.set(index, cause == WakeCause.ELEMENT || filled.get(index));
        }
    }

    /** Answers nil at the timeout also if a shard was unavailable, for a client that would exit otherwise. */
    public void hideOutage() {
        hidesOutage = true;
    }

    /** Ends the wait with this answer, unless a try that is under way finds an element. */
    public void stop(Answer answer) {
        deadlineMs = Long.MIN_VALUE;
        stopped = answer;
    }

    /** The client may be gone, so a pop that has failed is not repeated: it could take a further element. */
    public void onClientLeft() {
        hasClientLeft = !spec.onlyReads();
    }

    /** The client is taken to read nothing more, so no further key is popped. */
    public void onClientGone() {
        isClientGone = !isOfStreams();
    }

    public boolean hasClientLeft() {
        return hasClientLeft;
    }

    public void onReply(long nowMs, ClientReply reply) {
        isTrying = false;
        if (isProbing) {
            onProbed(nowMs, reply);
        } else if (reply instanceof Failed failed) {
            onFailure(nowMs, failed);
        } else {
            doubt = null;
            onSeen(nowMs);
            onAnswer(((ClientReply.Answered) reply).answer());
        }
    }

    /** Whether a try with an id has left a receipt. No later try has that id. */
    public static boolean leavesReceipt(ClientReply reply) {
        return reply instanceof ClientReply.Answered it
                && !it.answer().equals(Answer.NIL)
                && !it.answer().equals(Answer.NIL_ARRAY);
    }

    public Next next(long nowMs) {
        if (end != null) {
            return unlessDelivered(end);
        } else if (mustStepBack) {
            mustStepBack = false;
            return new StepBack();
        } else if (isTrying || nowMs < pausedUntilMs) {
            return new Rest(isTrying ? NEVER : pausedUntilMs);
        } else if (doubt != null) {
            return nowMs < doubtEndsMs && !hasClientLeft ? attempt(present) : unlessDelivered(new Fail(doubt));
        }
        for (; pinnedKeys < topics.size(); pinnedKeys++) {
            Words pinning = blocking.pinning(words, pinnedKeys);
            if (pinning != null) {
                isTrying = true;
                return new Try(pinning, null);
            }
        }
        if (read != null && Answer.sizeBytes(read) > Bounds.NARROW.changeBytes()) {
            due.clear();
        }
        int index = hasJoined && nowMs >= deadlineMs ? unseenKey() : due.nextSetBit(read == null ? 0 : present + 1);
        if (index < 0 || isClientGone) {
            return afterTries(nowMs);
        }
        boolean mayHaveElement = triesAllKeys ? !filled.isEmpty() : filled.get(index);
        return mayProbe && !mayHaveElement ? probe(index) : attempt(index);
    }

    /** The next key to try once more after the timeout, or -1. */
    private int unseenKey() {
        if (stopped != null || read != null || isOutOfTime) {
            return -1;
        }
        return IntStream.range(0, topics.size())
                .filter(key -> unreached.get(key) ? !hidesOutage : seenMs[key] < deadlineMs - MAX_UNSEEN_MS)
                .findFirst()
                .orElse(-1);
    }

    private void onSeen(long nowMs) {
        Arrays.fill(seenMs, present, endOfTriedKeys(), nowMs);
        unreached.clear(present, endOfTriedKeys());
    }

    /** Overload during the last look at a key that was empty says nothing against its shard. */
    private void onUnreached(long nowMs, Failed failed) {
        isOutOfTime = hasJoined && nowMs >= deadlineMs;
        outage = Failed.notApplied(failed.code(), failed.detail());
        if (!isOutOfTime || failed.code() != ErrorCode.OVERLOADED) {
            unreached.set(present, endOfTriedKeys());
        }
    }

    private Next atDeadline() {
        if (stopped != null) {
            return new End(stopped);
        }
        return unreached.isEmpty() || hidesOutage
                ? new End(Answer.NIL_ARRAY)
                : new Fail(Objects.requireNonNull(outage));
    }

    /** Entries that one stream has given to a consumer are shown even if another stream fails. */
    private Next unlessDelivered(Next ending) {
        return read == null || spec.onlyReads() ? ending : new End(read);
    }

    private boolean isOfStreams() {
        return spec.group() == Spec.Group.STREAM;
    }

    private Next afterTries(long nowMs) {
        if (read != null || nowMs >= deadlineMs) {
            return read != null ? new End(read) : atDeadline();
        } else if (hasJoined) {
            return new Rest(deadlineMs);
        }
        hasJoined = true;
        // A try in doubt may still arrive. Its receipt would refuse other words with the same id.
        words = hasDoubted ? words : blocking.retried(words);
        return new Join();
    }

    private void begin(int index) {
        present = triesAllKeys ? 0 : index;
        isTrying = true;
        due.clear(present, endOfTriedKeys());
    }

    private int endOfTriedKeys() {
        return triesAllKeys ? topics.size() : present + 1;
    }

    private Try probe(int index) {
        begin(index);
        isProbing = true;
        List<byte[]> exists = new ArrayList<>(Words.of("EXISTS").all());
        exists.addAll(blocking.keys(words).subList(present, endOfTriedKeys()));
        return new Try(new Words(exists, words.protocol()), null);
    }

    /** After an error that will not pass, the pop runs, and reports its own. */
    private void onProbed(long nowMs, ClientReply reply) {
        isProbing = false;
        if (reply instanceof Failed failed && PASSING.contains(failed.code())) {
            onFailure(nowMs, Failed.notApplied(failed.code(), failed.detail()));
        } else if (reply instanceof ClientReply.Answered it && it.answer().equals(Answer.integer(0))) {
            onSeen(nowMs);
        } else {
            due.set(present);
            filled.set(present);
        }
    }

    private Try attempt(int index) {
        begin(index);
        filled.clear(present, endOfTriedKeys());
        RequestId id =
                series == null ? null : new RequestId(series.seriesHigh(), series.seriesLow(), numbers[present], 0);
        return new Try(triesAllKeys ? words : blocking.alone(words, index), id);
    }

    /** Keeps a key of another kind, or with too long an answer, from hiding the others. */
    private void tryKeysApart() {
        if (triesAllKeys) {
            triesAllKeys = false;
            due.set(0, topics.size());
        }
    }

    private void onAnswer(Answer answer) {
        if (answer instanceof Answer.Failure(String line)) {
            // As in Redis, a value of another kind ends only a consumer's wait. But it may be a move's destination.
            boolean waitsOn = hasJoined
                    && blocking.group(words) == null
                    && line.startsWith("WRONGTYPE")
                    && spec.keys(words).size() == topics.size();
            end = waitsOn ? null : new End(answer);
            // The error has left a receipt, which would answer all further pops with that id.
            numbers[present] += topics.size();
            tryKeysApart();
        } else if (pinnedKeys < topics.size()) {
            words = blocking.pinned(words, pinnedKeys++, answer);
        } else if (!answer.equals(Answer.NIL) && !answer.equals(Answer.NIL_ARRAY)) {
            read = read == null ? answer : joined(read, answer);
            end = isOfStreams() && !triesAllKeys ? null : new End(answer);
        }
    }

    /** A key that has failed for a passing reason is left to its next wake-up, so that the others are still served. */
    private void onFailure(long nowMs, Failed failed) {
        boolean isUnknown = failed.outcome() == Outcome.UNKNOWN && !spec.onlyReads();
        if (doubt != null) {
            pausedUntilMs = nowMs + PAUSE_MS;
        } else if (isUnknown && series != null) {
            doubt = failed;
            hasDoubted = true;
            doubtEndsMs = nowMs + MAX_DOUBT_MS;
        } else if (failed.code() == ErrorCode.VALUE_TOO_LARGE && series != null) {
            // The reply may be too large only for a receipt.
            series = null;
            due.set(present);
            filled.set(present);
        } else if (failed.code() == ErrorCode.VALUE_TOO_LARGE && triesAllKeys) {
            tryKeysApart();
        } else if (isUnknown || hasClientLeft || !PASSING.contains(failed.code())) {
            end = new Fail(failed);
        } else if (pinnedKeys < topics.size()) {
            onUnreached(nowMs, failed);
            pausedUntilMs = nowMs + PAUSE_MS;
            end = nowMs < deadlineMs ? null : atDeadline();
        } else {
            onUnreached(nowMs, failed);
            // Only the first of a line is woken, and the clients behind it may not need the shard that has failed.
            mustStepBack = hasJoined && spansSlots;
        }
    }

    /** The entries of several streams as one answer. */
    private static Answer joined(Answer first, Answer second) {
        List<Answer> all = new ArrayList<>();
        for (Answer part : List.of(first, second)) {
            all.addAll(part instanceof Answer.Pairs pairs ? pairs.elements() : ((Answer.Array) part).elements());
        }
        return first instanceof Answer.Pairs ? new Answer.Pairs(all) : Answer.array(all);
    }
}
