package dev.kvorum.server.door;

import dev.kvorum.core.lane.WatchMessage;
import java.util.function.Consumer;

/** Passes the questions of watches and scans to the leaders of their shards. Called on any thread. */
@FunctionalInterface
public interface ShardLeaders {
    /** Calls {@code sink} once, later, within a step of some lane. So the sink should only hand the answer on. */
    void ask(WatchMessage.Question question, Consumer<WatchMessage.Answer> sink);
}
