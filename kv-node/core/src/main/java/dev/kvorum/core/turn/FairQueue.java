package dev.kvorum.core.turn;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;

/**
 * Tasks that share one thread by start-time fair queueing (Goyal, Vin and Cheng, 1996). Each task has a path, such as
 * its command and then its connection. At each level, the branch whose tasks have cost least goes next, so a cheap task
 * does not wait for all costly ones. Tasks with the same path keep their order.
 */
public final class FairQueue<T> {

    private final Map<Object, FairQueue<T>> byName = new HashMap<>();
    private final PriorityQueue<FairQueue<T>> branches = new PriorityQueue<>(
            1,
            Comparator.<FairQueue<T>>comparingLong(branch -> branch.cost).thenComparingLong(branch -> branch.number));
    private final ArrayDeque<T> tasks = new ArrayDeque<>(1);
    private Object name = "";
    private long number;
    private long cost;
    private long lastNumber;

    /** What each branch would have cost by now with an equal share. A new branch begins there. */
    private long startCost;

    public boolean isEmpty() {
        return tasks.isEmpty() && byName.isEmpty();
    }

    public void add(List<?> path, T task) {
        FairQueue<T> queue = this;
        for (Object part : path) {
            queue = queue.byName.computeIfAbsent(part, queue::newBranch);
        }
        queue.tasks.add(task);
    }

    /** Removes the next task, and passes it to a function that returns its cost, and may add further tasks. */
    public long runNext(ToLongFunction<T> run) {
        if (!tasks.isEmpty()) {
            return run.applyAsLong(tasks.remove());
        }
        FairQueue<T> branch = branches.remove();
        startCost = Math.max(startCost, branch.cost);
        long spent = branch.runNext(run);
        branch.cost += spent;
        if (branch.isEmpty()) {
            byName.remove(branch.name);
        } else {
            branches.add(branch);
        }
        // Without this, a stream of new branches with one task each would keep all older branches waiting.
        startCost += spent / (byName.size() + 1);
        return spent;
    }

    private FairQueue<T> newBranch(Object named) {
        FairQueue<T> branch = new FairQueue<>();
        branch.name = named;
        branch.number = ++lastNumber;
        branch.cost = startCost;
        branches.add(branch);
        return branch;
    }
}
