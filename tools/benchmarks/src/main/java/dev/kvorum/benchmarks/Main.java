package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.clients.Clients;
import dev.kvorum.benchmarks.demo.Demo;
import dev.kvorum.benchmarks.load.Client;
import dev.kvorum.benchmarks.load.Load;
import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.overload.Overload;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import dev.kvorum.benchmarks.servers.Servers;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code ./kvorum bench}. It measures one target with each combination of operation, value size and number
 * of requests in flight.
 */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        subcommands = {Latency.class, Busy.class, ScaleOut.class, LookUpCost.class, LargeNode.class, Demo.class},
        description = "Measures throughput, latency and cost. Without --server, it"
                + " starts its own servers and removes them afterwards.")
public final class Main implements Callable<Integer> {

    private static final int FAILED = 1;

    /** What applies where an option is left out. */
    private record Defaults(List<String> operations, int keys, int warmUpSeconds, int seconds, int pairs) {}

    private static final Defaults ON_LOOPBACK = new Defaults(List.of("put", "get", "mixed"), 1_000_000, 15, 10, 5);

    /** With these, a comparison takes about two minutes. */
    private static final Defaults IN_ZONES = new Defaults(List.of("put", "get"), 20_000, 20, 3, 3);

    /** In zones, Valkey and etcd get only this warm-up, which is for the bench's own client. */
    private static final int OTHER_STORE_WARM_UP_SECONDS = 3;

    /** A key and its value may have 10,240 bytes together. */
    static final int MAX_VALUE_BYTES = 10_240 - Requests.KEY_BYTES;

    private static final int DEFAULT_ELEMENTS = 100_000;
    private static final int DEFAULT_COLD_KEYS = 2_000_000;
    private static final int MAX_DEFAULT_KEYS_BYTES = 1 << 30;

    @Mixin
    private Subject subject = new Subject();

    @Mixin
    private CopyOptions copy = new CopyOptions();

    @Option(
            names = "--ops",
            split = ",",
            description = "put, get, mixed, hot (reads, half of them of one key); on one large collection"
                    + " hset, hget, zadd, zrange, rpush; the scripts script, transfer, common and undeclared"
                    + " (default: put,get,mixed)")
    private @Nullable List<String> operations;

    @Option(names = "--outstanding", split = ",", defaultValue = "256", description = "requests in flight")
    private List<Integer> outstanding = List.of();

    @Option(names = "--value", split = ",", defaultValue = "100", description = "bytes of each value, at most 10224")
    private List<Integer> values = List.of();

    @Option(
            names = "--warm-up",
            description = "seconds of load before each row is recorded, so that the JIT compilers can finish"
                    + " (default: 15)")
    private @Nullable Integer warmUp;

    @Option(names = "--seconds", description = "seconds recorded for each row (default: 10)")
    private @Nullable Integer seconds;

    @Option(
            names = "--keys",
            description =
                    "keys written first, then drawn uniformly (default: 1000000, or as many as make 1 GiB of values)")
    private @Nullable Integer keys;

    @Option(names = "--elements", description = "elements written first into each collection (default: 100000)")
    private @Nullable Integer elements;

    @Option(
            names = "--rate",
            defaultValue = "0",
            description = "requests per second in an open loop; 0 runs a closed loop")
    private int rate;

    @Option(
            names = "--overload",
            description = "finds the peak write throughput, then offers this multiple of it for --seconds")
    private @Nullable Integer overload;

    @Option(
            names = "--batch",
            defaultValue = "50",
            description = "keys that each command of --overload writes (default: ${DEFAULT-VALUE})")
    private int batch = 50;

    @Option(names = "--json", description = "appends one JSON line per row to this file")
    private @Nullable Path json;

    @Option(names = "--pairs", description = "how often a comparison measures each of its sides (default: 5)")
    private @Nullable Integer pairs;

