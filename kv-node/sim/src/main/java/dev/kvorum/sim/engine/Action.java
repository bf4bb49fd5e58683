package dev.kvorum.sim.engine;

/** Something that happens at a certain virtual time. */
@FunctionalInterface
public interface Action {
    void run();
}
