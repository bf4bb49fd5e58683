package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.busy.Scene;
import dev.kvorum.benchmarks.busy.Scenes;
import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code ./kvorum bench busy} and its options. {@link Scenes} does the work. */
@Command(
        name = "busy",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures how scaling, a rebuild, a backup and a rolling"
                + " restart affect clients that saturate the cluster.")
final class Busy implements Callable<Integer> {

    @Mixin
    private NodeOptions nodes = new NodeOptions();

    @Parameters(
            arity = "0..1",
            split = ",",
            paramLabel = "SCENE",
            defaultValue = "grow,shrink,rebuild,backup,restart",
            showDefaultValue = Visibility.NEVER,
            description = "scenarios to run, in this order, on one cluster (default: ${DEFAULT-VALUE})")
    private List<String> scenes = List.of();

    @Option(names = "--keys", description = "values in each of three buckets")
    private int keys = 50_000;

    @Option(names = "--value", description = "bytes of each value")
    private int value = 1_000;

    @Option(names = "--clients", description = "clients, each with one request in flight")
    private int clients = 24;

    @Option(names = "--warm-up", description = "seconds of load at the start")
    private int warmUp = 20;

    @Option(names = "--settle", description = "seconds of load after a scenario")
    private int settle = 20;

    @Option(names = "--seconds", description = "seconds of baseline before a scenario")
    private int seconds = 10;

    @Option(names = "--give-up", description = "seconds after which a move, rebuild or backup fails the run")
    private int giveUp = 600;

    @Override
    public Integer call() {
        Scenes.Plan plan = plan();
        try (KvorumCluster cluster = KvorumCluster.startMixed(nodes.shape(Subject.LEAST_NODES))) {
            return new Scenes(cluster, plan).run() ? 0 : 1;
        }
    }

    /** Refuses options that make no sense. */
    Scenes.Plan plan() {
        nodes.check();
        Subject.require(keys >= 1 && keys <= 50_000_000, "--keys is 1 to 50000000");
        Subject.require(value >= 1 && value <= Main.MAX_VALUE_BYTES, "--value is 1 to " + Main.MAX_VALUE_BYTES);
        Subject.require(clients >= 9 && clients <= 1_000, "--clients is 9 to 1000: each node and bucket needs one");
        Subject.require(
                warmUp >= 0 && settle >= 0 && seconds >= 1 && giveUp >= 1,
                "--warm-up and --settle start at 0, --seconds and --give-up at 1");
        return new Scenes.Plan(
                Scene.parseAll(scenes),
                new Dataset(keys, value),
                clients,
                Duration.ofSeconds(warmUp),
                Duration.ofSeconds(settle),
                Duration.ofSeconds(seconds),
                Duration.ofSeconds(giveUp));
    }
}
