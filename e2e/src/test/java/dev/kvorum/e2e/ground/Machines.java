package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Injects faults into a real Kubernetes cluster whose Kubernetes nodes run on the same computer as the tests. It sends
 * signals to their processes itself. For the rest it calls the script that {@code KVORUM_E2E_MACHINES} names, with
 * {@code partition}, {@code heal}, {@code freeze}, {@code thaw},
 * {@code kill-node}, {@code start-node} or {@code load} as argument.
 */
record Machines(String command, Kubectl kubectl) {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Path PROCESSES = Path.of("/proc");
    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{64}");

    void tell(String... arguments) {
        Shell.of(command).arguments(arguments).runWithin(LIMIT).mustSucceed();
    }

    List<String> inZone(String zone) {
        return kubectl.run(
                        "get",
                        "nodes",
                        "-l",
                        "topology.kubernetes.io/zone=" + zone,
                        "-o",
                        "jsonpath={.items[*].metadata.name}")
                .outOrFail()
                .lines()
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .filter(name -> !name.isBlank())
                .toList();
    }

    /**
     * Sends a signal to the Java processes in these containers, which are given by the container ids from their
     * pod's status.
     */
    void signal(String signal, List<String> containers) {
        List<Long> pids = containers.stream()
                .map(Machines::idOf)
                .flatMap(id -> processes(pid -> file(pid, "cgroup").contains(id) && isJava(pid)))
                .toList();
        if (pids.isEmpty()) {
            throw new AssertionError("no process on this host runs in " + containers);
        }
        Shell.signal(signal, pids);
    }

    /**
     * Extracts the hexadecimal id from a pod's container status, and fails if there is none yet. The caller signals
     * every Java process whose cgroup contains the id, so an empty id would hit them all.
     */
    private static String idOf(String container) {
        String id = container.substring(container.lastIndexOf('/') + 1);
        if (!CONTAINER_ID.matcher(id).matches()) {
            throw new AssertionError("'" + container + "' names no container: nothing is signalled");
        }
        return id;
    }

    void restartKubelet(String machine) {
        Shell.signal("KILL", kubelets(machine));
    }

    /** Runs a command among the machine's own mounts. */
    void run(String machine, String... words) {
        Stream<String> enter = Stream.of(
                "nsenter", "--mount", "--pid", "--target=" + kubelets(machine).getFirst(), "--");
        Shell.run(Stream.concat(enter, Stream.of(words)).toArray(String[]::new)).mustSucceed();
    }

    /** Runs a command in the machine's own network. */
    void runInNetwork(String machine, String... words) {
        Shell.of("nsenter", "--net", "--target=" + kubelets(machine).getFirst(), "--")
                .arguments(words)
                .runWithin(LIMIT)
                .mustSucceed();
    }

    private static List<Long> kubelets(String machine) {
        List<Long> pids = processes(pid -> file(pid, "cmdline").contains("kubelet\0")
                        && file(pid, "cmdline").contains("--hostname-override\0" + machine + "\0"))
                .toList();
        if (pids.isEmpty()) {
            throw new AssertionError("no kubelet of " + machine + " is to be seen on this host");
        }
        return pids;
    }

    private static boolean isJava(long pid) {
        return file(pid, "cmdline").split("\0", -1)[0].endsWith("java");
    }

    private static Stream<Long> processes(LongPredicate choice) {
        return ProcessHandle.allProcesses().map(ProcessHandle::pid).filter(choice::test);
    }

    /** Reads a process's file under {@code /proc}; empty if the process is gone. */
    private static String file(long pid, String name) {
        try {
            return new String(
                    Files.readAllBytes(PROCESSES.resolve(Long.toString(pid)).resolve(name)), StandardCharsets.UTF_8);
        } catch (IOException gone) {
            return "";
        }
    }
}
