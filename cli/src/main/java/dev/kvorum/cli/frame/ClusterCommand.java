package dev.kvorum.cli.frame;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** A subcommand whose only argument, if it has one, names the KVCluster. */
public abstract class ClusterCommand extends Subcommand {

    @Parameters(arity = "0..1", paramLabel = "KVCLUSTER", description = "The KVCluster, if the namespace has several.")
    final void choose(@Nullable String name) {
        if (name != null) {
            invocation().target.choose(name);
        }
    }
}
