package dev.kvorum.local.launch;

import dev.kvorum.cli.frame.Frame;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.output.Streams;
import dev.kvorum.cli.output.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The commands of {@code ./kvorum} that start, stop and list the processes of the local cluster. */
@Command(name = "./kvorum")
public final class Launcher {

    private final Home home = Home.find();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            hidden = true,
            scope = ScopeType.INHERIT)
    boolean wantsHelp;

    private Launcher() {}

    /** Runs a command. Returns the exit code of the process: 0 done, 1 failed, 2 wrong usage. */
    public static int run(String... arguments) {
        return Frame.around(new Launcher(), () -> new Terminal(Streams.ofProcess(), Terminal.Format.TABLE))
                .execute(arguments);
    }

    @Command(description = "Start the local cluster if it is not running, and wait until it is ready.")
    int up(
            @Option(
                            names = {"-f", "--file"},
                            paramLabel = "MANIFEST",
                            description = "Apply this KVCluster instead of the example.")
                    @Nullable
                    String file,
            @Option(names = "--standalone", description = "Start a single node on 127.0.0.1 instead of a cluster.")
                    boolean isStandalone)
            throws IOException, InterruptedException {
        if ("".equals(file)) {
            throw new MisuseException("--file needs a manifest");
        }
        if (isStandalone && file != null) {
            throw new MisuseException("--standalone cannot be combined with --file, which needs the operator");
        }
        if (isStandalone) {
            return new Standalone(home, System.getenv()).run();
        }
        return new Up(home, file == null ? null : Manifest.read(Path.of(file))).run();
    }

    @Command(description = "Stop the local cluster or the standalone node.")
    int down(@Option(names = "--purge", description = "Also delete the data.") boolean purges)
            throws IOException, InterruptedException {
        return new Down(home).run(purges ? Down.Volumes.PURGE : Down.Volumes.KEEP);
    }

    @Command(description = "List the processes. ./kvorum status KVCLUSTER shows conditions and nodes instead.")
    int status(
            @Option(
                            names = {"-o", "--output"},
                            paramLabel = "table|json",
                            defaultValue = "table")
                    Terminal.Format format)
            throws IOException, InterruptedException {
        return new Status(home).print(format);
    }

    @Command(description = "Show the whole log of one process, or the end of all logs.")
    int logs(@Parameters(arity = "0..1", paramLabel = "NAME", defaultValue = "") String name) throws IOException {
        return Logs.print(home, name);
    }

    /** Runs the stand-in in this process, which {@code up} has started. */
    @Command(hidden = true)
    int serve() throws IOException, InterruptedException {
        return Serve.run(home);
    }

    /** Writes the CDS archives with which operator and nodes start faster. The script runs this after a build. */
    @Command(hidden = true)
    void prepare() throws IOException, InterruptedException {
        Builds.find(home).prepare();
    }
}
