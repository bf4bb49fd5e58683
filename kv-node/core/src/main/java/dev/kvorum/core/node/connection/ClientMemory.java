package dev.kvorum.core.node.connection;

/** One connection's charge against the memory that all clients of the node share. */
public interface ClientMemory {
    /** Sets the charge, unless that needs the reserve. */
    boolean tryResize(long bytes);

    /** Sets the charge, unless that exceeds the budget. */
    boolean tryResizeIntoReserve(long bytes);

    /** Sets the charge, even beyond the budget. */
    void resize(long bytes);

    /** Whether waiting commands may take more memory. */
    boolean hasSpareForInput();

    /** Whether requests are likely to find memory for the objects that they load. */
    boolean hasSpareForLoading();

    /** Whether only the reserve is left. */
    boolean isTight();

    /** Whether the budget is tight, or has lately refused somebody. */
    boolean isShort();

    boolean isOverdrawn();
}
