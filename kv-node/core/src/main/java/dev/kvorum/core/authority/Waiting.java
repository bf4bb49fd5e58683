package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.ring.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A command that has no answer yet, with its deadline and retry state. It is held by the node where the command
 * originated, and by the Raft leader to which that node forwarded it.
 */
final class Waiting {

    /** Who gets the answer: a client of this node, another node, or this node itself. */
    sealed interface Asker {
        record Door(long ticket) implements Asker {}

        record Peer(NodeId node) implements Asker {}

        record Own(Purpose purpose) implements Asker {}
    }

    /** The kinds of command that a node issues by itself. A node has at most one command of each kind in flight. */
    enum Purpose {
        REGISTRATION,
        BARRIER,
        REBUILT,
        MOVE_PACE,
        FOUNDING,
        VOTERS,
        SILENT_NODES,
        FEATURE_LEVEL
    }

    final Submission submission;
    final Asker asker;
    final long deadlineMs;
    long nextTryMs;
    int hops;
    boolean sent;

    @Nullable
    NodeId hint;

    Waiting(Submission submission, Asker asker, long deadlineMs) {
        this.submission = submission;
        this.asker = asker;
        this.deadlineMs = deadlineMs;
    }
}
