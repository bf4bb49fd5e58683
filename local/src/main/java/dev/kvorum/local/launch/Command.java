package dev.kvorum.local.launch;

import java.util.List;

/** A parsed command line of {@code ./kvorum}. */
sealed interface Command {

    /** Start the local cluster if it does not run. */
    record Up() implements Command {}

    /** Stop the local cluster, and keep or delete its data. */
    record Down(Volumes volumes) implements Command {}

    /** Show the processes of the local cluster, with their addresses. */
    record Status(Output output) implements Command {}

    /**
     * Show the ring: how many shards each node holds, and which node leads the authority (the cluster's Raft group).
     */
    record Ring(Output output) implements Command {}

    /** Show the members of the cluster as the first node that answers sees them. */
    record Members(Output output) implements Command {}

    /**
     * Found a new authority group if most voters are gone for good. Without the user's consent, only show what the
     * recovery would do.
     */
    record Recover(Consent consent) implements Command {}

    /** Show the whole log of one process or, without a name, the end of all logs. */
    record Logs(String name) implements Command {}

    /** Read, write or delete one key of the default bucket. */
    record Get(String key) implements Command {}

    record Put(String key, String value) implements Command {}

    record Delete(String key) implements Command {}

    /**
     * Run the stand-in (our local replacement for Kubernetes) in this process. {@code up} starts a process with this
     * command in the background.
     */
    record Serve() implements Command {}

    /**
     * Write the archives of parsed classes, from which operator and nodes start faster. The build ends with this
     * command.
     */
    record Prepare() implements Command {}

    /**
     * Show what a ring change would move, without making it.
     *
     * @param replicas how many nodes shall hold shards; 0 if {@code nodes} says which
     * @param nodes each as {@code NAME} or {@code NAME=WEIGHT}; none for the present ones
     */
    record Plan(int replicas, List<String> nodes, Output output) implements Command {}

    /** Show, follow or cancel the running ring change, or list the former ones. */
    record Transitions(Action action, Output output) implements Command {}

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
