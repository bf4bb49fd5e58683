package dev.kvorum.local.kubelet;

import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prepares the processes of a local cluster, and finds them in the process list. Each is started with the cluster's
 * state directory on its command line. So they can be found without pid files, even after their parent was killed.
 */
public final class Children {

    /** A process of the local cluster, with the IP address on which it serves. */
    public record Child(String name, String address, ProcessHandle process) {}

    private static final String HOME = "-Dkvorum.local.home=";
    private static final String NAME = "-Dkvorum.local.name=";
    private static final String ADDRESS = "-Dkvorum.local.address=";

    private final Path home;

    /** Looks for the processes of the local cluster whose state is in the directory {@code home}. */
    public Children(Path home) {
        this.home = home.toAbsolutePath().normalize();
    }

    /**
     * The beginning of a command line that starts a JVM for the local cluster. It sets the system properties by which
     * {@link #running} later recognizes the process. The caller appends the JVM flags and the program.
     */
    public List<String> java(String name, String address) {
        return new ArrayList<>(List.of(Shell.JAVA, HOME + home, NAME + name, ADDRESS + address));
    }

    /** All running processes of the local cluster, including any left over from an earlier {@code ./kvorum up}. */
    public List<Child> running() {
        try (Stream<ProcessHandle> processes = ProcessHandle.allProcesses()) {
            return processes.flatMap(process -> child(process).stream()).toList();
        }
    }

    public Optional<Child> running(String name) {
        return running().stream().filter(child -> child.name().equals(name)).findFirst();
    }

    /** A process without input, which appends both of its outputs to the log. */
    public static ProcessBuilder logging(List<String> command, Path log) throws IOException {
        Files.createDirectories(log.getParent());
        return new ProcessBuilder(command)
                .redirectInput(Shell.NOWHERE.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    }

    /**
     * Prepares a process that outlives this one, and appends its output to the log. {@code setsid} shields it from
     * Ctrl-C and from a closing terminal. Where that is missing, as on macOS, {@code nohup} does the latter.
     */
    public static ProcessBuilder inBackground(List<String> command, Path log) throws IOException {
        String shield = Shell.has("setsid") ? "setsid" : "nohup";
        return logging(Stream.concat(Stream.of(shield), command.stream()).toList(), log);
    }

    private Optional<Child> child(ProcessHandle process) {
        List<String> arguments = process.info().arguments().map(Arrays::asList).orElse(List.of());
        return arguments.contains(HOME + home)
                ? Optional.of(new Child(valueOf(NAME, arguments), valueOf(ADDRESS, arguments), process))
                : Optional.empty();
    }

    private static String valueOf(String flag, List<String> arguments) {
        return arguments.stream()
                .filter(argument -> argument.startsWith(flag))
                .map(argument -> argument.substring(flag.length()))
                .findFirst()
                .orElse("");
    }
}
