package dev.kvorum.cli.inspect;

import dev.kvorum.cli.frame.ClusterCommand;
import picocli.CommandLine.Command;

/** Shows the members as the first node that answers sees them. */
@Command(name = "members", description = "Show the cluster's members and their health.")
public final class MembersCommand extends ClusterCommand implements Runnable {

    @Override
    public void run() {
        terminal().show(connection().admin("members"), Tables::members);
    }
}
