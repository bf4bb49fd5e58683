package dev.kvorum.cli.looking;

import dev.kvorum.cli.frame.ClusterCommand;
import picocli.CommandLine.Command;

/** Shows the ring as the first node that answers holds it. */
@Command(name = "ring", description = "Who holds which shards, and who decides it.")
public final class RingCommand extends ClusterCommand implements Runnable {

    @Override
    public void run() {
        terminal().show(connection().admin("ring"), Tables::ring);
    }
}
