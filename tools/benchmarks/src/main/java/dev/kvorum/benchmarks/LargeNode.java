package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.clients.Clients;
import dev.kvorum.benchmarks.load.Load;
import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.RespClient;
import dev.kvorum.benchmarks.load.VolumeFiller;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.BucketKind;
import dev.kvorum.benchmarks.servers.LoneNode;
import dev.kvorum.benchmarks.servers.ProcessUsage;
import dev.kvorum.benchmarks.servers.Servers;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code ./kvorum bench pauses}. */
@Command(
        name = "pauses",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Fills one large node and its caches, loads it, and reports the pauses of its JVM. Fails if one"
                + " takes longer than --max-pause.")
final class LargeNode implements Callable<Integer> {

    private static final long MIB = 1 << 20;
    private static final int OUTSTANDING = 256;
    private static final int STRING_BYTES = 2_000;
    private static final int ELEMENT_BYTES = 100;
    private static final int ELEMENTS = 100_000;

    /** The data takes three eighths of the limit, which is more than both caches hold together. */
    private static final long KEYS_PER_MIB = MIB / 8 * 3 / STRING_BYTES;

    private static final int FILLING_SECONDS = 10;

    @Option(names = "--limit", description = "the node's memory in MiB")
    private int limitMib = 16_384;

    @Option(names = "--no-cgroup", description = "only tells the JVM of the limit")
    private boolean hasNoCgroup;

    @Option(names = "--loops", description = "the node's setting of that name")
    private int loops = 8;

    @Option(
            names = "--ops",
            split = ",",
            description = "one row for each; strings go to a quorum bucket, the rest to one with oneSlot")
    private List<String> operations = List.of("mixed", "script", "zadd", "put");

    @Option(names = "--seconds", description = "seconds for each row")
    private int seconds = 150;

    @Option(names = "--max-pause", description = "in milliseconds")
    private int maxPauseMs = 100;

    @Option(
            names = "--jvm",
            description = "JVM flags that override the image's; given several times, each starts the node once")
    private List<String> jvms = List.of("");

    @Override
    public Integer call() throws IOException {
        Subject.require(limitMib >= 512 && seconds >= 1, "--limit starts at 512, and --seconds at 1");
        operations.forEach(Operation::parse);
        Path jar = new Subject().shape(Subject.home()).jar();
        Vertx vertx = Load.newEventLoop();
        boolean isGood = true;
        try (var node =
                new LoneNode(jar, limitMib * MIB, hasNoCgroup ? LoneNode.Limit.TOLD : LoneNode.Limit.ENFORCED)) {
            node.start(Map.of()).close();
            VolumeFiller.fill(node.volume(), LoneNode.NAME, workload(Operation.GET, seconds));
            for (String flags : jvms) {
                isGood &= measure(vertx, node, flags);
            }
        } finally {
            vertx.close().await();
        }
        return isGood ? 0 : 1;
    }

    private boolean measure(Vertx vertx, LoneNode node, String flags) throws IOException {
        Path log = Files.createTempFile("kvorum-pauses", ".log");
        String options = "-Xlog:safepoint:file=" + log + "::filecount=0 " + flags;
        try (Servers running = node.start(Map.of("KVORUM_LOOPS", Integer.toString(loops), "_JAVA_OPTIONS", options))) {
            var clients = new Clients(vertx, running.addresses(), running.entrance());
            var strings = new Meter("node", vertx, running, clients.respWithoutFilling());
            var others = new Meter(
                    "node",
                    vertx,
                    running,
                    new RespClient(vertx, running.addresses(), running.entrance(), BucketKind.ONE_SLOT.database()));
            System.out.println(flags.isEmpty() ? "with the image's flags" : "with " + flags);
            int linesOfStart = Files.readAllLines(log).size();
            fillCaches(node, strings);
            System.out.println(Row.HEAD);
            boolean isClean = true;
            for (String word : operations) {
                Operation operation = Operation.parse(word);
                Meter meter = operation.target() == Operation.Target.STRINGS ? strings : others;
                Row row = meter.measure(word, workload(operation, seconds), 0);
                System.out.println(row.line());
                isClean &= row.check();
            }
            List<String> lines = Files.readAllLines(log);
            JvmPauses pauses = JvmPauses.of(lines.subList(linesOfStart, lines.size()));
            System.out.println("before it was ready: "
                    + JvmPauses.of(lines.subList(0, linesOfStart)).line());
            System.out.println("since then: " + pauses.line() + "; the node took at most "
                    + ProcessUsage.peakRssMib(running.pids().getFirst()) + " of " + limitMib + " MiB");
            return isClean && pauses.count() > 0 && pauses.longestMs() <= maxPauseMs;
        } finally {
            Files.deleteIfExists(log);
        }
    }

    /** Reads until the caches grow by less than a hundredth. */
    private void fillCaches(LoneNode node, Meter meter) {
        long before = -1;
        long objects = 0;
        long blocks = 0;
        while (objects + blocks > before + before / 100) {
            before = objects + blocks;
            meter.measure("get", workload(Operation.GET, FILLING_SECONDS), 0);
            objects = node.metric("storage_object_cache_bytes");
            blocks = node.metric("storage_block_cache_bytes");
        }
        System.out.printf(Locale.ROOT, "object cache %d MiB, block cache %d MiB%n", objects / MIB, blocks / MIB);
    }

    private Workload workload(Operation operation, int forSeconds) {
        return operation.target() == Operation.Target.STRINGS
                ? new Workload(operation, OUTSTANDING, STRING_BYTES, (int) (limitMib * KEYS_PER_MIB), 0, forSeconds)
                : new Workload(operation, OUTSTANDING, ELEMENT_BYTES, ELEMENTS, 0, forSeconds);
    }
}
