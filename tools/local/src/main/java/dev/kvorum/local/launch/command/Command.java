package dev.kvorum.local.launch.command;

import java.util.List;

/** A parsed command line of {@code ./kvorum}. */
public sealed interface Command {

    /** Start the local cluster if it does not run, and apply the manifest {@code file} unless that is empty. */
    record Up(String file) implements Command {}

    /** Stop the local cluster, and keep or delete its data. */
    record Down(Volumes volumes) implements Command {}

    /** Show the processes of the local cluster, with their addresses. */
    record Status(Output output) implements Command {}

    /** Show how many shards each node holds, and which node leads the authority. */
    record Ring(Output output) implements Command {}

    /** Show the members of the cluster as the first node that answers sees them. */
    record Members(Output output) implements Command {}

    /**
     * Rebuild the authority by force after most of its voters are lost for good. Without {@code --yes}, only show what
     * the recovery would do.
     */
    record Recover(Consent consent) implements Command {}

    /** Show the whole log of one process or, without a name, the end of all logs. */
    record Logs(String name) implements Command {}

    /** {@code ./kvorum get}: read one key of the default bucket. The next two commands write and delete such a key. */
    record Get(String key) implements Command {}

    record Put(String key, String value) implements Command {}

    record Delete(String key) implements Command {}

    /**
     * Run the local replacement for Kubernetes in this process. {@code up} starts a background process with this
     * command.
     */
    record Serve() implements Command {}

    /**
     * Write the CDS archives with which operator and nodes start faster. The script {@code ./kvorum} runs this command
     * after a build.
     */
    record Prepare() implements Command {}

    /**
     * Show how many shards and bytes would move if the cluster had another set of nodes, without changing anything.
     *
     * @param replicas the wanted number of nodes; 0 if {@code nodes} names them
     * @param nodes the wanted nodes, each as {@code NAME} or {@code NAME=WEIGHT}; empty to go by the present ones
     */
    record Plan(int replicas, List<String> nodes, Output output) implements Command {}

    /** Show, follow or cancel the running ring change, or list the past ones. */
    record Transitions(Action action, Output output) implements Command {}

    /** Make or change the keys of a cluster that runs without Kubernetes. */
    record WriteKeys(KeysChange change, String directory, List<String> hosts) implements Command {}

    enum KeysChange {
        INIT,
        ROTATE,
        RENEW
    }

    enum Action {
        SHOW,
        WATCH,
        CANCEL,
        HISTORY
    }

    enum Volumes {
        KEEP,
        PURGE
    }

    enum Consent {
        ASKED,
        GIVEN
    }

    enum Output {
        TABLE,
        JSON
    }
}
