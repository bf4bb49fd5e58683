package dev.kvorum.core.overload;

import java.util.EnumSet;

/**
 * The limits of a {@link Gate}.
 *
 * @param clients an overload begins only if at least this many clients wait for answers when another one arrives
 * @param queueBytes shedding begins at once if their requests take this many bytes
 * @param flaws planted bugs; always empty except when the simulator checks that it finds them
 */
public record GateConfig(int clients, long queueBytes, EnumSet<GateFlaw> flaws) {

    public GateConfig {
        if (clients < 1 || queueBytes < Gate.REQUEST_BYTES) {
            throw new IllegalArgumentException("a gate needs room for at least one request of one client");
        }
    }

    public GateConfig(int clients, long queueBytes) {
        this(clients, queueBytes, EnumSet.noneOf(GateFlaw.class));
    }

    /** From this size of the queue on pipelines have to wait, so that they leave the rest to other clients. */
    long pipelineBytes() {
        return queueBytes / 4;
    }

    /** The lowest limit during shedding. Without it, a loop that answered nothing for a moment would admit nothing. */
    long leastBytes() {
        return queueBytes / 512;
    }

    boolean has(GateFlaw flaw) {
        return flaws.contains(flaw);
    }
}
