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
import dev.kvorum.cli.frame.Frame;
import dev.kvorum.cli.frame.Invocation;
import dev.kvorum.cli.inspect.CapacityCommand;
import dev.kvorum.cli.inspect.MembersCommand;
import dev.kvorum.cli.inspect.PlanCommand;
import dev.kvorum.cli.inspect.ReportCommand;
import dev.kvorum.cli.inspect.RingCommand;
import dev.kvorum.cli.inspect.StatusCommand;
import dev.kvorum.cli.inspect.TransitionsCommand;
import dev.kvorum.cli.manage.ApproveCommand;
import dev.kvorum.cli.manage.BackupCommand;
import dev.kvorum.cli.manage.BucketsCommand;
import dev.kvorum.cli.manage.KeysCommand;
import dev.kvorum.cli.manage.RecoverCommand;
import dev.kvorum.cli.manage.ReplaceCommand;
import dev.kvorum.cli.manage.RestartCommand;
import dev.kvorum.cli.manage.RestoreCommand;
import dev.kvorum.cli.manage.SpreadCommand;
import dev.kvorum.cli.manage.UserCommand;
import dev.kvorum.cli.output.Streams;
import dev.kvorum.cli.output.Terminal;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The command {@code kvorum}. It exits with 0 when done, 1 after a failure and 2 after a mistake in its arguments. */
@Command(
        name = "kvorum",
        customSynopsis = "kvorum COMMAND [OPTION…]",
        description = "Inspect and manage a Kvorum cluster, and read and write its keys.",
        commandListHeading = "%nCommands:%n",
        optionListHeading = "%nOptions of all commands:%n",
        sortOptions = false,
        subcommands = {
            // Looking
            StatusCommand.class,
            RingCommand.class,
            MembersCommand.class,
            PlanCommand.class,
            TransitionsCommand.class,
            CapacityCommand.class,
            ReportCommand.class,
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
            BackupCommand.class,
            RestoreCommand.class,
            BucketsCommand.class,
            UserCommand.class,
            ReplaceCommand.class,
            RestartCommand.class,
            SpreadCommand.class,
            ApproveCommand.class,
            RecoverCommand.class,
            KeysCommand.class,
            Completion.class,
            Version.class,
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
            CommandLine line = Frame.around(new Main(invocation), invocation::terminal)
                    .setColorScheme(CommandLine.Help.defaultColorScheme(
                            hasColour ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF))
                    .setOut(new PrintWriter(streams.out().stream(), true, UTF_8))
                    .setErr(new PrintWriter(streams.err().stream(), true, UTF_8));
            if (arguments.length > 0 && arguments[0].equals("__complete")) {
                Completion.candidates(line, List.of(arguments).subList(1, arguments.length))
                        .forEach(invocation.terminal()::line);
                return 0;
            }
            line.getSubcommands().values().forEach(Main::shortenHelp);
            return line.execute(spelledOut(arguments));
        }
    }

    private static String[] spelledOut(String... arguments) {
        return switch (arguments.length == 0 ? "" : arguments[0]) {
            case "help" ->
                Stream.concat(Stream.of(arguments).skip(1), Stream.of("--help")).toArray(String[]::new);
            case "--version" -> new String[] {"version"};
            default -> arguments;
        };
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
                        help -> help.footer()
                                + "\nkvorum --help lists the options for connection, authentication and output.\n");
        line.getSubcommands().values().forEach(Main::shortenHelp);
    }
}
