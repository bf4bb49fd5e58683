package dev.kvorum.server.resp.connection;

import dev.kvorum.core.node.connection.ReplyMemory;
import dev.kvorum.server.resp.wire.Reply;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A reply that is written whole, once it is known and the replies to earlier commands are written. */
public final class LaterReply extends CommandTimer.TimedReply {
    private final RespOutput output;
    private final ReplyMemory memory;
    private @Nullable Reply reply;

    LaterReply(CommandTimer timer, RespOutput output, ReplyMemory memory) {
        super(timer);
        this.output = output;
        this.memory = memory;
    }

    /** The caller has asked the {@link ReplyMemory}, if this reply could be refused. */
    void set(Reply known) {
        reply = known;
        memory.keep(known.sizeBytes());
    }

    @Override
    protected boolean isDone() {
        return reply != null;
    }

    @Override
    protected boolean write() {
        Reply known = Objects.requireNonNull(reply);
        memory.drop(known.sizeBytes());
        known.writeTo(output.writer());
        return true;
    }
}
