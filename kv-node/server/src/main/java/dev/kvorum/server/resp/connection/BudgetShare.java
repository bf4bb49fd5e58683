package dev.kvorum.server.resp.connection;

import dev.kvorum.core.node.connection.ClientMemory;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;

/** Charges the waiting replies of one connection to the node's {@link Budget}. */
final class BudgetShare implements ClientMemory {
    private final RespLoop loop;
    private final Budget budget;
    private final Holding holding;

    BudgetShare(RespLoop loop) {
        this.loop = loop;
        this.budget = loop.budget();
        this.holding = new Holding(budget.clients());
    }

    @Override
    public boolean tryResize(long bytes) {
        return holding.tryResize(bytes);
    }

    @Override
    public boolean tryResizeIntoReserve(long bytes) {
        return holding.tryResizeFully(bytes);
    }

    @Override
    public void resize(long bytes) {
        holding.resize(bytes);
    }

    @Override
    public boolean hasSpareForInput() {
        return budget.clients().hasSpare();
    }

    @Override
    public boolean hasSpareForLoading() {
        return budget.work().hasSpare();
    }

    @Override
    public boolean isTight() {
        return budget.isTight();
    }

    @Override
    public boolean isShort() {
        return loop.isShortOfMemory();
    }

    @Override
    public boolean isOverdrawn() {
        return budget.isOverdrawn();
    }
}