    @Option(
            names = "--failing-logins",
            paramLabel = "CONNECTIONS",
            description = "measures --closed in turn with and without this many connections"
                    + " that keep failing to authenticate, and prints the ratios")
    private @Nullable Integer failingLogins;

    private boolean isClean = true;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Main())
                .setExecutionExceptionHandler(Main::explain)
                .execute(arguments));
    }

    private static int explain(Exception failure, CommandLine command, CommandLine.ParseResult parsed) {
        System.err.println(command.getCommandName() + ": " + failure.getMessage());
        return failure instanceof IllegalArgumentException ? CommandLine.ExitCode.USAGE : FAILED;
    }

    @Override
    public Integer call() throws Exception {
        check();
        subject.checkOtherJar();
        List<Workload> workloads = workloads();
        if (copy.isChosen()) {
            return measureCopies(workloads.getFirst());
        }
        return overload == null ? measureAll(workloads) : measureOverload(workloads.getFirst(), overload);
    }

    Subject subject() {
        return subject;
    }

    /** Refuses options that make no sense, before any server is started. */
    void check() {
        subject.check();
        if (rate > 0) {
            subject.checkOpenLoop();
        }
        checkComparison();
        checkOperations();
        if (overload != null) {
            checkOverload(overload);
        }
        copy.check(subject);
        Subject.require(
                !copy.isChosen() || (values.size() == 1 && overload == null && json == null && pairs == null),
                "--copy takes one --value, and no --overload, --json or --pairs");
        Subject.require(!subject.isCold() || values.size() == 1, "--cold takes one --value");
        values.forEach(value -> outstanding.forEach(width -> requireSensible(width, value)));
    }

    private void checkOperations() {
        List<Operation.Target> targets = operations().stream()
                .map(word -> Operation.parse(word).target())
                .toList();
        if (targets.stream().anyMatch(target -> target != Operation.Target.STRINGS)) {
            subject.checkCollectionsAndScripts();
            Subject.require(overload == null, "--overload takes no collections or scripts");
        }
        if (operations().stream().map(Operation::parse).anyMatch(Operation::isTransfer)) {
            subject.checkTransfers();
        }
        Subject.require(
                elements == null || (elements >= 1 && targets.stream().anyMatch(Operation.Target::isCollection)),
                "--elements starts at 1, and needs --ops on a collection");
    }

    private void checkComparison() {
        if (failingLogins != null) {
            subject.checkFailingLogins();
            Subject.require(failingLogins >= 1 && failingLogins <= 3_000, "--failing-logins is 1 to 3000");
        }
        Subject.require(
                pairs == null || (pairs >= 1 && (subject.hasOtherBuild() || failingLogins != null)),
                "--pairs starts at 1, and needs --against or --failing-logins");
    }

    private void checkOverload(int factor) {
        subject.checkOverload();
        Subject.require(
                factor >= 1 && factor <= 100 && batch >= 1 && batch <= 1_000,
                "--overload is 1 to 100, --batch is 1 to 1000");
        Subject.require(
                json == null && rate == 0 && values.size() <= 1,
                "--overload takes one --value, and neither --json nor --rate");
    }

    private int measureOverload(Workload workload, int factor) throws IOException {
        try (Servers servers = subject.start()) {
            return new Overload(servers, workload, batch).run(factor, warmUp()) ? 0 : FAILED;
        }
    }

    private int measureCopies(Workload workload) {
        Supplier<KvorumCluster> other = subject.hasOtherBuild() ? subject::startOtherBuild : null;
        return copy.of(workload, warmUp()).run(subject::startOwnBuild, other) ? 0 : FAILED;
    }

    private int measureAll(List<Workload> workloads) {
        Vertx vertx = Load.newEventLoop();
        try (Servers servers = subject.start();
                Servers others = subject.startOther()) {
            String name = failingLogins == null ? subject.name() : BesideFailingLogins.UNDISTURBED;
            Meter own = meter(name, vertx, servers, subject::client);
            Comparison comparison = comparison(own, vertx, servers, others);
            System.out.println(
                    subject.hasZones() ? subject.describeZones() + "\n" + Row.HEAD + Row.ZONES_HEAD : Row.HEAD);
            for (Workload workload : workloads) {
                String operation = subject.nameOf(workload.operation());
                if (comparison == null) {
                    report(own.measure(operation, workload, warmUp()));
                } else {
                    System.out.println(comparison.run(operation, workload, this::report));
                }
            }
        } finally {
            vertx.close().await();
        }
        return isClean ? 0 : FAILED;
    }

    private @Nullable Comparison comparison(Meter own, Vertx vertx, Servers servers, @Nullable Servers others) {
        int times = Objects.requireNonNullElse(pairs, defaults().pairs());
        if (failingLogins != null) {
            return new Comparison(new BesideFailingLogins(own, servers, failingLogins), own, times, warmUp(), warmUp());
        }
        if (others == null) {
            return null;
        }
        Meter other = meter(subject.otherName(), vertx, others, subject::otherClient);
        boolean isBrief = subject.hasZones() && subject.isAgainstOtherStore();
        return new Comparison(own, other, times, warmUp(), isBrief ? OTHER_STORE_WARM_UP_SECONDS : warmUp());
    }

    private Meter meter(String name, Vertx vertx, Servers servers, BiFunction<Clients, Integer, Client> choice) {
        Client client =
                choice.apply(new Clients(vertx, servers.addresses(), servers.entrance()), Collections.max(outstanding));
        if (subject.isCold() && servers instanceof KvorumCluster cluster) {
            return new Meter(name, vertx, servers, new ColdClient(name, cluster, client));
        }
        return new Meter(name, vertx, servers, client);
    }

    /** Prints and saves the result of one measurement. An error, a miss or a lack of answers fails the whole run. */
    private void report(Row row) {
        System.out.println(row.line());
        row.detail().ifPresent(System.out::println);
        subject.estimate(row).map(Estimate::line).ifPresent(System.out::println);
        isClean &= row.check();
        append(row);
    }

    List<Workload> workloads() {
        List<Workload> workloads = new ArrayList<>();
        for (int value : values) {
            for (String word : operations()) {
                Operation operation = Operation.parse(word);
                int count = operation.target().isCollection()
                        ? Objects.requireNonNullElse(elements, DEFAULT_ELEMENTS)
                        : keysOf(value);
                for (int width : outstanding) {
                    workloads.add(new Workload(operation, width, value, count, rate, seconds()));
                }
            }
        }
        return workloads;
    }

    private Defaults defaults() {
        return subject.hasZones() ? IN_ZONES : ON_LOOPBACK;
    }

    private List<String> operations() {
        return Objects.requireNonNullElse(operations, defaults().operations());
    }

    private int warmUp() {
        return Objects.requireNonNullElse(warmUp, defaults().warmUpSeconds());
    }

    private int seconds() {
        return Objects.requireNonNullElse(seconds, defaults().seconds());
    }

    private int keysOf(int valueBytes) {
        int most = subject.isCold() ? DEFAULT_COLD_KEYS : defaults().keys();
        return keys != null ? keys : Math.min(most, MAX_DEFAULT_KEYS_BYTES / valueBytes);
    }

    private void requireSensible(int width, int value) {
        boolean counts = width >= 1 && (keys == null || keys >= 1) && seconds() >= 1 && rate >= 0 && warmUp() >= 0;
        if (!counts || value < 1 || value > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("--outstanding, --keys and --seconds start at 1, --rate and --warm-up"
                    + " at 0, --value is 1 to " + MAX_VALUE_BYTES);
        }
    }

    private void append(Row row) {
        if (json == null) {
            return;
        }
        try {
            Files.writeString(
                    json,
                    row.json().mergeIn(subject.json()).encode() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
