package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.ring.NodeId;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Records which replica this node considers the home of each shard of one lane. Also tracks this node's own claims. */
public final class Homes {

    private final NodeId self;
    private final Lane lane;
    private @Nullable NodeId[] homes = new @Nullable NodeId[0];
    private long[] sinceMs = new long[0];
    private long[] takeOvers = new long[0];
    private @Nullable Claim[] claims = new @Nullable Claim[0];
    private long[] requests = new long[0];
    private boolean moved;

    Homes(NodeId self, Lane lane) {
        this.self = self;
        this.lane = lane;
    }

    /** Grows the per-shard arrays when the node gets its first ring, or when a split has added shards. */
    void resize(int shards) {
        int former = claims.length;
        if (former < shards) {
            homes = Arrays.copyOf(homes, shards);
            sinceMs = Arrays.copyOf(sinceMs, shards);
            takeOvers = Arrays.copyOf(takeOvers, shards);
            requests = Arrays.copyOf(requests, shards);
            claims = Arrays.copyOf(claims, shards);
            for (int shard = former; former > 0 && shard < shards; shard++) {
                // A shard made by a split inherits its parent's count of take-overs. A key that this node read from
                // other replicas at the current count is overwritten without another read. Counting from 0 again would
                // make reads from long ago look current.
                takeOvers[shard] = takeOvers[shard % former];
                claims[shard] = claims[shard % former];
            }
        }
    }

    @Nullable
    NodeId of(int shard) {
        return shard < homes.length ? homes[shard] : null;
    }

    public boolean isSelf(int shard) {
        return self.equals(homes[shard]);
    }

    /** Since when this node has considered the same replica the shard's home. */
    public long sinceMs(int shard) {
        return sinceMs[shard];
    }

    void become(int shard, @Nullable NodeId home, long nowMs) {
        if (!Objects.equals(home, homes[shard])) {
            homes[shard] = home;
            sinceMs[shard] = nowMs;
            endTenure(shard);
        }
    }

    /**
     * Whether, since the last call, the home of a shard has changed, or this node must ask the replicas to back it
     * again.
     */
    boolean haveMoved() {
        boolean any = moved;
        moved = false;
        return any;
    }

    /**
     * The shard's count of take-overs, which rises whenever another node may have been its home. If this node last read
     * a key from other replicas at a lower count, it must read the key again before overwriting it
     * ({@code KeysReadSinceTakeOver}).
     */
    public long takeOver(int shard) {
        return takeOvers[shard];
    }

    /**
     * Makes this node read each key of the shard from other replicas again before overwriting it. Called when another
     * node may have been the home meanwhile.
     */
    void takeOverAgain(int shard) {
        takeOvers[shard]++;
    }

    void takeOverAllAgain() {
        for (int shard = 0; shard < takeOvers.length; shard++) {
            takeOvers[shard]++;
        }
    }

    /**
     * This node's latest claim to be the shard's home, even if it has ended. Null if there was none, or if the shard
     * does not exist.
     */
    public @Nullable Claim claim(int shard) {
        return shard >= 0 && shard < claims.length ? claims[shard] : null;
    }

    void become(Claim claim) {
        claims[claim.shard] = claim;
    }

    /**
     * The claim under which this node is the shard's home; null while it is not. A write that was accepted under one
     * claim must not be applied under the next, because another home may have written in between.
     */
    public @Nullable Claim tenure(int shard) {
        Claim claim = claims[shard];
        return claim != null && claim.state == Claim.State.HOME ? claim : null;
    }

    void beginTenure(Claim claim) {
        claim.state = Claim.State.HOME;
        takeOvers[claim.shard]++;
    }

    /**
     * Makes this node stop being the shard's home. If it is still the preferred replica, it then asks the others to
     * back it again.
     */
    void endTenure(int shard) {
        Claim claim = claims[shard];
        if (claim != null) {
            claim.state = Claim.State.ENDED;
        }
        moved = true;
    }

    void endAllTenures() {
        for (int shard = lane.number(); shard < claims.length; shard += lane.lanes()) {
            endTenure(shard);
        }
    }

    /** Counts a request that this node coordinates because it is the shard's home. */
    public void countRequest(int shard) {
        requests[shard]++;
    }

    long requests(int shard) {
        long[] counts = requests;
        return shard < counts.length ? counts[shard] : 0;
    }
}
