package dev.kvorum.core.node.watch;

import dev.kvorum.core.lane.WatchMessage;

/** What happens to a {@link Watch}. */
public sealed interface WatchInput {
    /** The first input, and then one every {@link Watch#TICK_MS}, with the number of shards in the node's ring. */
    record Tick(int shards) implements WatchInput {}

    /** The answer to the {@link WatchEffect.Ask} with this id. */
    record Answered(long id, WatchMessage.Answer answer) implements WatchInput {}

    /** So many bytes of events wait for the client now. */
    record Unsent(long bytes) implements WatchInput {}
}
