package dev.kvorum.benchmarks.load;

import io.vertx.core.Future;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One way for the benchmark to send requests to the servers, such as a client library or plain sockets. Its methods are
 * called on the main thread, and may block while they connect.
 */
public interface Client {

    /** Writes every key of the workload once. */
    Future<Void> fill(Workload workload);

    /** Connects for one measurement. Returns the senders among which the workload's requests are divided. */
    Future<List<Sender>> open(Workload workload, Recorder recorder, SplittableRandom random);
}
