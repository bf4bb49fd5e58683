package dev.kvorum.core.node.discard;

/**
 * The timing of {@link Discard}.
 *
 * @param tickMs how often the shell gives a tick
 * @param answerMs how long the other replicas have to answer a roll call. A later answer says too little about now
 */
public record DiscardConfig(int tickMs, int answerMs) {

    public static final DiscardConfig STANDARD = new DiscardConfig(1_000, 2_000);

    public DiscardConfig {
        if (tickMs < 1 || answerMs < 1) {
            throw new IllegalArgumentException("the times of a discard must be positive");
        }
    }
}
