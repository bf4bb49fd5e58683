package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.connection.Connection;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.frame.ClusterCommand;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The recovery by force. It prints its plan, and carries it out only with {@code --yes}. */
@Command(name = "recover", description = "Force recovery after the metadata quorum is permanently lost. May lose data.")
public final class RecoverCommand extends ClusterCommand implements Runnable {

    @Option(names = "--yes", description = "Confirm the recovery. Without this, only show what may be lost.")
    boolean isAgreed;

    @Override
    public void run() {
        Connection cluster = connection();
        RecoveryPlan plan = RecoveryPlan.of(
                cluster.each(cluster.nodes(), node -> cluster.admin(node, "ring"), (_, why) -> say(why)));
        say(plan.text().stripTrailing());
        if (!isAgreed) {
            throw new FailedException("nothing was done; " + (checkout().isPresent() ? "./" : "")
                    + "kvorum recover --yes starts the recovery");
        }
        ObjectNode order = Json.object().put("clusterId", plan.clusterId()).put("generation", plan.generation());
        Answer answer =
                cluster.send(plan.pod(), Request.admin("POST", "recover").body(order));
        terminal().show(answer.json(), _ -> plan.pod() + " starts generation " + plan.generation());
    }

    private void say(String text) {
        if (terminal().isJson()) {
            terminal().note(text);
        } else {
            terminal().line(text);
        }
    }
}
