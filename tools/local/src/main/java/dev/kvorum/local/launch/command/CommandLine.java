package dev.kvorum.local.launch.command;

import dev.kvorum.local.launch.command.Command.Output;
import dev.kvorum.local.launch.command.Command.Volumes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Parses the arguments of {@code ./kvorum}. */
public final class CommandLine {

    private static final List<List<String>> AS_JSON =
            List.of(List.of("--output", "json"), List.of("--output=json"), List.of("-o", "json"), List.of("-ojson"));

    private static final String COMMANDS = "up [--file MANIFEST], down [--purge], status [--output json], logs [NAME],"
            + " ring [--output json], members [--output json], recover [--yes],"
            + " plan, transitions, keys, get KEY, put KEY VALUE, del KEY";

    private CommandLine() {}

    public static Command parse(List<String> words) throws MisuseException {
        if (words.isEmpty()) {
            throw new MisuseException("which command? " + COMMANDS);
        }
        List<String> rest = words.subList(1, words.size());
        return switch (words.getFirst()) {
            case "up" -> up(rest);
            case "serve" -> alone("serve", rest, new Command.Serve());
            case "prepare" -> alone("prepare", rest, new Command.Prepare());
            case "down" -> down(rest);
            case "status" -> new Command.Status(output("status", rest));
            case "ring" -> new Command.Ring(output("ring", rest));
            case "members" -> new Command.Members(output("members", rest));
            case "recover" -> recover(rest);
            case "plan" -> plan(rest);
            case "transitions" -> transitions(rest);
            case "keys" -> keys(rest);
            case "logs" -> logs(rest);
            case "get" -> new Command.Get(exactly(1, rest, "get KEY").getFirst());
            case "put" -> new Command.Put(exactly(2, rest, "put KEY VALUE").getFirst(), rest.getLast());
            case "del" -> new Command.Delete(exactly(1, rest, "del KEY").getFirst());
            default -> throw new MisuseException("no command is named '" + words.getFirst() + "'");
        };
    }

    private static Command alone(String name, List<String> rest, Command command) throws MisuseException {
        expect(rest.isEmpty(), name + " (it takes no arguments)");
        return command;
    }

    private static Command up(List<String> rest) throws MisuseException {
        if (rest.size() == 1 && rest.getFirst().startsWith("--file=")) {
            return up(List.of(rest.getFirst().split("=", 2)));
        }
        boolean namesFile = rest.size() == 2
                && rest.getFirst().matches("--file|-f")
                && !rest.getLast().isEmpty();
        expect(rest.isEmpty() || namesFile, "up [--file MANIFEST]");
        return new Command.Up(namesFile ? rest.getLast() : "");
    }

    private static Command down(List<String> rest) throws MisuseException {
        expect(rest.isEmpty() || rest.equals(List.of("--purge")), "down [--purge]");
        return new Command.Down(rest.isEmpty() ? Volumes.KEEP : Volumes.PURGE);
    }

    private static Command keys(List<String> rest) throws MisuseException {
        String usage = "keys init DIRECTORY HOST… | keys renew DIRECTORY HOST… | keys rotate DIRECTORY";
        expect(rest.size() >= 2 && !rest.get(1).startsWith("-"), usage);
        List<String> hosts = rest.subList(2, rest.size());
        expect(rest.getFirst().matches(hosts.isEmpty() ? "rotate" : "init|renew"), usage);
        expect(
                hosts.stream().allMatch(host -> host.matches("[*:A-Za-z0-9][-.:A-Za-z0-9]*")),
                usage + " (a HOST is a DNS name or an IP address)");
        return new Command.WriteKeys(
                Command.KeysChange.valueOf(rest.getFirst().toUpperCase(Locale.ROOT)), rest.get(1), hosts);
    }

    private static Command recover(List<String> rest) throws MisuseException {
        expect(rest.isEmpty() || rest.equals(List.of("--yes")), "recover [--yes]");
        return new Command.Recover(rest.isEmpty() ? Command.Consent.ASKED : Command.Consent.GIVEN);
    }

    private static Command plan(List<String> rest) throws MisuseException {
        List<String> words = withoutOutput(rest);
        Output output = words.equals(rest) ? Output.TABLE : Output.JSON;
        String line = String.join(" ", words);
        if (line.matches("--replicas[ =][1-9][0-9]{0,2}")) {
            return new Command.Plan(Integer.parseInt(line.substring("--replicas ".length())), List.of(), output);
        }
        expect(
                words.stream().allMatch(word -> word.matches("[^-=][^=]*(=[0-9]{1,4})?")),
                "plan [--replicas N | NODE[=WEIGHT]…] [--output json]");
        return new Command.Plan(0, words, output);
    }

    private static Command transitions(List<String> rest) throws MisuseException {
        List<String> words = withoutOutput(rest);
        Output output = words.equals(rest) ? Output.TABLE : Output.JSON;
        Command.Action action = switch (String.join(" ", words)) {
            case "" -> Command.Action.SHOW;
            case "--watch" -> Command.Action.WATCH;
            case "--cancel" -> Command.Action.CANCEL;
            case "--history" -> Command.Action.HISTORY;
            default ->
                throw new MisuseException(
                        "usage: ./kvorum transitions [--watch | --cancel | --history] [--output json]");
        };
        return new Command.Transitions(action, output);
    }

    private static List<String> withoutOutput(List<String> rest) {
        List<String> words = new ArrayList<>(rest);
        for (List<String> option : AS_JSON) {
            int at = Collections.indexOfSubList(words, option);
            if (at >= 0) {
                words.subList(at, at + option.size()).clear();
            }
        }
        return words;
    }

    private static Output output(String name, List<String> rest) throws MisuseException {
        expect(rest.isEmpty() || AS_JSON.contains(rest), name + " [--output json]");
        return rest.isEmpty() ? Output.TABLE : Output.JSON;
    }

    private static Command logs(List<String> rest) throws MisuseException {
        expect(rest.isEmpty() || (rest.size() == 1 && !rest.getFirst().startsWith("-")), "logs [NAME]");
        return new Command.Logs(rest.isEmpty() ? "" : rest.getFirst());
    }

    private static List<String> exactly(int count, List<String> rest, String usage) throws MisuseException {
        expect(rest.size() == count, usage);
        return rest;
    }

    private static void expect(boolean holds, String usage) throws MisuseException {
        if (!holds) {
            throw new MisuseException("usage: ./kvorum " + usage);
        }
    }
}
