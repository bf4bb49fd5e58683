package dev.kvorum.sim.engine;

/**
 * A simulated process and its host, into which faults can be injected. A call that makes no sense in the present state
 * does nothing, such as killing a process that does not run.
 */
public interface Victim {

    void start();

    /** Kills the process. The host continues to run. */
    void kill();

    /** The host loses power, and with it all writes that were not synced. */
    void losePower();

    /** Freezes the process until it is resumed. Messages to it wait until then. */
    void pause();

    void resume();

    /** Makes the disk slower by this factor; 1 is a healthy disk. */
    void slowDisk(int factor);
}
