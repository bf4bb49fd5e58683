package dev.kvorum.operator.autoscale;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A time series of one load figure over a sliding window, in bounded memory. Values that are close in time share a
 * bucket, so a value may be kept a little longer than the window, but never shorter. Values are not negative, and the
 * statistics of an empty series are 0.
 */
final class Series {

    static final int BUCKETS = 128;

    private record Bucket(long firstMs, long lastMs, double min, double max, double sum, int count) {

        Bucket plus(long atMs, double value) {
            return new Bucket(firstMs, atMs, Math.min(min, value), Math.max(max, value), sum + value, count + 1);
        }
    }

    private final List<Bucket> buckets = new ArrayList<>();

    void add(long atMs, double value, long spanMs) {
        if (!buckets.isEmpty() && atMs - buckets.getLast().firstMs() <= spanMs / BUCKETS) {
            buckets.add(buckets.removeLast().plus(atMs, value));
        } else {
            buckets.add(new Bucket(atMs, atMs, value, value, value, 1));
        }
        while (buckets.size() > 1 && buckets.get(1).firstMs() <= atMs - spanMs) {
            buckets.removeFirst();
        }
    }

    void clear() {
        buckets.clear();
    }

    int size() {
        return buckets.size();
    }

    boolean covers(long spanMs) {
        return !buckets.isEmpty()
                && buckets.getLast().lastMs() - buckets.getFirst().firstMs() >= spanMs;
    }

    double min() {
        double min = buckets.isEmpty() ? 0 : Double.MAX_VALUE;
        for (Bucket bucket : buckets) {
            min = Math.min(min, bucket.min());
        }
        return min;
    }

    double max() {
        double max = 0;
        for (Bucket bucket : buckets) {
            max = Math.max(max, bucket.max());
        }
        return max;
    }

    double quantile(double share) {
        double[] means = new double[buckets.size()];
        Arrays.setAll(means, i -> buckets.get(i).sum() / buckets.get(i).count());
        Arrays.sort(means);
        return means.length == 0 ? 0 : means[(int) (share * (means.length - 1))];
    }

    /**
     * The upward trend per millisecond, or 0 if there is none. It is the smallest of the three rises between the means
     * of the last four periods. A single step or spike raises at most two of them, and so gives no trend. A fitted line
     * would take it for one, and the autoscaler would add too many nodes.
     */
    double risePerMs(long periodMs) {
        double[] sums = new double[4];
        int[] counts = new int[4];
        for (Bucket bucket : buckets) {
            long age = (buckets.getLast().lastMs() - bucket.lastMs()) / periodMs;
            if (age < sums.length) {
                sums[(int) age] += bucket.sum();
                counts[(int) age] += bucket.count();
            }
        }
        double rise = Double.MAX_VALUE;
        for (int age = 1; age < sums.length; age++) {
            if (counts[age] == 0) {
                return 0;
            }
            rise = Math.min(rise, sums[age - 1] / counts[age - 1] - sums[age] / counts[age]);
        }
        return Math.max(0, rise / periodMs);
    }
}
