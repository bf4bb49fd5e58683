package dev.kvorum.benchmarks.load;

/**
 * The load of one measurement, which becomes one row of the table.
 *
 * @param outstanding requests in flight at any time, spread over the connections
 * @param valueBytes of each value
 * @param keys how many keys there are, or elements of a collection; requests draw them uniformly
 * @param perSecond requests started per second, whether or not earlier ones were answered (open loop); 0 starts one per
 *     answer (closed loop)
 */
public record Workload(Operation operation, int outstanding, int valueBytes, int keys, int perSecond, int seconds) {

    private static final int PER_CONNECTION = 4;

    int connections() {
        return Math.max(1, outstanding / PER_CONNECTION);
    }
}
