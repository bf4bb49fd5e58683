package dev.kvorum.core.overload;

/**
 * The limits of a {@link Gate}.
 *
 * @param clients an overload begins only if at least this many clients wait for answers when another one arrives
 * @param queueBytes shedding begins at once if their requests take this many bytes
 */
public record GateConfig(int clients, long queueBytes) {

    public GateConfig {
        if (clients < 1 || queueBytes < Gate.REQUEST_BYTES) {
            throw new IllegalArgumentException("a gate needs room for at least one request of one client");
        }
    }

    /** The queue size at which pipelining clients have to wait, so that the rest stays free for other clients. */
    long pipelineBytes() {
        return queueBytes / 4;
    }

    /**
     * The lowest queue limit while load is shed. Without it, an event loop that answered nothing for a moment would
     * admit nothing.
     */
    long leastBytes() {
        return queueBytes / 512;
    }
}
