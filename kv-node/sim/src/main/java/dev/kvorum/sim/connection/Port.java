package dev.kvorum.sim.connection;

import dev.kvorum.core.node.connection.ClientMemory;
import dev.kvorum.core.node.connection.ConnectionLimits;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.overload.GateConfig;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Node;

/** What the connections of one process share: its gate, and its memory for clients, which others use up at times. */
final class Port {
    static final int PAUSE_MS = 50;
    private static final int BUDGET_BYTES = 200_000;

    record Limits(int respPipelineDepth, int outputBufferBytes, int halfRequestTimeoutMs, int idleTimeoutMs)
            implements ConnectionLimits {}

    final Node node;
    final int life;
    final Gate gate;
    final Limits limits;
    private long usedBytes;
    private long othersBytes;

    Port(Node node, Dice dice) {
        this.node = node;
        this.life = node.life();
        this.gate = new Gate(new GateConfig(dice.of(2, 256), dice.of(40_000, 32 << 20)), node.nowMs());
        this.limits = new Limits(dice.of(1, 8, 1_024, 1_024), dice.of(16_384, 262_144), 1_000, 0);
        changeLoad(dice);
    }

    private void changeLoad(Dice dice) {
        othersBytes = BUDGET_BYTES / 100L * dice.of(0, 0, 0, 70, 95, 110);
        node.later(dice.between(10_000L, 2_000_000L), () -> changeLoad(dice));
    }

    boolean isUp() {
        return node.isServing() && node.life() == life;
    }

    boolean holdsNothing() {
        return usedBytes == 0 && gate.queuedBytes() == 0 && gate.clients() == 0;
    }

    private boolean fits(long moreBytes, int percent) {
        return usedBytes + othersBytes + moreBytes <= BUDGET_BYTES / 100L * percent;
    }

    /** The charge of one connection. */
    final class Share implements ClientMemory {
        private long ownBytes;

        @Override
        public boolean tryResize(long bytes) {
            return fits(bytes - ownBytes, 75) && tryResizeIntoReserve(bytes);
        }

        @Override
        public boolean tryResizeIntoReserve(long bytes) {
            boolean fits = fits(bytes - ownBytes, 100);
            resize(fits ? bytes : ownBytes);
            return fits;
        }

        @Override
        public void resize(long bytes) {
            usedBytes += bytes - ownBytes;
            ownBytes = bytes;
        }

        @Override
        public boolean hasSpareForInput() {
            return !isTight();
        }

        @Override
        public boolean hasSpareForLoading() {
            return !isTight();
        }

        @Override
        public boolean isTight() {
            return !fits(0, 75);
        }

        @Override
        public boolean isShort() {
            return isTight();
        }

        @Override
        public boolean isOverdrawn() {
            return !fits(0, 100);
        }
    }
}
