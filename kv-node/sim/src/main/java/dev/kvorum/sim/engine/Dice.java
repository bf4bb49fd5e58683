package dev.kvorum.sim.engine;

import java.util.List;
import java.util.SplittableRandom;

/** A source of random numbers for one part of the simulation. */
public final class Dice {

    private final SplittableRandom random;

    public Dice(SplittableRandom random) {
        this.random = random;
    }

    /** A new source of random numbers. Drawing from it does not change what this source gives. */
    public Dice split() {
        return new Dice(random.split());
    }

    /** A new source of random numbers, for a protocol state machine. */
    public SplittableRandom splitSource() {
        return random.split();
    }

    public long any() {
        return random.nextLong();
    }

    /** A random number from 0 to {@code bound}−1. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** A random number between these two, both included. */
    public long between(long least, long most) {
        return least >= most ? least : random.nextLong(least, most + 1);
    }

    /** A random number between these two, both included. */
    public int between(int least, int most) {
        return (int) between((long) least, (long) most);
    }

    public boolean chance(int perMille) {
        return perMille > 0 && random.nextInt(1_000) < perMille;
    }

    public <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** One of these numbers, chosen at random. */
    public int of(int... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
