package dev.kvorum.charts.stand;

import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeAdminException;
import java.util.ArrayList;
import java.util.List;

/** Fakes the authority of one cluster: the latest operator session, and the buckets. Thread-safe. */
final class StandAuthority {

    private final List<Bucket> buckets;
    private long session;

    StandAuthority(List<Bucket> founding) {
        this.buckets = new ArrayList<>(founding);
    }

    synchronized long openSession() {
        session++;
        return session;
    }

    synchronized void declare(long number, Bucket bucket) {
        if (number != session) {
            throw new NodeAdminException("session " + number + " is over", 409, "session_superseded");
        }
        buckets.add(bucket);
    }

    synchronized void alter(long number, Bucket bucket) {
        buckets.removeIf(known -> known.name().equals(bucket.name()));
        declare(number, bucket);
    }

    synchronized List<Bucket> buckets() {
        return List.copyOf(buckets);
    }
}
