package dev.kvorum.cli.frame;

import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.output.Terminal;
import dev.kvorum.keys.InvalidKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Sets up picocli, and turns failures into messages and exit codes. */
public final class Frame {

    private Frame() {}

    public static CommandLine around(Object command, Supplier<Terminal> terminal) {
        return new CommandLine(command)
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpWidth(100)
                .setUsageHelpLongOptionsMaxWidth(28)
                .setParameterExceptionHandler((mistake, _) -> misused(mistake, terminal.get()))
                .setExecutionExceptionHandler((failure, _, _) -> failed(failure, terminal.get()));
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
