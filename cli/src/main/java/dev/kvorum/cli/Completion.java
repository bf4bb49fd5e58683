package dev.kvorum.cli;

import dev.kvorum.cli.frame.Subcommand;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Completes commands and options, in a shell and for {@code kubectl kvorum}. */
@Command(
        name = "completion",
        description = "Print a shell completion script.",
        footer = {
            "%nbash, zsh: source <(kvorum completion bash)",
            "kubectl:   save it as the program kubectl_complete-kvorum on your PATH"
        })
final class Completion extends Subcommand implements Runnable {

    @Parameters(paramLabel = "bash|zsh|kubectl")
    Shell shell = Shell.BASH;

    enum Shell {
        BASH,
        ZSH,
        KUBECTL
    }

    @Override
    public void run() {
        terminal()
                .line(
                        shell == Shell.KUBECTL
                                ? "#!/bin/sh\nexec kubectl-kvorum __complete \"$@\""
                                : AutoComplete.bash("kvorum", root().commandLine()));
    }

    /** What the last word may become, one a line, and then kubectl's directive: 4 to offer no file names. */
    static List<String> candidates(CommandLine root, List<String> words) {
        CommandLine command = root;
        for (String word : words.subList(0, Math.max(0, words.size() - 1))) {
            command = command.getSubcommands().getOrDefault(word, command);
        }
        String begun = words.isEmpty() ? "" : words.getLast();
        Set<String> all = begun.startsWith("-")
                ? command.getCommandSpec().optionsMap().keySet()
                : command.getHelp().subcommands().keySet();
        return Stream.concat(
                        all.stream().filter(name -> name.startsWith(begun)), Stream.of(all.isEmpty() ? ":0" : ":4"))
                .toList();
    }
}
