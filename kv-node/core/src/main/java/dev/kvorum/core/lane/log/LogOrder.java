package dev.kvorum.core.lane.log;

/**
 * What a node asks of all its lanes. Each lane answers with {@link LogNews.Obeyed}, unless another order comes first.
 *
 * @param serial grows with each order of the process
 * @param session names the node's unbroken recording; 0 while it records nothing
 * @param open the interval to which new changes belong, unless the lane has heard of a later one
 * @param patienceMs for how long the lane waits for its leaders to complete the interval before {@code open}; 0 if that
 *     is not being closed, and the lane only hands over what it has
 * @param bufferBytes how much a lane may gather before it hands that over
 */
public record LogOrder(long serial, long session, long open, int patienceMs, int bufferBytes) {

    public static final LogOrder NONE = new LogOrder(0, 0, 0, 0, 0);

    public boolean closes() {
        return patienceMs > 0;
    }
}
