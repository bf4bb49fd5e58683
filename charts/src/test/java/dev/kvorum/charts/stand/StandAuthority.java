package dev.kvorum.charts.stand;

import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.UserDocument;
import dev.kvorum.operator.node.UserReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Fakes the authority of one cluster: the latest operator session, the buckets and the users. Thread-safe. */
final class StandAuthority {

    private final List<Bucket> buckets;
    private final Map<String, UserReport> users = new TreeMap<>();
    private long session;
    private long revision;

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
        if (!buckets.contains(bucket)) {
            buckets.add(bucket);
        }
    }

    synchronized void alter(long number, Bucket bucket) {
        buckets.removeIf(known -> known.name().equals(bucket.name()));
        declare(number, bucket);
    }

    synchronized UserReport put(String name, UserDocument user) {
        revision++;
        var report = new UserReport(name, revision, user.owner(), user.rights(), user.certificateName());
        users.put(name, report);
        return report;
    }

    synchronized void delete(String name) {
        users.remove(name);
    }

    synchronized List<UserReport> users() {
        return List.copyOf(users.values());
    }

    synchronized List<Bucket> buckets() {
        return List.copyOf(buckets);
    }
}
