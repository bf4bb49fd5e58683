package dev.kvorum.operator.fake;

import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.RingOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Fakes the authority, with its rules for operator sessions and buckets. */
public final class FakeAuthority {

    private final List<Bucket> buckets;
    private final List<String> operators = new ArrayList<>();
    private final List<String> deleted = new ArrayList<>();
    private final FakeRing ring;
    private boolean isSilent;
    private boolean isOld;
    private boolean isLed = true;

    FakeAuthority(BootstrapDocument founding) {
        this.buckets = new ArrayList<>(founding.buckets());
        this.ring = new FakeRing(founding);
    }

    public FakeRing ring() {
        return ring;
    }

    void order(long session, RingOrder order) {
        answer();
        judge(session);
        if (order instanceof RingOrder.DeleteBucket(String id)) {
            buckets.stream()
                    .filter(bucket -> idOf(bucket).equals(id))
                    .findFirst()
                    .ifPresent(bucket -> {
                        buckets.remove(bucket);
                        deleted.add(bucket.name());
                    });
        }
        ring.order(order);
    }

    /** Opens a session, which ends all earlier ones. Tests call this to play a second operator. */
    public long openSession(String operator) {
        answer();
        operators.add(operator);
        return operators.size();
    }

    void declare(long session, Bucket bucket) {
        answer();
        judge(session);
        if ((bucket.hasDatabases() || bucket.spansSlots()) && isOld) {
            throw new NodeAdminException("the bucket needs a higher feature level", 409, "nodes_too_old");
        }
        for (Bucket known : buckets) {
            if (known.name().equals(bucket.name())) {
                if (!known.equals(bucket)) {
                    throw new NodeAdminException("bucket " + bucket.name() + " is another", 409, "bucket_exists");
                }
                return;
            }
        }
        requireOwnDatabase(bucket);
        buckets.add(bucket);
    }

    void alter(long session, Bucket bucket) {
        answer();
        judge(session);
        if (bucket.sloppy() && isOld) {
            throw new NodeAdminException("sloppy needs a higher feature level", 409, "build_too_old");
        }
        requireOwnDatabase(bucket);
        put(bucket);
    }

    private void requireOwnDatabase(Bucket bucket) {
        if (bucket.database() != null
                && buckets.stream()
                        .anyMatch(other -> !other.name().equals(bucket.name())
                                && Objects.equals(other.database(), bucket.database()))) {
            throw new NodeAdminException("another bucket has that database", 400, "bad_request");
        }
    }

    private void judge(long session) {
        if (session > operators.size()) {
            throw new NodeAdminException(
                    "operator session " + session + " was never opened, the present one is " + operators.size(),
                    409,
                    "session_unknown");
        }
        if (session < operators.size()) {
            throw new NodeAdminException(
                    "operator session " + session + " ended when " + operators.getLast() + " opened session "
                            + operators.size(),
                    409,
                    "session_superseded");
        }
    }

    private void answer() {
        if (isSilent) {
            throw new NodeAdminException("nobody who leads was reached", 503, "timeout");
        }
    }

    /** Forgets all operator sessions, as the authority would after a recovery by force from an older state. */
    public void forgetSessions() {
        operators.clear();
    }

    /**
     * From now on refuses to switch a bucket to sloppy quorums or to declare a Redis bucket, as a cluster does whose
     * nodes are too old for these features.
     */
    public void lowerFeatureLevel() {
        isOld = true;
    }

    public void raiseFeatureLevel() {
        isOld = false;
    }

    /** Sets a bucket directly, as an administrator would without the operator. */
    public void put(Bucket bucket) {
        buckets.removeIf(known -> known.name().equals(bucket.name()));
        buckets.add(bucket);
    }

    /** Makes all requests to the fake authority time out, as if most of its voters were down. */
    public void fallSilent() {
        isSilent = true;
    }

    public void speakAgain() {
        isSilent = false;
    }

    /** Reports no leader from now on, as during an election. */
    public void loseLeader() {
        isLed = false;
    }

    public void findLeader() {
        isLed = true;
    }

    boolean isLed() {
        return isLed;
    }

    /** The names of the operators that have opened a session, one per session, oldest first. */
    public List<String> operators() {
        return List.copyOf(operators);
    }

    public List<Bucket> buckets() {
        return List.copyOf(buckets);
    }

    List<String> bucketIds() {
        return buckets.stream().map(this::idOf).toList();
    }

    private String idOf(Bucket bucket) {
        return "%s.%08x".formatted(bucket.name(), Collections.frequency(deleted, bucket.name()));
    }
}
