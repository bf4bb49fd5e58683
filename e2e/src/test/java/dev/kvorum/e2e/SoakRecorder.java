package dev.kvorum.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.management.OperatingSystemMXBean;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.soak.Measure;
import dev.kvorum.e2e.soak.Throughput;
import dev.kvorum.e2e.soak.Timeline;
import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Samples the clients and the nodes' processes every five seconds, and keeps the log of each process. */
final class SoakRecorder implements AutoCloseable {

    private static final int EVERY_SECONDS = 5;
    private static final int BUSY_PERCENT = 85;
    private static final double MIB = 1 << 20;
    private static final Pattern ERROR = Pattern.compile(" ERROR |A fatal error|OutOfMemoryError|Exception in thread");
    private static final Pattern STATUS = Pattern.compile("(?s)RssAnon:\\s*(\\d+).*Threads:\\s*(\\d+)");

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final SoakCluster cluster;
    private final Timeline timeline;
    private final Path liveLogs;
    private final Path directory;
    private final ScheduledFuture<?> sampling;
    private volatile double cpuPercent;

    SoakRecorder(SoakCluster cluster, Timeline timeline, Throughput throughput, Path liveLogs, Path directory) {
        this.cluster = cluster;
        this.timeline = timeline;
        this.liveLogs = liveLogs;
        this.directory = directory;
        sampling = timer.scheduleAtFixedRate(() -> sample(throughput), 0, EVERY_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * The heap has a fixed size, so resident memory would not show a leak in it. This forces a full collection in the
     * survivor, and keeps the list of its objects by class.
     */
    void sampleHeap(Node survivor) throws IOException {
        String jcmd = Path.of(Shell.JAVA).resolveSibling("jcmd").toString();
        String classes = Shell.run(jcmd, survivor.process(), "GC.class_histogram")
                .mustSucceed()
                .out()
                .strip();
        Files.writeString(directory.resolve("heap-%05.0f.txt".formatted(timeline.now())), classes);
        timeline.add(
                Measure.HEAP, survivor.name(), Long.parseLong(classes.substring(classes.lastIndexOf(' ') + 1)) / MIB);
        if (sampling.isDone()) {
            throw new AssertionError("the sampling has failed", sampling.exceptionNow());
        }
    }

    /** On a saturated machine healthy nodes stall too, so a fault would not be the only one. */
    void awaitSpareCpu(double endSecond) {
        while (cpuPercent > BUSY_PERCENT && timeline.now() < endSecond) {
            Pause.of(Duration.ofSeconds(1));
        }
    }

    /** The lines that a cluster's nodes have logged as errors in this directory. */
    static List<String> loggedErrors(Path logs, String cluster) throws IOException {
        List<String> errors = new ArrayList<>();
        for (Path log : Directories.files(logs)) {
            if (log.getFileName().toString().startsWith(cluster + "-")) {
                Files.readAllLines(log, ISO_8859_1).stream()
                        .filter(ERROR.asPredicate())
                        .forEach(line -> errors.add(log.getFileName() + ": " + line));
            }
        }
        return errors;
    }

    private void sample(Throughput throughput) {
        throughput.sample(timeline);
        List<Node> nodes = cluster.findNodes();
        timeline.add(Measure.NODES, "nodes", nodes.size());
        cpuPercent = 100 * machine.getCpuLoad();
        timeline.add(Measure.CPU, "all cores", cpuPercent);
        nodes.forEach(this::sample);
        try {
            for (Map.Entry<String, LoopVolume> volume : cluster.volumes().entrySet()) {
                timeline.add(Measure.DISK, volume.getKey(), volume.getValue().usedBytes() / MIB);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void sample(Node node) {
        Path process = Path.of("/proc", node.process());
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            Matcher status = STATUS.matcher(Files.readString(process.resolve("status")));
            if (status.find()) {
                timeline.add(Measure.FILES, node.name(), (double) files.count());
                timeline.add(Measure.MEMORY, node.name(), Long.parseLong(status.group(1)) / 1024.0);
                timeline.add(Measure.THREADS, node.name(), Integer.parseInt(status.group(2)));
            }
            // The stand-in keeps only the logs of a pod's last two processes.
            Path kept = directory.resolve(node.name() + "-" + node.process() + ".log");
            if (!Files.exists(kept)) {
                Files.createLink(kept, liveLogs.resolve(node.name() + ".log"));
            }
        } catch (IOException | UncheckedIOException ended) {
            // The process has just ended.
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
