package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.servers.KvorumCluster.Shape;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a subcommand that say how its nodes are started. */
final class NodeOptions {

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    @Option(names = "--jar", description = "starts the nodes from this server jar of another build")
    private @Nullable Path jar;

    @Option(names = "--loops", description = "event loops of each node (default: as the node chooses)")
    private @Nullable Integer loops;

    void check() {
        Subject.require(loops == null || (loops >= 1 && loops <= Subject.MAX_LOOPS), "--loops is 1 to 64");
        // The bench itself has options of the same names, which would be ignored.
        CommandSpec own = Objects.requireNonNull(command);
        CommandLine bench = own.commandLine().getParent();
        Subject.require(
                bench.getParseResult().matchedOptions().isEmpty(), "give all options after the word " + own.name());
    }

    Shape shape(int nodes) {
        Path built = new Subject().shape(Subject.home()).jar();
        return new Shape(Objects.requireNonNullElse(jar, built), nodes, loops, "quorum", false);
    }
}
