package dev.kvorum.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.bucket.DelCommand;
import dev.kvorum.cli.bucket.ExportCommand;
import dev.kvorum.cli.bucket.GetCommand;
import dev.kvorum.cli.bucket.ImportCommand;
import dev.kvorum.cli.bucket.PutCommand;
import dev.kvorum.cli.bucket.ScanCommand;
import dev.kvorum.cli.bucket.WatchCommand;
import dev.kvorum.cli.console.ConsoleCommand;
import dev.kvorum.cli.frame.Invocation;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.output.Streams;
import dev.kvorum.cli.output.Terminal;
import dev.kvorum.keys.InvalidKeys;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;

/** The command {@code kvorum}. It exits with 0 when done, 1 after a failure and 2 after a mistake in its arguments. */
@Command(
        name = "kvorum",
        customSynopsis = "kvorum COMMAND [OPTION…]",
        description = "Looks at a Kvorum cluster, reads and writes its keys, and acts on it.",
        commandListHeading = "%nCommands:%n",
        optionListHeading = "%nOptions of all commands:%n",
        sortOptions = false,
        subcommands = {
            // Looking
            ConsoleCommand.class,
            // Keys and values
            GetCommand.class,
            PutCommand.class,
            DelCommand.class,
            ScanCommand.class,
            WatchCommand.class,
            ImportCommand.class,
            ExportCommand.class,
            // Acting
        })
public final class Main {

    @Mixin
    final Invocation invocation;

    private Main(Invocation invocation) {
        this.invocation = invocation;
    }

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        System.exit(run(
                Streams.ofProcess(),
                Optional.ofNullable(System.getProperty("kvorum.home")).map(Path::of),
                arguments));
    }

    /** Returns the exit code. With a checkout, its local cluster is meant unless the arguments name another. */
    public static int run(Streams streams, Optional<Path> checkout, String... arguments) {
        try (var invocation = new Invocation(streams, checkout)) {
            boolean hasColour = new Terminal(streams, Terminal.Format.TABLE).hasColour();
            CommandLine line = new CommandLine(new Main(invocation))
                    .setExpandAtFiles(false)
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .setUsageHelpWidth(100)
                    .setUsageHelpLongOptionsMaxWidth(28)
                    .setColorScheme(CommandLine.Help.defaultColorScheme(
                            hasColour ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF))
                    .setOut(new PrintWriter(streams.out().stream(), true, UTF_8))
                    .setErr(new PrintWriter(streams.err().stream(), true, UTF_8))
                    .setParameterExceptionHandler((mistake, _) -> misused(mistake, invocation.terminal()))
                    .setExecutionExceptionHandler((failure, _, _) -> failed(failure, invocation.terminal()));
            line.getSubcommands().values().forEach(Main::shortenHelp);
            return line.execute(arguments);
        }
    }

    /** Leaves the options of all commands out of a subcommand's help, where they would bury its own. */
    private static void shortenHelp(CommandLine line) {
        line.getCommandSpec().usageMessage().abbreviateSynopsis(true);
        line.getHelpSectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                        help -> help.optionListExcludingGroups(help.commandSpec().options().stream()
                                .filter(option -> !option.inherited() && !option.hidden())
                                .toList()));
        line.getHelpSectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_FOOTER,
                        help -> help.footer() + "\nkvorum --help lists the options for cluster, login and output.\n");
        line.getSubcommands().values().forEach(Main::shortenHelp);
    }

    private static int misused(ParameterException mistake, Terminal terminal) {
        CommandLine line = mistake.getCommandLine();
        String message = FailedException.describe(mistake).replaceFirst("^Error: ", "");
        if (message.matches("(?s)Unknown option.*'--(password|token)['=].*")) {
            message = "other users can see arguments, so use KVORUM_PASSWORD or KVORUM_TOKEN, or a file";
        }
        terminal.note("kvorum: " + message);
        if (message.startsWith("Missing required subcommand")) {
            line.usage(line.getErr(), CommandLine.Help.Ansi.OFF);
        } else {
            CommandLine.UnmatchedArgumentException.printSuggestions(mistake, line.getErr());
            terminal.note("See " + line.getCommandSpec().qualifiedName() + " --help.");
        }
        return 2;
    }

    private static int failed(Exception failure, Terminal terminal) throws Exception {
        int code = switch (failure) {
            case MisuseException _ -> 2;
            case FailedException _, InvalidKeys _, IOException _, UncheckedIOException _ -> 1;
            default -> throw failure;
        };
        terminal.note("kvorum: " + FailedException.describe(failure));
        return code;
    }
}
