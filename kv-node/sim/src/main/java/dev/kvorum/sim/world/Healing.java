package dev.kvorum.sim.world;

/** What makes replicas equal in a run, besides reads. Each also runs alone, because it hides mistakes of the other. */
public enum Healing {
    HINTS,
    ANTI_ENTROPY,
    BOTH;

    public boolean compares() {
        return this != HINTS;
    }
}
