package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.frame.Subcommand;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Annotates a node's volume claim, so that the operator replaces the node once that is safe. */
@Command(name = "replace", description = "Give a node a new volume, and rebuild its data from the other replicas.")
public final class ReplaceCommand extends Subcommand implements Runnable {

    @Parameters(paramLabel = "NODE", description = "The name of the node's pod.")
    String node = "";

    @Option(names = "--yes", description = "Confirm that the current volume is deleted.")
    boolean isAgreed;

    @Override
    public void run() {
        String claim = "data-" + node;
        if (resources().list(Kind.PERSISTENTVOLUMECLAIMS).stream()
                .map(Resources::nameOf)
                .noneMatch(claim::equals)) {
            throw new FailedException(resources().name() + " has no PVC " + claim + "; kvorum status lists the nodes");
        } else if (!isAgreed) {
            throw new FailedException("nothing was done; with --yes the operator deletes the PVC " + claim);
        }
        JsonNode done = resources().annotate(Kind.PERSISTENTVOLUMECLAIMS, claim, "replace", "true");
        resources().requireUnpaused();
        terminal()
                .show(
                        done,
                        _ -> "The operator will replace " + node
                                + " once that is safe; kvorum status shows the progress.");
    }
}
