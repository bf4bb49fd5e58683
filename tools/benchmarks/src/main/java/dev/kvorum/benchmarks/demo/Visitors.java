package dev.kvorum.benchmarks.demo;

import dev.kvorum.benchmarks.copy.Ledger;
import dev.kvorum.benchmarks.copy.Traffic;
import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.benchmarks.dataset.Filling;
import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.servers.Entrance;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.Sweep;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/** The demo's clients, which remember what each key must hold. */
final class Visitors {

    /**
     * What the clients have seen.
     *
     * @param lost keys that at the end lack their acknowledged value
     */
    record Tally(Traffic.Counts counts, long keys, long lost) {

        boolean isClean() {
            return counts.failed() + counts.wrong() + lost == 0;
        }

        String text() {
            return counts.requests() + " requests, " + counts.retried() + " of them retried once; " + keys
                    + " keys read back\nfailed: " + counts.failed() + "   lost: " + lost + "   wrong reads: "
                    + counts.wrong();
        }
    }

    private static final Dataset DATASET = new Dataset(1_000, 200);

    private final Ledger ledger = new Ledger(DATASET);
    private final List<Traffic> phases = new CopyOnWriteArrayList<>();

    static boolean haveBeenAt(SocketAddress door) throws IOException {
        try (RedisTalk link = Entrance.OPEN.connect(door, 0)) {
            link.write(Requests.getWords(0));
            return link.value() != null;
        }
    }

    void fill(SocketAddress door) {
        overAllKeys(door, new Sweep("filling", DATASET::setFirst, (_, _) -> {}));
    }

    /** Replaces the present load. */
    void send(List<Tour.Node> nodes, int perSecond) {
        stop();
        phases.add(Traffic.start(nodes.stream().map(Tour.Node::door).toList(), ledger, perSecond));
    }

    void stop() {
        phases.forEach(Traffic::close);
    }

    /** Ends the load, and reads every key back. */
    Tally leave(SocketAddress door) {
        stop();
        AtomicLong lost = new AtomicLong();
        overAllKeys(door, new Sweep("reading back", Requests::getWords, (key, value) -> {
            if (!ledger.allows(key, value)) {
                lost.incrementAndGet();
            }
        }));
        var counts = new Traffic.Counts(
                sum(Traffic.Counts::requests),
                sum(Traffic.Counts::retried),
                sum(Traffic.Counts::failed),
                sum(Traffic.Counts::wrong));
        return new Tally(counts, ledger.allKeys().count(), lost.get());
    }

    private void overAllKeys(SocketAddress door, Sweep sweep) {
        Filling.run(sweep, List.of(door), 0, List.of(ledger.allKeys().toArray()));
    }

    private long sum(ToLongFunction<Traffic.Counts> figure) {
        return phases.stream().map(Traffic::counts).mapToLong(figure).sum();
    }
}
