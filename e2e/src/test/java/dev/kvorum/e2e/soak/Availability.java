package dev.kvorum.e2e.soak;

import dev.kvorum.e2e.soak.Timeline.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether healthy nodes serve during a fault, by clients that each stay with one node and bucket, and retry
 * nothing. A client skips the requests that fall due while it waits, so slow answers lower its share. Thread-safe.
 */
public final class Availability {

    /** A quorum bucket, a single-shard Redis and a sharded one. */
    static final List<String> BUCKETS = List.of("default", "single", "redis");

    static final int REQUESTS_PER_SECOND = 5;

    private static final int GRACE_SECONDS = 10;
    private static final int MIN_PERCENT = 80;

    /** The share of a shorter time would depend on a single slow request, so only its errors count. */
    private static final int MIN_SECONDS_FOR_SHARE = 10;

    /** A summary, and one line for each client that was not served well enough. */
    public record Verdict(String summary, List<String> misses) {}

    private record Request(
            String node,
            String bucket,
            double begun,
            @Nullable String error) {}

    private final List<Request> requests = new ArrayList<>();

    synchronized void onEnded(String node, String bucket, double begunSecond, @Nullable String error) {
        requests.add(new Request(node, bucket, begunSecond, error));
    }

    /** Call it once the requests that began during the fault have ended. It forgets them, and all earlier ones. */
    public synchronized Verdict judge(Span fault, Collection<String> healthyNodes) {
        Span judged = new Span(fault.from() + GRACE_SECONDS, fault.to());
        double seconds = judged.to() - judged.from();
        List<String> misses = new ArrayList<>();
        long lowestPercent = 100;
        for (String node : healthyNodes) {
            for (String bucket : BUCKETS) {
                List<Request> sent = sent(node, bucket, judged);
                List<String> errors = sent.stream()
                        .map(Request::error)
                        .filter(Objects::nonNull)
                        .toList();
                long percent = (long) (100.0 * (sent.size() - errors.size()) / (seconds * REQUESTS_PER_SECOND));
                lowestPercent = Math.min(lowestPercent, percent);
                if (!errors.isEmpty() || (seconds >= MIN_SECONDS_FOR_SHARE && percent < MIN_PERCENT)) {
                    misses.add("%s served %d %% in %s, with %d errors %s"
                            .formatted(node, percent, bucket, errors.size(), new TreeSet<>(errors)));
                }
            }
        }
        requests.removeIf(request -> request.begun < fault.to());
        if (healthyNodes.isEmpty() || seconds <= 0) {
            return new Verdict("availability is not judged", misses);
        }
        return new Verdict(
                seconds < MIN_SECONDS_FOR_SHARE
                        ? misses.size() + " clients of healthy nodes got errors"
                        : "healthy nodes served at least " + lowestPercent + " %",
                misses);
    }

    private List<Request> sent(String node, String bucket, Span span) {
        return requests.stream()
                .filter(request -> request.node.equals(node) && request.bucket.equals(bucket))
                .filter(request -> request.begun >= span.from() && request.begun < span.to())
                .toList();
    }
}
