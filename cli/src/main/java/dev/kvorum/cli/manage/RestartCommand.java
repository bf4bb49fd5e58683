package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.frame.ClusterCommand;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.output.Json;
import java.time.Instant;
import picocli.CommandLine.Command;

/** Changes an annotation in {@code spec.pod}, so that the operator restarts all nodes in turn. */
@Command(name = "restart", description = "Start a rolling restart of all nodes.")
public final class RestartCommand extends ClusterCommand implements Runnable {

    @Override
    public void run() {
        ObjectNode patch = Json.object();
        patch.withObject("/spec/pod/annotations")
                .put("kvorum.dev/restarted-at", Instant.now().toString());
        resources().patch(Kind.KVCLUSTERS, resources().name(), patch);
        resources().requireUnpaused();
        terminal().show(patch, _ -> "The operator will restart the nodes in turn; kvorum status shows the progress.");
    }
}
