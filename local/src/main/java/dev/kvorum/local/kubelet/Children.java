package dev.kvorum.local.kubelet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds all processes of a local cluster. Each has the home directory of the cluster on its command line. So all are
 * found even if the stand-in (our local replacement for Kubernetes) was killed and could store nothing about them.
 */
public final class Children {

    /** A process of the local cluster, with the IP address on which it serves. */
    public record Child(String name, String address, ProcessHandle process) {}

    private static final String HOME = "-Dkvorum.local.home=";
    private static final String NAME = "-Dkvorum.local.name=";
    private static final String ADDRESS = "-Dkvorum.local.address=";

    private final Path home;

    /** Looks for the processes that belong to this home directory. */
    public Children(Path home) {
        this.home = home.toAbsolutePath().normalize();
    }

    /**
     * The beginning of a command that starts a JVM. It contains the name and address by which {@link #running} finds
     * the process. The caller adds the flags and the program.
     */
    public List<String> java(String name, String address) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ArrayList<>(List.of(java, HOME + home, NAME + name, ADDRESS + address));
    }

    /** All processes of the local cluster that run now, even if an earlier stand-in has started them. */
    public List<Child> running() {
        try (Stream<ProcessHandle> processes = ProcessHandle.allProcesses()) {
            return processes.flatMap(process -> child(process).stream()).toList();
        }
    }

    public Optional<Child> running(String name) {
        return running().stream().filter(child -> child.name().equals(name)).findFirst();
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
