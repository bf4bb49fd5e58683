package dev.kvorum.benchmarks.load;

import io.vertx.core.Future;
import java.util.List;
import java.util.SplittableRandom;

/** One way to send requests to the servers. It is called on the main thread, and may block while it connects. */
public interface Client {

    /** Writes every key of the workload once. */
    Future<Void> fill(Workload workload);

    /** Connects for one measurement. The senders together send the whole workload. */
    Future<List<Sender>> open(Workload workload, Recorder recorder, SplittableRandom random);
}
