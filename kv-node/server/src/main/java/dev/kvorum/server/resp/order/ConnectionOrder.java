package dev.kvorum.server.resp.order;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.resp.order.KeyOrder.Former;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of a connection's requests across the keys of buckets with {@code crossSlot}. They pass it before
 * they enter the {@link KeyOrder}, so a bucket's {@code pipelineOrder} may change while some are pending.
 *
 * <p>Shards fail one by one, so a write could succeed behind one that has failed, and expose an id without its job.
 * Such a failure therefore <b>breaks</b> the order: the writes that were sent along with it fail too.
 */
public final class ConnectionOrder {

    /** Other failures are the command's own, after which Redis goes on too. */
    private static final Set<ErrorCode> BREAKING = EnumSet.of(
            ErrorCode.QUORUM_UNAVAILABLE,
            ErrorCode.TIMEOUT,
            ErrorCode.OVERLOADED,
            ErrorCode.STARTING,
            ErrorCode.FENCED,
            ErrorCode.STORAGE_FULL,
            ErrorCode.POSSIBLE_LOSS);

    /** A client that never pauses must be able to write again. */
    private static final long MAX_BROKEN_NS = 1_000_000_000;

    /** What a request waits for. */
    public enum Place {
        /** All earlier requests. The later ones wait for it. */
        FIXED,
        /** The earlier requests with a fixed place, and those on its keys. */
        BY_KEY
    }

    private record Waiting(
            long number, Place place, KeyOrder.Turn turn, Consumer<KeyOrder.Turn> entry, boolean broken) {}

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>(0);
    private final BitSet buckets = new BitSet(0);
    private Place runningPlace = Place.BY_KEY;
    private Former former = Former.ANSWERED;
    private ErrorCode cause = ErrorCode.OVERLOADED;
    private long added;
    private long receivedBytes;
    private long parsedBytes;
    private long brokenUpToByte = -1;
    private long brokenUpTo;
    private long brokenAtNs;
    private boolean breaksArrivals;
    private boolean isBeginning;
    private int running;

    /** Whether the pending requests of this key's bucket are ordered here, even if it has been deleted since. */
    public boolean covers(Key key) {
        return buckets.get(key.baseBucket());
    }

    /** The last request that waits, if the next one may travel with it. */
    public KeyOrder.@Nullable Turn last() {
        Waiting last = waiting.peekLast();
        return last == null || last.place != Place.FIXED || isBroken() ? null : last.turn;
    }

    /** Counts a request as begun, unless it has to wait. The caller must then {@link #await} its place. */
    public boolean take(Key key, Place place, long nowNs) {
        buckets.set(key.baseBucket());
        if (isBroken(nowNs) || !waiting.isEmpty() || !isFree(place)) {
            return false;
        }
        running++;
        runningPlace = place;
        return true;
    }

    /** The {@code entry} passes the turn on to the order of its keys. */
    public void await(Place place, KeyOrder.Turn turn, Consumer<KeyOrder.Turn> entry) {
        waiting.add(new Waiting(++added, place, turn, entry, isBroken()));
        beginDue();
    }

    /** A request has ended, and has released its keys. */
    public void pass(Former ended) {
        running--;
        former = ended;
        beginDue();
        if (running == 0 && waiting.isEmpty()) {
            buckets.clear();
        }
    }

    private boolean isFree(Place place) {
        return running == 0 || (place == Place.BY_KEY && runningPlace == Place.BY_KEY);
    }

    /** A request may end at once, so a loop takes the place of a recursion as deep as the pipeline. */
    private void beginDue() {
        if (isBeginning) {
            return;
        }
        isBeginning = true;
        try {
            while (!waiting.isEmpty() && isFree(waiting.element().place)) {
                Waiting next = waiting.remove();
                running++;
                runningPlace = next.place;
                Former before = next.broken || next.number <= brokenUpTo ? Former.BROKEN : former;
                next.entry.accept(onKeys -> next.turn.begin(before == Former.ANSWERED ? onKeys : before));
            }
        } finally {
            isBeginning = false;
        }
    }

    /** A write that has had its turn has failed. */
    public void onFailed(ClientReply.Failed failed, long nowNs) {
        if (BREAKING.contains(failed.code()) && !failed.equals(refusal())) {
            brokenUpTo = added;
            onRefused(failed, nowNs);
        }
    }

    /** A write was refused as it arrived, which does not concern those that wait. */
    public void onRefused(ClientReply.Failed failed, long nowNs) {
        cause = failed.code();
        brokenUpToByte = receivedBytes;
        breaksArrivals = true;
        brokenAtNs = nowNs;
    }

    public void onReceived(int bytes) {
        receivedBytes += bytes;
    }

    public void onParsed(int bytes) {
        parsedBytes += bytes;
    }

    /** All that the client had sent is taken in. It may know of a failure when it sends more. */
    public void onPause() {
        breaksArrivals = false;
    }

    /** Whether the present command, if it writes, gets the {@link #refusal}. */
    public boolean isBroken(long nowNs) {
        breaksArrivals = breaksArrivals && nowNs - brokenAtNs < MAX_BROKEN_NS;
        return isBroken();
    }

    /** A command that was received before the failure may stay unparsed for any time, as behind {@code WAIT}. */
    private boolean isBroken() {
        return breaksArrivals || parsedBytes <= brokenUpToByte;
    }

    public ClientReply.Failed refusal() {
        return ClientReply.Failed.notApplied(
                cause, "this command was not run, because an earlier write of its pipeline has failed");
    }
}
