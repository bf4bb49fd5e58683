package dev.kvorum.core.node.watch;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.request.ClientReply;
import java.util.List;

/** What a {@link Watch} asks its shell to do. */
public sealed interface WatchEffect {
    /** Pass the poll to the node's lanes, which answer it exactly once. */
    record Ask(long id, WatchMessage.Poll poll) implements WatchEffect {}

    /** Tell the client these values and deletions. */
    record Changed(List<StoredObject> objects) implements WatchEffect {}

    /** Tell the client that it has all changes up to this cursor. */
    record Progress(WatchCursor cursor) implements WatchEffect {}

    /** Tell the client to forget its keys and its cursor. A full listing follows. */
    record Reset() implements WatchEffect {}

    /** Show the client that this node is alive. */
    record Heartbeat() implements WatchEffect {}

    /** End the watch with this error, and give it no further input. */
    record Fail(ClientReply.Failed failed) implements WatchEffect {}
}
