package dev.kvorum.benchmarks.load;

/** Sends the requests of a workload, or a share of them, and records the answers. Runs on the load's event loop. */
public interface Sender {

    /** Sends the first requests of a closed loop. Later ones follow when answers arrive. */
    void begin();

    /**
     * Sends one request. Its latency counts from the time at which it was due, even if it is sent later. So a slow
     * server cannot hide delays by slowing the client down.
     */
    void start(long dueNs);

    /** Writes the requests that {@link #start} has buffered to the network. Libraries do that by themselves. */
    default void flush() {}

    /** Ends the closed loop: answers start no more requests. */
    void stop();

    /** How many requests have no answer yet. */
    int waiting();

    void close();
}
