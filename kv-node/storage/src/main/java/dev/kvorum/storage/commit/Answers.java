package dev.kvorum.storage.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The ids of the operations in the current write batch, grouped by the listener that must be told their result. A node
 * has only a handful of listeners.
 */
final class Answers {

    private static final int FIRST_CAPACITY = 32;

    private final List<Owed> owed = new ArrayList<>();
    private int operations;

    void add(WriteOp op) {
        owedTo(op.listener()).add(op.opId());
        operations++;
    }

    int operations() {
        return operations;
    }

    /**
     * Tells one listener after the other that its operations are durable. If a listener throws, the remaining ones stay
     * queued for the next call.
     */
    void committed() {
        while (!owed.isEmpty()) {
            Owed answer = take();
            answer.listener.committed(answer.opIds, answer.count);
        }
    }

    /** Tells each listener that its operations failed. If one throws, the others stay queued for the next call. */
    void failed(Throwable cause) {
        while (!owed.isEmpty()) {
            Owed answer = take();
            answer.listener.failed(answer.opIds, answer.count, cause);
        }
    }

    private Owed take() {
        Owed taken = owed.removeFirst();
        operations -= taken.count;
        return taken;
    }

    @SuppressWarnings("ReferenceEquality") // == on purpose: equal listeners must each get their own writes' results
    private Owed owedTo(CommitListener listener) {
        for (int at = owed.size() - 1; at >= 0; at--) {
            Owed candidate = owed.get(at);
            if (candidate.listener == listener) {
                return candidate;
            }
        }
        Owed fresh = new Owed(listener);
        owed.add(fresh);
        return fresh;
    }

    private static final class Owed {
        private final CommitListener listener;
        private long[] opIds = new long[FIRST_CAPACITY];
        private int count;

        Owed(CommitListener listener) {
            this.listener = listener;
        }

        void add(long opId) {
            if (count == opIds.length) {
                opIds = Arrays.copyOf(opIds, 2 * count);
            }
            opIds[count++] = opId;
        }
    }
}
