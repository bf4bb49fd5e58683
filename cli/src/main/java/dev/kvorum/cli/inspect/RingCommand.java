package dev.kvorum.cli.inspect;

import dev.kvorum.cli.frame.ClusterCommand;
import picocli.CommandLine.Command;

/** Shows the ring as the first node that answers holds it. */
@Command(name = "ring", description = "Show how shards are assigned to nodes, and the metadata leader.")
public final class RingCommand extends ClusterCommand implements Runnable {

    @Override
    public void run() {
        terminal().show(connection().admin("ring"), Tables::ring);
    }
}
