package dev.kvorum.core.shard;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.ring.NodeId;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The home of each shard of one lane (group of shards), as this node sees it: the replica that coordinates the shard's
 * writes. Also keeps track of the periods in which this node itself acts as a home.
 */
public final class Homes {

    private final NodeId self;
    private final Lane lane;
    private @Nullable NodeId[] homes = new @Nullable NodeId[0];
    private long[] takeOvers = new long[0];
    private @Nullable Claim[] claims = new @Nullable Claim[0];
    private boolean moved;

    Homes(NodeId self, Lane lane) {
        this.self = self;
        this.lane = lane;
    }

    /** Makes room for the shards of the first ring, or for those that a split has added. */
    void resize(int shards) {
        int former = claims.length;
        if (former < shards) {
            homes = Arrays.copyOf(homes, shards);
            takeOvers = Arrays.copyOf(takeOvers, shards);
            claims = Arrays.copyOf(claims, shards);
            for (int shard = former; former > 0 && shard < shards; shard++) {
                // Counting from 0 would make keys pass for read that were last read before an earlier take-over.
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

    void become(int shard, @Nullable NodeId home) {
        if (!Objects.equals(home, homes[shard])) {
            homes[shard] = home;
            endTenure(shard);
        }
    }

    /** Whether, since the last call, the home of a shard has changed or this node has to take a shard over again. */
    boolean haveMoved() {
        boolean any = moved;
        moved = false;
        return any;
    }

    /**
     * Counts the events after which another node may have written to the shard as its home. If this node has read a key
     * before the latest of them, it must read the key again before it overwrites it ({@code KeysReadSinceTakeOver}).
     */
    public long takeOver(int shard) {
        return takeOvers[shard];
    }

    /** Called when another node may have written to this shard as its home, although this node still is the home. */
    void takeOverAgain(int shard) {
        takeOvers[shard]++;
    }

    void takeOverAllAgain() {
        for (int shard = 0; shard < takeOvers.length; shard++) {
            takeOvers[shard]++;
        }
    }

    /** The last claim of this node to the shard, also if it has ended; null if there was none, or no such shard. */
    public @Nullable Claim claim(int shard) {
        return shard >= 0 && shard < claims.length ? claims[shard] : null;
    }

    void become(Claim claim) {
        claims[claim.shard] = claim;
    }

    /**
     * The claim under which this node acts as the shard's home; null while it does not. A write that was accepted under
     * one claim must not be applied under another, because a different home may have written in between.
     */
    public @Nullable Claim tenure(int shard) {
        Claim claim = claims[shard];
        return claim != null && claim.state == Claim.State.HOME ? claim : null;
    }

    void beginTenure(Claim claim) {
        claim.state = Claim.State.HOME;
        takeOvers[claim.shard]++;
    }

    /** Ends this node's claim, if it has one. It claims the shard anew if it still finds itself the home. */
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
}
