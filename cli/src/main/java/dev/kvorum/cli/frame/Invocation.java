package dev.kvorum.cli.frame;

import dev.kvorum.cli.connection.Connection;
import dev.kvorum.cli.connection.Target;
import dev.kvorum.cli.output.Streams;
import dev.kvorum.cli.output.Terminal;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** One run of the command: the options that all subcommands take, and the terminal and connection made from them. */
public final class Invocation implements AutoCloseable {

    @Mixin
    final Target target = new Target();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "table|json",
            scope = ScopeType.INHERIT,
            description = "The output format.")
    Terminal.Format format = Terminal.Format.TABLE;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show help for a command.")
    boolean wantsHelp;

    final Optional<Path> checkout;
    private final Streams streams;
    private @Nullable Terminal terminal;
    private @Nullable Connection connection;

    public Invocation(Streams streams, Optional<Path> checkout) {
        this.streams = streams;
        this.checkout = checkout;
    }

    /** Only for after the arguments are parsed. */
    public synchronized Terminal terminal() {
        if (terminal == null) {
            terminal = new Terminal(streams, format);
        }
        return terminal;
    }

    synchronized Connection connection() {
        if (connection == null) {
            connection = target.connect(terminal(), checkout);
        }
        return connection;
    }

    @Override
    public synchronized void close() {
        terminal().endProgress();
        if (connection != null) {
            connection.close();
        }
    }
}
