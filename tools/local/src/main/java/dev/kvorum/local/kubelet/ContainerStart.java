package dev.kvorum.local.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.Agent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Starts a pod's container as a process. */
final class ContainerStart {

    private static final int LAST_WORDS = 300;

    private final Programs programs;
    private final Children children;
    private final Layout layout;
    private final Volumes volumes;
    private final Environment environment;

    ContainerStart(Agent agent, Programs programs, Layout layout) {
        this.programs = programs;
        this.children = new Children(layout.home());
        this.layout = layout;
        this.volumes = new Volumes(agent, layout);
        this.environment = new Environment(agent);
    }

    String address(JsonNode pod) {
        return Json.text(pod, "status", "podIP");
    }

    Process start(ObjectNode pod) throws CannotStartException, IOException {
        JsonNode container = pod.at("/spec/containers/0");
        SortedMap<String, Path> mounts = volumes.mount(pod, container);
        Map<String, String> variables = environment.of(pod, container, mounts);
        Path directory = Files.createDirectories(layout.pod(pod));
        rotateLog(pod);
        ProcessBuilder builder = Children.logging(command(pod, container, mounts.get("/tmp")), layout.log(pod))
                .directory(directory.toFile());
        // Removes the variables of the user's shell, which a container would not see either.
        builder.environment().keySet().retainAll(List.of("PATH", "HOME", "LANG", "LC_ALL"));
        builder.environment().putAll(variables);
        return builder.start();
    }

    void refreshSecrets(ObjectNode pod) {
        try {
            volumes.refresh(pod);
        } catch (CannotStartException | IOException e) {
            System.getLogger(ContainerStart.class.getName())
                    .log(System.Logger.Level.WARNING, "a Secret is not refreshed: " + e.getMessage());
        }
    }

    private List<String> command(JsonNode pod, JsonNode container, @org.jspecify.annotations.Nullable Path temporary)
            throws CannotStartException {
        if (!container.path("command").isEmpty() || !container.path("args").isEmpty()) {
            throw new CannotStartException("command and args: the local stand-in runs an image's own entry point only");
        }
        String image = Json.text(container, "image");
        List<String> program = programs.find(image)
                .orElseThrow(() -> new CannotStartException("no program stands for image " + image));
        List<String> command = new ArrayList<>(children.java(Layout.fullName(pod), address(pod)));
        command.addAll(layout.nameFlags());
        if (temporary != null) {
            command.add("-Djava.io.tmpdir=" + temporary);
        }
        command.addAll(program);
        return command;
    }

    private void rotateLog(JsonNode pod) throws IOException {
        Files.createDirectories(layout.logs());
        if (Files.exists(layout.log(pod))) {
            Files.move(layout.log(pod), layout.previousLog(pod), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.createFile(layout.log(pod));
    }

    /**
     * The last line that the container wrote to its log. It is shown as the termination message in the pod's status.
     */
    String lastWords(JsonNode pod) {
        try {
            return lastWords(Files.readAllLines(layout.log(pod)));
        } catch (IOException e) {
            // If the log cannot be read, the termination message is empty.
            return "";
        }
    }

    /** Skips the two lines with which Java closes every complaint about an option. */
    static String lastWords(List<String> log) {
        String last = log.stream()
                .filter(line -> !line.matches("Error: (Could not create the Java|A fatal exception).*"))
                .reduce("", (earlier, later) -> later);
        return last.length() > LAST_WORDS ? last.substring(0, LAST_WORDS) : last;
    }
}
