package dev.kvorum.sim.cost;

import dev.kvorum.core.node.connection.ClientMemory;
import dev.kvorum.core.node.connection.ConnectionLimits;
import dev.kvorum.core.node.connection.Output;

/** The surroundings of a connection whose client takes each reply at once, and which meets no limit. */
final class FastReader implements Output, ClientMemory, ConnectionLimits {

    @Override
    public long unsentBytes() {
        return 0;
    }

    @Override
    public boolean isStreaming() {
        return false;
    }

    @Override
    public long stalledMs() {
        return -1;
    }

    @Override
    public void awaitProgress() {}

    @Override
    public void afterWriting() {}

    @Override
    public void flush() {}

    @Override
    public boolean isFlushed() {
        return true;
    }

    @Override
    public boolean mayBeInTransit() {
        return false;
    }

    @Override
    public void failUnanswered() {}

    @Override
    public void shutdown() {}

    @Override
    public void close() {}

    @Override
    public void abort() {}

    @Override
    public boolean tryResize(long bytes) {
        return true;
    }

    @Override
    public boolean tryResizeIntoReserve(long bytes) {
        return true;
    }

    @Override
    public void resize(long bytes) {}

    @Override
    public boolean hasSpareForInput() {
        return true;
    }

    @Override
    public boolean hasSpareForLoading() {
        return true;
    }

    @Override
    public boolean isTight() {
        return false;
    }

    @Override
    public boolean isShort() {
        return false;
    }

    @Override
    public boolean isOverdrawn() {
        return false;
    }

    @Override
    public int respPipelineDepth() {
        return 1_024;
    }

    @Override
    public int outputBufferBytes() {
        return 1 << 20;
    }

    @Override
    public int halfRequestTimeoutMs() {
        return 1_000;
    }

    @Override
    public int idleTimeoutMs() {
        return 0;
    }
}
