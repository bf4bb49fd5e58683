package dev.kvorum.core.overload;

/**
 * The thresholds at which an event loop's {@link Gate} begins to shed load.
 *
 * @param clients an overload begins only if at least this many clients wait for answers when another one arrives
 * @param queueBytes shedding begins at once if the unanswered requests of these clients take this many bytes
 */
public record GateConfig(int clients, long queueBytes) {

    public GateConfig {
        if (clients < 1 || queueBytes < Gate.REQUEST_BYTES) {
            throw new IllegalArgumentException("a gate needs room for at least one request of one client");
        }
    }

    /**
     * The size of all unanswered requests at which pipelining clients have to wait, so that room remains for other
     * clients.
     */
    long pipelineBytes() {
        return queueBytes / 4;
    }

    /**
     * While load is shed, the limit on unanswered requests follows the measured throughput, but never falls below this.
     * Otherwise an event loop that answered nothing for a moment would admit nothing.
     */
    long leastBytes() {
        return queueBytes / 512;
    }
}
